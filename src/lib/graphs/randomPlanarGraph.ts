/**
 * Draws a connected graph that can be shown without crossings. The nodes are random points, and the
 * edges come from their Gabriel graph, which is planar and connected. Coordinates are integers, so
 * every platform gets the same graph.
 */
import type { RandomStream } from '../seededRandomStream';

export type Pair = readonly [number, number];

export const PLANE_SIZE = 1000;

/** Each point is the most isolated of this many tries, which keeps the points apart. */
const TRIES_PER_POINT = 8;

/** The dot product of the vectors from `origin` to `a` and to `b`. */
const dot = ([x, y]: Pair, a: Pair, b: Pair): number =>
  (a[0] - x) * (b[0] - x) + (a[1] - y) * (b[1] - y);

function drawPoints(count: number, random: RandomStream): readonly Pair[] {
  const points: Pair[] = [];
  while (points.length < count) {
    let best: Pair | null = null;
    let bestGap = 0;
    for (let tries = 0; tries < TRIES_PER_POINT; tries++) {
      const point: Pair = [random.between(0, PLANE_SIZE), random.between(0, PLANE_SIZE)];
      const gap = Math.min(...points.map((other) => dot(point, other, other)));
      if (gap > bestGap) [best, bestGap] = [point, gap];
    }
    if (best !== null) points.push(best);
  }
  return points;
}

/** Lists the pairs of points whose diametral circle contains no other point. */
function listGabrielEdges(points: readonly Pair[]): Pair[] {
  const edges: Pair[] = [];
  for (const [j, b] of points.entries()) {
    for (const [i, a] of points.slice(0, j).entries()) {
      if (points.every((c) => c === a || c === b || dot(c, a, b) > 0)) edges.push([i, j]);
    }
  }
  return edges;
}

/** Returns a spanning tree, plus random further edges up to `maxEdges` in total. Edges hold indices. */
export function drawPlanarGraph(
  count: number,
  maxEdges: number,
  random: RandomStream,
): { readonly points: readonly Pair[]; readonly pairs: readonly Pair[] } {
  const points = drawPoints(count, random);
  const unused = listGabrielEdges(points);
  const tree: Pair[] = [];
  const others: Pair[] = [];
  let components = points.map((_, index) => index);
  // Kruskal's algorithm, with the edges in random order.
  while (unused.length > 0) {
    const [edge] = unused.splice(random.between(0, unused.length - 1), 1) as [Pair];
    const [a, b] = [components[edge[0]] as number, components[edge[1]] as number];
    (a === b ? others : tree).push(edge);
    components = components.map((component) => (component === a ? b : component));
  }
  return { points, pairs: [...tree, ...others.slice(0, Math.max(0, maxEdges - tree.length))] };
}
