/** Points, curves and rotated boxes, for laying out textbook figures. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A rectangle around its center, rotated by `angle` radians. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
  readonly angle: number;
}

export const ORIGIN: Point = { x: 0, y: 0 };

export const getDistance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

export const getAngle = (from: Point, to: Point): number =>
  Math.atan2(to.y - from.y, to.x - from.x);

export function movePoint({ x, y }: Point, angle: number, distance: number): Point {
  return { x: x + Math.cos(angle) * distance, y: y + Math.sin(angle) * distance };
}

/** The distance between the points that approximate a curve. */
const SAMPLE_SPACING = 2;

/** Samples a curve whose middle lies `bend` to the left of the straight line, as seen on paper. */
export function sampleCurve(from: Point, to: Point, bend: number): readonly Point[] {
  const count = Math.ceil(getDistance(from, to) / SAMPLE_SPACING);
  const left = getAngle(from, to) - Math.PI / 2;
  return Array.from({ length: count + 1 }, (_, index) => {
    const t = index / count;
    const straight = { x: from.x + (to.x - from.x) * t, y: from.y + (to.y - from.y) * t };
    return movePoint(straight, left, 4 * bend * t * (1 - t));
  });
}

/** Returns a function that measures how far a point is from the box. Inside, the distance is 0. */
export function measureFromBox(box: Box): (point: Point) => number {
  const [cos, sin] = [Math.cos(box.angle), Math.sin(box.angle)];
  return (point) => {
    const [dx, dy] = [point.x - box.x, point.y - box.y];
    const along = Math.max(0, Math.abs(dx * cos + dy * sin) - box.width / 2);
    const across = Math.max(0, Math.abs(dy * cos - dx * sin) - box.height / 2);
    return Math.sqrt(along * along + across * across);
  };
}

/** Returns the least distance that `measure` reports for the points of a sampled curve. */
export function measureFromCurve(
  measure: (point: Point) => number,
  points: readonly Point[],
): number {
  let least = Infinity;
  for (let index = 0; index < points.length;) {
    const distance = measure(points[index] ?? ORIGIN);
    least = Math.min(least, distance);
    // The next few points cannot be closer than the closest so far.
    index += Math.max(1, Math.floor((distance - least) / SAMPLE_SPACING));
  }
  return least;
}

/** Returns how far the box extends from its center in a direction. */
export function getReach({ width, height, angle }: Box, direction: number): number {
  const turn = direction - angle;
  return (Math.abs(Math.cos(turn)) * width + Math.abs(Math.sin(turn)) * height) / 2;
}

/** True if the boxes are less than `gap` apart, by the separating axis theorem. */
export function areBoxesTouching(a: Box, b: Box, gap: number): boolean {
  return [a.angle, a.angle + Math.PI / 2, b.angle, b.angle + Math.PI / 2].every(
    (axis) =>
      Math.abs((b.x - a.x) * Math.cos(axis) + (b.y - a.y) * Math.sin(axis)) <
      getReach(a, axis) + getReach(b, axis) + gap,
  );
}
