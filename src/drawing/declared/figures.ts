/** The parts that declared layouts share: a plan of fixed positions, folding, tags, tears and watch arrows. */
import type { NodeId, WorldView } from '../../engine/protocol';
import { getPartitionSides } from '../../lib/graphs/partitionSides';
import type { RunView } from '../../session/types';
import type { FigureLineMark, FigureTagMark } from '../figureTypes';
import { estimateTextWidth } from '../fontMetrics';
import { distance, getPointBetween } from '../geometry';
import type { NodeLayout } from '../layout/nodeLayout';
import { getNodeRadiusWithRing } from '../layout/nodeSizes';
import { NODE_LABEL_SIZE_BY_DETAIL_LEVEL } from '../nodes/labelSizes';
import { measureMessagePill } from '../messages/messagePillSizes';
import {
  getCurrentNetworkSettings,
  hasModifiedLinkSettings,
} from '../network/currentNetworkSettings';
import type { MessageDrawingData, NetworkLinkMark, Point, StageViewOptions } from '../types';

/** Returns a plan without a disc, in which a partition moves nothing. */
export function createFixedPlan(
  { groups }: WorldView,
  { width, height }: StageViewOptions,
  positions: ReadonlyMap<NodeId, Point>,
  nodeRadius: number,
): NodeLayout {
  const center = { x: width / 2, y: height / 2 };
  const { sides } = getPartitionSides(groups);
  return {
    detail: 'words',
    center,
    radius: Math.min(width, height) / 2,
    nodeRadius,
    clearance: getNodeRadiusWithRing(nodeRadius),
    narrow: false,
    label: NODE_LABEL_SIZE_BY_DETAIL_LEVEL.words,
    table: { ...center, radius: 0, wide: 1 },
    positions,
    outward: new Map(),
    groupOf: new Map(sides.flatMap((ids, side) => ids.map((id) => [id, side] as const))),
    groups: sides.length,
    partitionGap: null,
    tinted: false,
    hasRimArrows: false,
  };
}

/** Orders nodes for folding: leaders (0), selected nodes (2), faulty ones (3), and the rest (4). */
export function getFoldRank(world: WorldView, view: StageViewOptions, id: NodeId): number {
  const { up, paused, belief } = world.node(id);
  if (up && belief.leader === id) return 0;
  if (view.selected === id || view.gathered.includes(id)) return 2;
  const isCutOff = world.groups.some(
    (ids) => 2 * ids.length < world.ids.length && ids.includes(id),
  );
  return !up || paused || isCutOff ? 3 : 4;
}

/** Returns the items of the lowest ranks, in their order. If any is left out, one place stays free for the fold. */
export function listUnfolded<T>(
  items: readonly T[],
  places: number,
  getRank: (item: T) => number,
): readonly T[] {
  if (items.length <= places) return items;
  return items
    .map((item, index) => ({ item, index, rank: getRank(item) }))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, Math.max(1, places - 1))
    .sort((a, b) => a.index - b.index)
    .map(({ item }) => item);
}

export function buildTag(text: string, { x, y }: Point, fontPx: number): FigureTagMark {
  const width = estimateTextWidth(text, fontPx, true);
  const [w, h] = [width + 0.8 * fontPx, 1.6 * fontPx];
  return {
    box: { x: x - w / 2, y: y - h / 2, w, h },
    text: { text, x: x - width / 2, y, fontPx, isBold: true },
  };
}

export const isCut = ({ linked }: WorldView, a: NodeId, b: NodeId): boolean =>
  !linked(a, b) || !linked(b, a);

/** Returns a short line across the one from `a` to `b`, for a scene's `partitionBorder`. */
export function buildTear(a: Point, b: Point, share = 0.5, length = 32): readonly [Point, Point] {
  const { x, y } = getPointBetween(a, b, share);
  const scale = length / 2 / (distance(a, b) || 1);
  const [dx, dy] = [(a.y - b.y) * scale, (b.x - a.x) * scale];
  return [
    { x: x - dx, y: y - dy },
    { x: x + dx, y: y + dy },
  ];
}

/** A watch arrow is dashed if the watcher is not running, and otherwise orange if its target is not. */
export function getWatchStyle(
  { node }: WorldView,
  watcher: NodeId,
  target: NodeId | null,
): Pick<FigureLineMark, 'tone' | 'isDashed' | 'end'> {
  const isRunning = (id: NodeId): boolean => node(id).up && !node(id).paused;
  if (!isRunning(watcher)) return { tone: 'plain', isDashed: true, end: 'arrow' };
  return { tone: target === null || isRunning(target) ? 'ink' : 'alarm', end: 'arrow' };
}

/** True if a partition, and not only a cut link, separates two nodes. */
export const areApart = ({ groups, linked }: WorldView, a: NodeId, b: NodeId): boolean =>
  !linked(a, b) && !linked(b, a) && !groups.some((ids) => ids.includes(a) && ids.includes(b));

/** Returns the link along a line, so that it can be picked, and shows when it is cut or altered. */
export function buildLink(
  run: RunView,
  { pickedLink }: StageViewOptions,
  a: NodeId,
  b: NodeId,
  from: Point,
  to: Point,
): NetworkLinkMark {
  const [isForwardUp, isBackwardUp] = [run.world.linked(a, b), run.world.linked(b, a)];
  const isReversed = isBackwardUp && !isForwardUp;
  return {
    a: isReversed ? b : a,
    b: isReversed ? a : b,
    from: isReversed ? to : from,
    to: isReversed ? from : to,
    state: isForwardUp === isBackwardUp ? (isForwardUp ? 'whole' : 'cut') : 'oneWay',
    isEdge: false,
    partitionLineAt: 0.5,
    partitionLineEnd: 0.5,
    crossesPartition: areApart(run.world, a, b),
    altered: hasModifiedLinkSettings(getCurrentNetworkSettings(run), a, b),
    picked: pickedLink !== null && pickedLink.includes(a) && pickedLink.includes(b),
  };
}

/** Of the folded nodes' messages, keeps the oldest of each direction and kind, with a count unless it is routine. */
export function mergeFoldedMessages(
  messages: readonly MessageDrawingData[],
  folded: ReadonlySet<NodeId>,
): readonly MessageDrawingData[] {
  if (folded.size === 0) return messages;
  const groups = new Map<string, { readonly mark: MessageDrawingData; count: number }>();
  for (const mark of messages) {
    const [isFrom, isTo] = [folded.has(mark.from), folded.has(mark.to)];
    if (isFrom && isTo) continue;
    const isMerged = (isFrom || isTo) && !mark.picked;
    const key = isMerged ? `${mark.angle} ${mark.form === 'tick'} ${mark.word}` : mark.name;
    const group = groups.get(key);
    if (group) group.count++;
    else groups.set(key, { mark, count: 1 });
  }
  return [...groups.values()].map(({ mark, count }) => {
    if (count === 1 || mark.form === 'tick') return mark;
    const text = `×${count}`;
    return {
      ...mark,
      ...measureMessagePill(mark.shape, text, 'compact'),
      form: 'pill',
      text,
      isHeartbeat: false,
    };
  });
}
