/** Builds what lies under the nodes: the paper of a full mesh, and the colors of a partition's sides. */
import type { NodeId } from '../engine/protocol';
import type { NodeLayout, NodeLayoutTopology } from './layout/nodeLayout';
import { hasEdges } from './layout/nodeLayout';
import type { PaperMark, PartitionTintMark, Point } from './types';

/**
 * During a partition, each side gets a background color. The color extends this far beyond each
 * node.
 */
const TINT_MARGIN_PX = 1;

/** Builds the background colors that distinguish the sides of a network partition. */
export function buildGroupTints(
  plan: NodeLayout,
  positions: ReadonlyMap<NodeId, Point>,
): readonly PartitionTintMark[] {
  // In a topology, the cut edges already show the partition.
  if (!plan.tinted || plan.graph) return [];
  // The colored background ends just before the node labels begin.
  const radius = plan.clearance + (plan.detail === 'dots' ? 0 : TINT_MARGIN_PX);
  return [...positions].flatMap(([id, { x, y }]) => {
    const group = plan.groupOf.get(id);
    if (group === undefined) return [];
    const own = plan.radii?.get(id);
    return [{ group, x, y, radius: own === undefined ? radius : own + 5 }];
  });
}

/** Returns the disc of a full mesh, or the sheet under a grid. */
export function buildPaperMark(topology: NodeLayoutTopology, plan: NodeLayout): PaperMark | null {
  const members = topology.main;
  if (hasEdges(topology) || members.length < 2) return null;
  const { x, y, radius: ry, wide } = plan.table;
  const rx = ry * wide;
  if (ry > 0) return { x: x - rx, y: y - ry, w: 2 * rx, h: 2 * ry, rx, ry };
  const points = members.flatMap((id) => plan.positions.get(id) ?? []);
  const [xs, ys] = [points.map((one) => one.x), points.map((one) => one.y)];
  const margin = plan.clearance + 4;
  const [left, top] = [Math.min(...xs) - margin, Math.min(...ys) - margin];
  const [w, h] = [Math.max(...xs) + margin - left, Math.max(...ys) + margin - top];
  return { x: left, y: top, w, h, rx: margin, ry: margin };
}
