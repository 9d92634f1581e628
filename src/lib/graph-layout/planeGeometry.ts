/** Distances and crossings in a drawing of a graph. Nodes are indices into a list of points. */
import type { Pair } from '../graphs/randomPlanarGraph';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export function getSquaredDistance(a: Point, b: Point): number {
  return (a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y);
}

export function getSquaredDistanceToEdge(p: Point, a: Point, b: Point): number {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const along = ((p.x - a.x) * dx + (p.y - a.y) * dy) / (dx * dx + dy * dy || 1);
  const share = along < 0 ? 0 : along > 1 ? 1 : along;
  const x = a.x + dx * share - p.x;
  const y = a.y + dy * share - p.y;
  return x * x + y * y;
}

const getTurn = (a: Point, b: Point, p: Point): number =>
  (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x);

/** Edges that share an end do not cross. */
export function doEdgesCross(a: Point, b: Point, c: Point, d: Point): boolean {
  return getTurn(a, b, c) * getTurn(a, b, d) < 0 && getTurn(c, d, a) * getTurn(c, d, b) < 0;
}

export function countCrossings(points: readonly Point[], edges: readonly Pair[]): number {
  const lines = edges.map(([a, b]) => [points[a] as Point, points[b] as Point] as const);
  let count = 0;
  for (const [index, [a, b]] of lines.entries()) {
    for (const [c, d] of lines.slice(0, index)) if (doEdgesCross(a, b, c, d)) count++;
  }
  return count;
}

/** Returns the smallest distance between two nodes, and between a node and an edge of other nodes. */
export function measureGaps(
  points: readonly Point[],
  edges: readonly Pair[],
): { readonly toNode: number; readonly toEdge: number } {
  let toNode = Infinity;
  let toEdge = Infinity;
  for (const [index, p] of points.entries()) {
    for (const q of points.slice(0, index)) toNode = Math.min(toNode, getSquaredDistance(p, q));
    for (const [a, b] of edges) {
      if (a === index || b === index) continue;
      const gap = getSquaredDistanceToEdge(p, points[a] as Point, points[b] as Point);
      toEdge = Math.min(toEdge, gap);
    }
  }
  return { toNode: Math.sqrt(toNode), toEdge: Math.sqrt(toEdge) };
}

/** Scales each axis so that the points fill a rectangle at the origin. A flat axis is centered. */
export function stretchPoints(points: readonly Point[], width: number, height: number): Point[] {
  const createScale = (values: readonly number[], size: number): ((value: number) => number) => {
    const low = Math.min(...values);
    const range = Math.max(...values) - low;
    return (value) => (range < 1e-6 ? size / 2 : ((value - low) / range) * size);
  };
  const scaleX = createScale(
    points.map(({ x }) => x),
    width,
  );
  const scaleY = createScale(
    points.map(({ y }) => y),
    height,
  );
  return points.map(({ x, y }) => ({ x: scaleX(x), y: scaleY(y) }));
}

/**
 * Returns unit vectors, clockwise from the top, at roughly equal angles. It avoids trigonometric
 * functions, whose results differ between browsers.
 */
export function listDirections(perQuadrant: number): readonly Point[] {
  const quadrant = Array.from({ length: perQuadrant }, (_, step) => {
    const rest = perQuadrant - step;
    const length = Math.sqrt(step * step + rest * rest);
    return [step / length, rest / length] as const;
  });
  return [
    ...quadrant.map(([a, b]) => ({ x: a, y: -b })),
    ...quadrant.map(([a, b]) => ({ x: b, y: a })),
    ...quadrant.map(([a, b]) => ({ x: -a, y: b })),
    ...quadrant.map(([a, b]) => ({ x: -b, y: -a })),
  ];
}
