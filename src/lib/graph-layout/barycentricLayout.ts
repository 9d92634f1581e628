/**
 * Tutte's barycentric drawing: one cycle is fixed on a circle, and every other node moves to the mean of
 * its neighbors. If the cycle is a face of a 3-connected planar graph, no edges cross.
 */
import type { Pair } from '../graphs/randomPlanarGraph';
import type { Point } from './planeGeometry';
import { placeRing } from './regularShapes';

const ITERATIONS = 60;

/** Returns the shortest cycle through an edge, which is likely to be a face. It is empty for a bridge. */
function findShortestCycle(
  neighbors: readonly (readonly number[])[],
  [a, b]: Pair,
): readonly number[] {
  const paths = new Map([[a, [a]]]);
  for (const [node, path] of paths) {
    for (const next of neighbors[node] ?? []) {
      if (!paths.has(next) && (node !== a || next !== b)) paths.set(next, [...path, next]);
    }
  }
  return paths.get(b) ?? [];
}

/** Returns a drawing for each of the graph's short cycles, the longest cycle first. */
export function listBarycentricLayouts(count: number, edges: readonly Pair[]): readonly Point[][] {
  const neighbors = Array.from({ length: count }, (_, node) =>
    edges.flatMap(([a, b]) => (a === node ? [b] : b === node ? [a] : [])),
  );
  const cycles = edges
    .map((edge) => findShortestCycle(neighbors, edge))
    .filter(({ length }) => length > 0);
  return cycles
    .toSorted((a, b) => b.length - a.length)
    .map((cycle) => {
      const rim = placeRing(cycle.length, 1000, 1000);
      const points = neighbors.map((_, node) => rim[cycle.indexOf(node)] ?? { x: 500, y: 500 });
      for (let round = 0; round < ITERATIONS; round++) {
        neighbors.forEach((around, node) => {
          if (cycle.includes(node) || around.length === 0) return;
          const getMean = (axis: 'x' | 'y'): number =>
            around.reduce((sum, next) => sum + (points[next] as Point)[axis], 0) / around.length;
          points[node] = { x: getMean('x'), y: getMean('y') };
        });
      }
      return points;
    });
}
