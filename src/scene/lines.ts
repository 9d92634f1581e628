/**
 * Builds the persistent lines between nodes (watches, client connections and ring successors), and
 * spaces the nodes of a large ring along an ellipse. Only ring algorithms and coordination services
 * use these.
 */
import type { Face, NodeId, Ornament, WorldView } from '../engine/protocol';
import { TAU, trimmed } from './geometry';
import type { Cast, Positions } from './positions';
import type { Point, RingStepMark, TieMark } from './types';

/** Sideways bend of a watch line, as a fraction of its length and as a maximum in px. */
const BEND_SHARE = 0.1;
const BEND_MAX = 26;

/**
 * Appends one node's watch and connection lines to a list. Lines over a cut link are omitted, so
 * that the cut stays visible.
 */
export function addTies(
  ties: TieMark[],
  { linked }: WorldView,
  node: NodeId,
  ornaments: readonly Ornament[],
  positions: ReadonlyMap<NodeId, Point>,
  plan: Positions,
): void {
  const from = positions.get(node);
  if (from === undefined) return;
  for (const one of ornaments) {
    if (one.kind !== 'sight' && one.kind !== 'tie') continue;
    const to = positions.get(one.to);
    if (to === undefined || one.to === node) continue;
    if (!linked(node, one.to) || !linked(one.to, node)) continue;
    const [start, end] = trimmed(from, to, plan.clearance);
    const dx = end.x - start.x;
    const dy = end.y - start.y;
    const length = Math.hypot(dx, dy) || 1;
    const aside = one.kind === 'tie' ? 0 : Math.min(BEND_MAX, length * BEND_SHARE) / length;
    const bend = { x: (start.x + end.x) / 2 - dy * aside, y: (start.y + end.y) / 2 + dx * aside };
    const word = one.label ?? '';
    ties.push({ kind: one.kind, from: node, to: one.to, start, bend, end, word });
  }
}

/**
 * Returns a node's successor in the ring: the one that the algorithm reports, or else the next live
 * node.
 */
function nextOf(
  face: Face,
  world: WorldView,
  cast: Cast,
  index: number,
  up: (id: NodeId) => boolean,
): { readonly to: NodeId | null; readonly closed: boolean } {
  const { main } = cast;
  const id = main[index] as NodeId;
  const said = face.ring?.next?.(world.node(id).state, world, id);
  if (said !== undefined) {
    const closed = said !== null && said !== main[(index + 1) % main.length];
    return { to: said, closed };
  }
  for (let step = 1; step < main.length; step++) {
    const to = main[(index + step) % main.length] as NodeId;
    if (up(to)) return { to, closed: step > 1 };
  }
  return { to: null, closed: false };
}

/** Returns an arrow from each live ring node to its current successor. */
export function ringSteps(
  face: Face,
  world: WorldView,
  cast: Cast,
  positions: ReadonlyMap<NodeId, Point>,
  plan: Positions,
): readonly RingStepMark[] {
  const steps: RingStepMark[] = [];
  const bothWays = face.ring?.bothWays?.(world.params) ?? false;
  const up = (id: NodeId): boolean => world.node(id).up;
  cast.main.forEach((from, index) => {
    if (!up(from)) return;
    const { to, closed } = nextOf(face, world, cast, index, up);
    const a = positions.get(from);
    const b = to === null ? undefined : positions.get(to);
    if (to === null || a === undefined || b === undefined || to === from) return;
    if (!world.linked(from, to)) return;
    const [start, end] = trimmed(a, b, plan.clearance);
    steps.push({ from, to, start, end, bothWays, closed });
  });
  return steps;
}

const OVAL_SAMPLES = 720;

/**
 * Returns evenly spaced points on an ellipse, clockwise from the top, each with its outward normal.
 */
export function ovalPoints(
  centre: Point,
  rx: number,
  ry: number,
  count: number,
): {
  readonly points: readonly { readonly at: Point; readonly out: Point }[];
  readonly pitch: number;
} {
  const at = (turned: number): Point => ({
    x: centre.x + rx * Math.cos(turned - TAU / 4),
    y: centre.y + ry * Math.sin(turned - TAU / 4),
  });
  const along: number[] = [0];
  for (let i = 1; i <= OVAL_SAMPLES; i++) {
    const a = at(((i - 1) * TAU) / OVAL_SAMPLES);
    const b = at((i * TAU) / OVAL_SAMPLES);
    along.push((along[i - 1] as number) + Math.hypot(b.x - a.x, b.y - a.y));
  }
  const whole = along[OVAL_SAMPLES] as number;
  const points = Array.from({ length: count }, (_, index) => {
    const wanted = (whole * index) / count;
    const sample = along.findIndex((length) => length >= wanted);
    const turned = (sample * TAU) / OVAL_SAMPLES;
    const nx = Math.cos(turned - TAU / 4) / rx;
    const ny = Math.sin(turned - TAU / 4) / ry;
    const length = Math.hypot(nx, ny);
    return { at: at(turned), out: { x: nx / length, y: ny / length } };
  });
  return { points, pitch: whole / count };
}
