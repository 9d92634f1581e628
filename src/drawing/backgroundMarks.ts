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

/**
 * Returns the side of a network partition that holds a majority of the coordination service's
 * servers. Returns null if there is no service or no such side.
 */
function findServiceMajorityGroup(
  { places }: NodeLayoutTopology,
  { groupOf }: NodeLayout,
): number | null {
  const service = [...places].flatMap(([id, place]) => (place === 'service' ? [id] : []));
  const groups = service.map((id) => groupOf.get(id));
  const most = groups.find((one) => 2 * groups.filter((g) => g === one).length > service.length);
  return most ?? null;
}

/**
 * Builds the background colors that distinguish the sides of a network partition. If one side holds
 * a majority of the service's servers, only the other sides are colored.
 */
export function buildGroupTints(
  topology: NodeLayoutTopology,
  plan: NodeLayout,
  positions: ReadonlyMap<NodeId, Point>,
): readonly PartitionTintMark[] {
  // In a topology, the cut edges already show the partition.
  if (!plan.tinted || plan.graph) return [];
  const served = findServiceMajorityGroup(topology, plan);
  // The colored background ends just before the node labels begin.
  const radius = plan.clearance + (plan.detail === 'dots' ? 0 : TINT_MARGIN_PX);
  return [...positions].flatMap(([id, { x, y }]) => {
    const group = plan.groupOf.get(id);
    if (group === undefined || group === served) return [];
    const own = plan.radii?.get(id);
    return [{ group, apart: served !== null, x, y, radius: own === undefined ? radius : own + 5 }];
  });
}

/** Returns the disc of a full mesh, or the sheet under a grid or under a service's servers. */
export function buildPaperMark(topology: NodeLayoutTopology, plan: NodeLayout): PaperMark | null {
  const { layout, places, main, ids } = topology;
  const members = layout === 'tiers' ? ids.filter((id) => places.get(id) === 'service') : main;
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
