/** Builds the arrow from a node to the node that it watches. */
import type { NodeId, WorldView } from '../../engine/protocol';
import { TAU, distance, normalizeAngle, trimSegment } from '../geometry';
import type { NodeLayout } from '../layout/nodeLayout';
import type { Box, ConnectionLineMark, Point } from '../types';

type Curve = Pick<ConnectionLineMark, 'start' | 'bend' | 'end'>;

/** A quadratic curve cannot follow a longer arc. */
const MAX_RIM_ANGLE = 0.4 * TAU;
/** How far a node may be from the rim and still count as on it, in radii of the disc. */
const RIM_TOLERANCE = 0.05;
const NODE_GAP = 5;
const EYE_GAP = 2;
const BEND_PX = 40;

/** Half the width of the eye, in px. */
export const getEyeSize = ({ start, end }: Curve): number => Math.min(15, distance(start, end) / 5);

export const getEyeCenter = ({ start, bend, end }: Curve): Point => ({
  x: (start.x + end.x) / 4 + bend.x / 2,
  y: (start.y + end.y) / 4 + bend.y / 2,
});

export function getEyeBox(curve: Curve, gap = 0): Box {
  const [{ x, y }, size] = [getEyeCenter(curve), getEyeSize(curve)];
  const [dx, dy] = [size + gap, 0.6 * size + gap];
  return { x: x - dx, y: y - dy, w: 2 * dx, h: 2 * dy };
}

/** Returns the arc between two nodes, or null unless `to` is the next node clockwise on the rim. */
function followRim(
  from: Point,
  to: Point,
  others: readonly Point[],
  { table: { x, y, radius, wide }, nodeRadius }: NodeLayout,
): Curve | null {
  const isOnRim = (at: Point): boolean =>
    Math.abs(Math.hypot((at.x - x) / wide, at.y - y) - radius) < radius * RIM_TOLERANCE;
  const getAngle = (at: Point): number => Math.atan2(at.y - y, (at.x - x) / wide);
  const getSweep = (at: Point): number => normalizeAngle(getAngle(at) - getAngle(from));
  const sweep = getSweep(to);
  if (!isOnRim(from) || !isOnRim(to) || sweep > MAX_RIM_ANGLE) return null;
  if (others.some((at) => at !== from && isOnRim(at) && getSweep(at) < sweep)) return null;
  const getPoint = (share: number): Point => {
    const angle = getAngle(from) + share * sweep;
    return { x: x + radius * wide * Math.cos(angle), y: y + radius * Math.sin(angle) };
  };
  const middle = getPoint(0.5);
  const getTrim = (at: Point): number =>
    Math.min(0.45, (nodeRadius + NODE_GAP) / (2 * distance(at, middle)));
  const [start, end] = [getPoint(getTrim(from)), getPoint(1 - getTrim(to))];
  const bend = { x: 2 * middle.x - (start.x + end.x) / 2, y: 2 * middle.y - (start.y + end.y) / 2 };
  return { start, bend, end };
}

/** Returns the places of the eyes between neighbors, which messages keep clear of. */
export function listRimEyeBoxes(chain: readonly NodeId[], plan: NodeLayout): readonly Box[] {
  const points = chain.map((id) => plan.positions.get(id) as Point);
  return points.slice(1).flatMap((to, at) => {
    const curve = followRim(points[at] as Point, to, points, plan);
    return curve === null ? [] : [getEyeBox(curve, EYE_GAP)];
  });
}

/** Returns the points at which arrows along the rim can end, which labels keep clear of. */
export function listRimArrowTips(plan: NodeLayout): readonly Point[] {
  const getAngle = ({ x, y }: Point): number => Math.atan2(x - plan.table.x, plan.table.y - y);
  const points = [...plan.positions.values()].sort(
    (a, b) => normalizeAngle(getAngle(a)) - normalizeAngle(getAngle(b)),
  );
  return points
    .slice(1)
    .flatMap((to, at) => followRim(points[at] as Point, to, points, plan)?.end ?? []);
}

/** Bends toward the center, to stay clear of the nodes in between. */
function crossDisc(from: Point, to: Point, { nodeRadius, center }: NodeLayout): Curve {
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const [bend] = trimSegment(middle, center, BEND_PX);
  const trim = (at: Point): Point => trimSegment(at, bend, nodeRadius + NODE_GAP)[0];
  return { start: trim(from), bend, end: trim(to) };
}

/** The arrow follows the rim to a neighbor, and crosses the disc to any other node. */
export function buildWatchArrow(
  { node, linked }: WorldView,
  from: NodeId,
  to: NodeId,
  positions: ReadonlyMap<NodeId, Point>,
  plan: NodeLayout,
): ConnectionLineMark {
  const [a, b] = [positions.get(from) as Point, positions.get(to) as Point];
  const canAnswer = node(to).up && !node(to).paused && linked(from, to) && linked(to, from);
  return {
    kind: node(from).paused ? 'watchPaused' : canAnswer ? 'watch' : 'watchSilent',
    from,
    to,
    ...(followRim(a, b, [...positions.values()], plan) ?? crossDisc(a, b, plan)),
    word: '',
  };
}
