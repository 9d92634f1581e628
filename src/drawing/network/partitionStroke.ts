/** Finds the links that a stroke across the cluster cuts, and the resulting command. */
import type { CommandAction, NodeId, WorldView } from '../../engine/protocol';
import { hasEdge } from '../../lib/graphs/graphSearch';
import { distance } from '../geometry';
import type { Point, PartitionStrokePreview, StageScene } from '../types';

type NodePair = readonly [NodeId, NodeId];
type Connectivity = Pick<WorldView, 'ids' | 'linked' | 'topology'>;

/** A stroke that stays this close to its start is an accident, and cuts nothing. */
const MIN_STROKE_PX = 56;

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

/** A stroke that crosses a link twice leaves both ends on the same side. */
function doesStrokeSeparate(points: readonly Point[], a: Point, b: Point): boolean {
  let isSeparated = false;
  for (let i = 1; i < points.length; i++) {
    const [p, q] = [points[i - 1] as Point, points[i] as Point];
    // A point exactly on the link belongs to one side, so that it counts once.
    if (
      isLeftOfStroke([a, b], p) !== isLeftOfStroke([a, b], q) &&
      isLeftOfStroke([p, q], a) !== isLeftOfStroke([p, q], b)
    )
      isSeparated = !isSeparated;
  }
  return isSeparated;
}

/** Returns the greatest distance from the stroke's start. */
function getReach(points: readonly Point[]): number {
  return Math.max(...points.map((point) => distance(points[0] as Point, point)));
}

/** Closes a loop, and extends any other stroke far beyond the view, so that it has two sides. */
function completeStroke(points: readonly Point[]): readonly Point[] {
  const [a, b] = [points[0] as Point, points.at(-1) as Point];
  if (distance(a, b) < getReach(points) / 2) return [...points, a];
  const [dx, dy] = [(b.x - a.x) * 1000, (b.y - a.y) * 1000];
  return [{ x: a.x - dx, y: a.y - dy }, ...points, { x: b.x + dx, y: b.y + dy }];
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

function findCrossedLinks(
  world: Connectivity,
  positions: ReadonlyMap<NodeId, Point>,
  points: readonly Point[],
): readonly NodePair[] {
  const crossed: NodePair[] = [];
  for (let i = 0; i < world.ids.length; i++) {
    for (let j = i + 1; j < world.ids.length; j++) {
      const a = world.ids[i] as NodeId;
      const b = world.ids[j] as NodeId;
      const pa = positions.get(a);
      const pb = positions.get(b);
      if (pa === undefined || pb === undefined) continue;
      if (!canCutLink(world, a, b) || !doesStrokeSeparate(points, pa, pb)) continue;
      crossed.push(isLeftOfStroke(points, pa) || !isLeftOfStroke(points, pb) ? [a, b] : [b, a]);
    }
  }
  return crossed;
}

/**
 * Computes what a stroke would cut. In a topology, that is the edges it crosses. The links of a full
 * mesh are not drawn, so there a stroke that gets most of the way across partitions the cluster, and a
 * shorter one does nothing. If the stroke crosses lanes, it cuts off their nodes, which are `detached`.
 */
export function previewPartitionStroke(
  world: Connectivity,
  positions: ReadonlyMap<NodeId, Point>,
  points: readonly Point[],
  detached: readonly NodeId[] = [],
): PartitionStrokePreview {
  const before = findConnectedNodeGroups(world, []);
  let crossed = getReach(points) < MIN_STROKE_PX ? [] : findCrossedLinks(world, positions, points);
  if (detached.length > 0)
    crossed = getPairsBetween(
      world,
      detached,
      world.ids.filter((id) => !detached.includes(id)),
    );
  else if (!world.topology && findConnectedNodeGroups(world, crossed).length === before.length) {
    const all = findCrossedLinks(world, positions, completeStroke(points));
    crossed = 2 * crossed.length > all.length ? all : [];
  }
  const after = findConnectedNodeGroups(world, crossed);
  if (after.length > before.length && !hasCutsWithinGroups(world)) {
    const parts = after.filter((group) => !before.some((old) => old.join() === group.join()));
    const separated = parts
      .toSorted((a, b) => a.length - b.length)
      .slice(0, -1)
      .flat();
    return { points, pairs: crossed, groups: after, separated };
  }
  const from = world.ids.filter((id) => crossed.some(([a]) => a === id));
  const to = world.ids.filter((id) => crossed.some(([, b]) => b === id));
  return { points, pairs: getPairsBetween(world, from, to), groups: null, separated: [] };
}

export function previewStrokeInScene(
  world: Connectivity,
  { nodes, folded, links }: StageScene,
  points: readonly Point[],
): PartitionStrokePreview {
  const positions = new Map([...nodes, ...folded].map((node) => [node.id, node]));
  const crossed = links.filter(({ from, to }) => doesStrokeSeparate(points, from, to));
  // Lanes are close together, so a shorter stroke counts.
  const cutsLanes =
    getReach(points) >= MIN_STROKE_PX / 2 && crossed.every(({ carries }) => carries);
  const detached = cutsLanes ? crossed.flatMap(({ carries = [] }) => carries) : [];
  return previewPartitionStroke(world, positions, points, detached);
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
