/** Builds the watch arrows from supervisors to workers, and from workers to their servers. */
import type { NodeId, WorldView } from '../../../engine/protocol';
import type { FigureLineMark } from '../../figureTypes';
import { MIN_FONT_PX, estimateTextWidth, fitFontPx } from '../../fontMetrics';
import { distance, getPointBetween } from '../../geometry';
import { getNodeRadiusWithRing } from '../../layout/nodeSizes';
import type { Point, TextMark } from '../../types';
import { areApart, getWatchStyle, isCut } from '../figures';
import type { ColumnGeometry } from './columnGeometry';
import type { ColumnSlots, Slot } from './supervisionSlots';

const NODE_GAP = 5;
/** The shortest last segment with room for an eye above its arrowhead. */
const MIN_LENGTH_FOR_EYE = 30;
const UNWATCHED_TEXTS = ['nobody is watching', 'unwatched'];
const TEXT_CLEARANCE = 12;

/** A watcher and its target. */
export type Watch = readonly [NodeId, NodeId];

export interface WatchArrow extends FigureLineMark {
  /** An arrow to a fold stands for several watches. */
  readonly watches: readonly Watch[];
}

/** An arrow for several watches shows the worst of them. */
function createArrow(
  world: WorldView,
  watches: readonly Watch[],
  shape: Pick<FigureLineMark, 'points' | 'cornerRadius' | 'eye'>,
): WatchArrow {
  const styles = watches.map((watch) => {
    const one = getWatchStyle(world, ...watch);
    // Only a partition gets a tear.
    const isBroken = !one.isDashed && isCut(world, ...watch) && !areApart(world, ...watch);
    return isBroken ? { ...one, tone: 'alarm' as const } : one;
  });
  const style =
    styles.find(({ tone }) => tone === 'alarm') ??
    styles.reduce((first, one) => (first.isDashed ? one : first));
  if (style.isDashed) return { ...shape, ...style, watches, eye: undefined };
  return { ...shape, ...style, watches, legend: style.tone === 'alarm' ? 'watchSilent' : 'watch' };
}

/** Several supervisors each get their own lane, and pass below one another. */
function routeFromSupervisor(from: Slot, to: Slot, supervisors: readonly Slot[]): readonly Point[] {
  const { radius } = from;
  const side = Math.sign(to.x - from.x);
  const last = supervisors.length - 1;
  const lane = last === 0 ? 0 : (supervisors.indexOf(from) / last - 0.5) * 0.7 * radius;
  const isPeer = supervisors.includes(to);
  const reach = isPeer ? radius + NODE_GAP : getNodeRadiusWithRing(to.radius);
  const tip = isPeer
    ? { x: to.x - side * 0.7 * reach, y: to.y + 0.7 * reach }
    : { x: to.x + lane, y: to.y - reach };
  if (supervisors.some(({ x }) => (x - from.x) * (x - to.x) < 0)) {
    const [x, y] = [from.x + side * 0.5 * radius, from.y + 1.65 * radius + 0.6 * lane];
    return [{ x, y: from.y + radius }, { x, y }, { x: tip.x, y }, tip];
  }
  const start = { x: from.x + side * (radius + NODE_GAP), y: from.y + lane };
  if (isPeer) return [start, { x: to.x - side * reach, y: to.y + lane }];
  // While a node glides between the rows, there is no room for a corner.
  if (tip.y < start.y) return [start, { x: to.x - side * reach, y: to.y }];
  return [start, { x: tip.x, y: start.y }, tip];
}

export function buildSupervisorArrows(
  world: WorldView,
  columns: readonly ColumnSlots[],
): readonly WatchArrow[] {
  const workers = columns.map(({ worker }) => worker);
  const supervisors = workers.filter((_, index) => columns[index]?.isSupervisor);
  return supervisors.flatMap((from) =>
    workers.flatMap((to, index) => {
      if (to === from) return [];
      const points = routeFromSupervisor(from, to, supervisors);
      // The arrows on one side share the eye of the nearest.
      const [start, corner] = points as [Point, Point];
      const hasEye =
        Math.abs(index - workers.indexOf(from)) === 1 &&
        distance(start, corner) >= 1.5 * MIN_LENGTH_FOR_EYE;
      const eye = hasEye
        ? getPointBetween(start, corner, points.length > 2 ? 0.4 : 0.2)
        : undefined;
      const watches = to.ids.map((id): Watch => [from.ids[0] as NodeId, id]);
      const cornerRadius = Math.min(1.3 * from.radius, 0.4 * Math.abs(to.y - to.radius - corner.y));
      return createArrow(world, watches, { points, eye, cornerRadius });
    }),
  );
}

/** Returns the longest remark that fits. */
export function fitUnwatchedText(
  at: Point,
  width: number,
  ...longer: readonly string[]
): readonly TextMark[] {
  const text = [...longer, ...UNWATCHED_TEXTS].find(
    (one) => estimateTextWidth(one, MIN_FONT_PX) <= width,
  );
  if (text === undefined) return [];
  return [
    { ...at, text, fontPx: fitFontPx(text, 16, false, width), isBold: false, align: 'middle' },
  ];
}

/** The stem starts at `topY`, and forks under an eye. A remark replaces the fork while the worker is not running. */
export function buildServerArrows(
  world: WorldView,
  { worker, servers }: ColumnSlots,
  watcherOf: ReadonlyMap<NodeId, NodeId>,
  topY: number,
  { forkHeight, columnWidth, radius }: ColumnGeometry,
): { readonly arrows: readonly WatchArrow[]; readonly texts: readonly TextMark[] } {
  if (servers[0] === undefined) return { arrows: [], texts: [] };
  const top = { x: worker.x, y: topY + NODE_GAP };
  const fork = { x: worker.x, y: servers[0].y - radius - forkHeight };
  const arrows = servers.map(({ ids, x, y, radius: half }) => {
    const tip = { x, y: y - half - NODE_GAP };
    const points = x === fork.x ? [fork, tip] : [fork, { x, y: fork.y }, tip];
    const watches = ids.map((id): Watch => [watcherOf.get(id) as NodeId, id]);
    return createArrow(world, watches, { points, cornerRadius: 0.4 * forkHeight });
  });
  const hasRoom = forkHeight >= 0.8 * MIN_LENGTH_FOR_EYE;
  const shape = { points: [top, fork], eye: hasRoom ? fork : undefined };
  const watches = arrows.flatMap((arrow) => arrow.watches);
  const stem = { ...createArrow(world, watches, shape), end: undefined, watches: [] };
  const texts = stem.isDashed && hasRoom ? fitUnwatchedText(fork, columnWidth - 4) : [];
  if (texts.length === 0) return { arrows: [...arrows, stem], texts };
  const stubs = arrows.map((arrow) => {
    const tip = arrow.points.at(-1) as Point;
    return { ...arrow, points: [{ x: tip.x, y: fork.y + TEXT_CLEARANCE }, tip] };
  });
  const end = { ...fork, y: Math.max(top.y, fork.y - TEXT_CLEARANCE) };
  return { arrows: [...stubs, { ...stem, points: [top, end] }], texts };
}
