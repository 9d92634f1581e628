/** Routes the messages between workers over the nodes and labels in between. */
import { distance, trimSegment, getPointBetween } from '../../geometry';
import type { LinkCourse } from '../../layout/nodeLayout';
import { getNodeRadiusWithRing } from '../../layout/nodeSizes';
import type { Point } from '../../types';
import type { ColumnGeometry } from './columnGeometry';

/** Half the height of a message, and a gap. */
const MESSAGE_CLEARANCE = 15;
/** Upward bows in px, in order of preference. A message passes below a supervisor. */
const BOWS = [0, 12, 24, 36, -12, -24, 48, -36, -48, -64];
const SAMPLES = 16;

/** Returns the ends of the way between two workers. In the workers' row they are on top, clear of the labels. */
export function findMessagePorts(
  a: Point,
  b: Point,
  { radius, supervisorY, workerY }: ColumnGeometry,
): readonly [Point, Point] {
  const clearance = getNodeRadiusWithRing(radius);
  const getPort = (at: Point, other: Point): Point =>
    2 * at.y < supervisorY + workerY
      ? trimSegment(at, other, clearance)[0]
      : { x: at.x + 0.5 * clearance * Math.sign(other.x - at.x), y: at.y - 0.87 * clearance };
  return [getPort(a, b), getPort(b, a)];
}

/** `nodes` are the places of all workers. */
export function findMessageArc(
  a: Point,
  b: Point,
  nodes: readonly Point[],
  geometry: ColumnGeometry,
): LinkCourse {
  const clearance = getNodeRadiusWithRing(geometry.radius);
  const [start, end] = findMessagePorts(a, b, geometry);
  const length = distance(start, end) || 1;
  const between = nodes.filter(({ x }) => (x - a.x) * (x - b.x) < 0);
  const measureGap = (bow: number): number => {
    let gap = clearance + MESSAGE_CLEARANCE;
    for (let step = 1; step < SAMPLES; step++) {
      const share = step / SAMPLES;
      const { x, y } = getPointBetween(start, end, share);
      const lift = (4 * share * (1 - share) * bow) / length;
      const at = { x: x + (end.y - start.y) * lift, y: y - (end.x - start.x) * lift };
      for (const node of between) gap = Math.min(gap, distance(at, node));
    }
    return gap;
  };
  const { bow } = BOWS.slice(
    a.y === geometry.workerY && b.y === a.y ? Math.min(3, 1 + 2 * between.length) : 0,
  )
    .map((up) => up * Math.sign(b.x - a.x))
    .map((left) => ({ bow: left, gap: measureGap(left) }))
    .reduce((best, one) => (one.gap > best.gap ? one : best));
  return { start, end, bow };
}
