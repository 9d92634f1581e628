/**
 * Geometry for the partition tool, with which the user draws a line across network links to cut
 * them. Finds the links that the line crosses and the resulting command.
 */
import type { CommandAction, NodeId, WorldView } from '../../engine/protocol';
import { hasEdge } from '../../lib/graphs/graphSearch';
import { findSegmentIntersection } from '../geometry';
import type { Point, PartitionStrokePreview } from '../types';

type NodePair = readonly [NodeId, NodeId];
type Connectivity = Pick<WorldView, 'ids' | 'linked' | 'topology'>;

/**
 * Returns the sets of nodes that can still communicate in both directions after the given links are
 * cut, in list order.
 */
export function findConnectedNodeGroups(
  world: Connectivity,
  cutPairs: readonly NodePair[],
): readonly (readonly NodeId[])[] {
  const cutLinks = new Set(cutPairs.flatMap(([a, b]) => [`${a}>${b}`, `${b}>${a}`]));
  const groupOf = new Map<NodeId, number>();
  let groups = 0;
  for (const start of world.ids) {
    if (groupOf.has(start)) continue;
    const group = groups++;
    const stack = [start];
    groupOf.set(start, group);
    for (let a = stack.pop(); a !== undefined; a = stack.pop()) {
      for (const b of world.ids) {
        if (groupOf.has(b) || cutLinks.has(`${a}>${b}`) || !hasEdge(world.topology, a, b)) continue;
        if (!world.linked(a, b) || !world.linked(b, a)) continue;
        groupOf.set(b, group);
        stack.push(b);
      }
    }
  }
  return Array.from({ length: groups }, (_, group) =>
    world.ids.filter((id) => groupOf.get(id) === group),
  );
}

/** True if the nodes share an edge that is up in at least one direction. */
export function canCutLink(world: Connectivity, a: NodeId, b: NodeId): boolean {
  return hasEdge(world.topology, a, b) && (world.linked(a, b) || world.linked(b, a));
}

function doesStrokeCross(points: readonly Point[], a: Point, b: Point): boolean {
  for (let i = 1; i < points.length; i++) {
    if (findSegmentIntersection(points[i - 1] as Point, points[i] as Point, a, b) !== null)
      return true;
  }
  return false;
}

/** True if `p` lies to the left of the line from the stroke's first point to its last. */
function isLeftOfStroke(points: readonly Point[], p: Point): boolean {
  const a = points[0] as Point;
  const b = points[points.length - 1] as Point;
  return (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x) < 0;
}

/**
 * Returns every pair with one node from each list. A `cut` command on the two lists affects all of
 * these pairs.
 */
function getPairsBetween(
  world: Connectivity,
  from: readonly NodeId[],
  to: readonly NodeId[],
): readonly NodePair[] {
  return from.flatMap((a) => to.filter((b) => canCutLink(world, a, b)).map((b) => [a, b] as const));
}

/**
 * True if a link is cut between two nodes on the same side of a partition. A `partition` command
 * would restore that link.
 */
function hasCutsWithinGroups(world: Connectivity): boolean {
  return findConnectedNodeGroups(world, []).some((group) =>
    group.some((a) => group.some((b) => a !== b && !world.linked(a, b))),
  );
}

/** Computes the links that a stroke would cut, for display while the user is drawing. */
export function previewPartitionStroke(
  world: Connectivity,
  positions: ReadonlyMap<NodeId, Point>,
  points: readonly Point[],
): PartitionStrokePreview {
  if (points.length < 2) return { points, pairs: [], groups: null };
  const crossed: NodePair[] = [];
  for (let i = 0; i < world.ids.length; i++) {
    for (let j = i + 1; j < world.ids.length; j++) {
      const a = world.ids[i] as NodeId;
      const b = world.ids[j] as NodeId;
      const pa = positions.get(a);
      const pb = positions.get(b);
      if (pa === undefined || pb === undefined) continue;
      if (!canCutLink(world, a, b) || !doesStrokeCross(points, pa, pb)) continue;
      crossed.push(isLeftOfStroke(points, pa) || !isLeftOfStroke(points, pb) ? [a, b] : [b, a]);
    }
  }
  const before = findConnectedNodeGroups(world, []);
  const after = findConnectedNodeGroups(world, crossed);
  if (after.length > before.length && !hasCutsWithinGroups(world)) {
    return { points, pairs: crossed, groups: after };
  }
  const from = world.ids.filter((id) => crossed.some(([a]) => a === id));
  const to = world.ids.filter((id) => crossed.some(([, b]) => b === id));
  return { points, pairs: getPairsBetween(world, from, to), groups: null };
}

/**
 * Converts a line that the user drew into a `partition` or `cut` command. Returns null if the line
 * crossed no link.
 */
export function getPartitionCommandForStroke(
  world: Connectivity,
  mark: PartitionStrokePreview,
): CommandAction | null {
  if (mark.groups !== null) return { do: 'partition', groups: mark.groups };
  if (mark.pairs.length === 0) return null;
  return {
    do: 'cut',
    from: world.ids.filter((id) => mark.pairs.some(([a]) => a === id)),
    to: world.ids.filter((id) => mark.pairs.some(([, b]) => b === id)),
  };
}
