/**
 * Improves a drawing by local search. Each node in turn takes the step that most lowers a cost for
 * close nodes, nodes close to edges, long edges and crossings. Forces alone would not keep edges
 * away from nodes.
 */
import type { Pair } from '../graphs/randomPlanarGraph';
import { doEdgesCross, getSquaredDistance, getSquaredDistanceToEdge } from './planeGeometry';
import type { Point } from './planeGeometry';

const DIRECTIONS = [
  [1, 0],
  [-1, 0],
  [0, 1],
  [0, -1],
  [0.7, 0.7],
  [-0.7, 0.7],
  [0.7, -0.7],
  [-0.7, -0.7],
] as const;

/** The step of each pass, as a fraction of the distance between evenly spread nodes. */
const STEPS = [1, 0.5, 0.3, 1.5, 0.7, 0.4, 0.3, 0.2, 0.2, 0.15, 0.1, 0.1, 0.06, 0.06, 0.03];

const EDGE_GAP_COST = 0.08;
const EDGE_LENGTH_COST = 0.7;
const CROSSING_COST = 12;

export interface RefinedLayout {
  readonly points: readonly Point[];
  readonly cost: number;
}

/** Returns the improved points, which stay within the rectangle, and the cost of the result. */
export function refineLayout(
  start: readonly Point[],
  edges: readonly Pair[],
  width: number,
  height: number,
): RefinedLayout {
  const points = [...start];
  const cellArea = (width * height) / points.length;
  const neighbors = points.map((_, node) =>
    edges.flatMap(([a, b]) => (a === node ? [b] : b === node ? [a] : [])),
  );
  const repel = (squaredDistance: number): number => {
    const closeness = cellArea / (squaredDistance + 1e-9);
    return closeness * closeness;
  };

  /** The part of the cost that depends on this node. Stops early once it exceeds `limit`. */
  function getCost(node: number, p: Point, limit: number): number {
    let cost = 0;
    for (let other = 0; other < points.length; other++) {
      if (other !== node) cost += repel(getSquaredDistance(p, points[other] as Point));
    }
    for (const next of neighbors[node] as number[]) {
      const q = points[next] as Point;
      cost += (EDGE_LENGTH_COST * getSquaredDistance(p, q)) / cellArea;
      for (let other = 0; other < points.length && cost < limit; other++) {
        if (other === node || other === next) continue;
        cost += EDGE_GAP_COST * repel(getSquaredDistanceToEdge(points[other] as Point, p, q));
      }
    }
    for (const edge of edges) {
      if (cost >= limit) break;
      if (edge[0] === node || edge[1] === node) continue;
      const a = points[edge[0]] as Point;
      const b = points[edge[1]] as Point;
      cost += EDGE_GAP_COST * repel(getSquaredDistanceToEdge(p, a, b));
      for (const next of neighbors[node] as number[]) {
        if (doEdgesCross(p, points[next] as Point, a, b)) cost += CROSSING_COST;
      }
    }
    return cost;
  }

  for (const step of STEPS.map((fraction) => fraction * Math.sqrt(cellArea))) {
    for (const [node, from] of points.entries()) {
      let lowest = getCost(node, from, Infinity);
      for (const [dx, dy] of DIRECTIONS) {
        const x = Math.max(0, Math.min(width, from.x + dx * step));
        const y = Math.max(0, Math.min(height, from.y + dy * step));
        const cost = getCost(node, { x, y }, lowest);
        if (cost < lowest) [lowest, points[node]] = [cost, { x, y }];
      }
    }
  }
  return { points, cost: points.reduce((sum, p, node) => sum + getCost(node, p, Infinity), 0) };
}
