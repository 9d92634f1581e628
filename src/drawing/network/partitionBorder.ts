/** Finds the border between the sides of a partition whose nodes stay in place. */
import { distance } from '../geometry';
import type { NodeLayout } from '../layout/nodeLayout';
import { areInDifferentPartitions } from '../layout/nodeLayout';
import type { PartitionGapMark, Point } from '../types';

type Lines = PartitionGapMark['lines'];

const borders = new WeakMap<NodeLayout, Lines>();

/** Returns the edges of the nodes' Voronoi diagram that lie between two sides, within the cluster's bounds. */
function computeBorder(plan: NodeLayout): Lines {
  const nodes = [...plan.positions];
  const points = [...plan.positions.values()];
  const lines: [Point, Point][] = [];
  for (const [index, [idA, a]] of nodes.entries()) {
    for (const [idB, b] of nodes.slice(0, index)) {
      const length = distance(a, b);
      if (length === 0 || !areInDifferentPartitions(plan, idA, idB)) continue;
      const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
      const along = { x: (a.y - b.y) / length, y: (b.x - a.x) / length };
      let [from, to] = [-Infinity, Infinity];
      // Keeps the points `middle + t * along` for which `slope * t <= limit`.
      const clip = (slope: number, limit: number): void => {
        if (slope < 0) from = Math.max(from, limit / slope);
        else to = Math.min(to, limit / Math.abs(slope));
      };
      for (const c of points) {
        if (c === a || c === b) continue;
        const slope = 2 * ((c.x - a.x) * along.x + (c.y - a.y) * along.y);
        clip(slope, distance(c, middle) ** 2 - length ** 2 / 4);
      }
      for (const axis of ['x', 'y'] as const) {
        const offsets = points.map((point) => point[axis] - middle[axis]);
        clip(along[axis], plan.clearance + Math.max(...offsets));
        clip(-along[axis], plan.clearance - Math.min(...offsets));
      }
      const at = (t: number): Point => ({ x: middle.x + t * along.x, y: middle.y + t * along.y });
      if (to - from > 1) lines.push([at(from), at(to)]);
    }
  }
  return lines;
}

/** Returns no lines if the network is connected, or if a gap shows the partition. */
export function getPartitionBorder(plan: NodeLayout): Lines {
  const lines =
    borders.get(plan) ?? (plan.groups > 1 && plan.partitionGap === null ? computeBorder(plan) : []);
  borders.set(plan, lines);
  return lines;
}
