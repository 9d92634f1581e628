/** Breadth-first search, and what it tells about a topology during a run. */
import type { GraphSize, Topology } from './topologyTypes';

/** Returns the number of hops from `start` to each node that it can reach, nearest first. */
export function findDistances<T>(
  start: T,
  getNeighbors: (node: T) => readonly T[],
): Map<T, number> {
  const distances = new Map([[start, 0]]);
  // Iterating over a map also visits the entries that are added meanwhile.
  for (const [node, hops] of distances) {
    for (const next of getNeighbors(node)) if (!distances.has(next)) distances.set(next, hops + 1);
  }
  return distances;
}

/** True if the two nodes share an edge, whether or not it is cut. */
export function hasEdge(topology: Topology | null | undefined, a: string, b: string): boolean {
  return topology?.neighbors.get(a)?.includes(b) ?? a !== b;
}

/** The part of a `WorldView` that decides which nodes can reach each other. */
interface Network {
  readonly ids: readonly string[];
  readonly topology?: Topology | null | undefined;
  readonly node: (id: string) => { readonly up: boolean };
  readonly linked: (from: string, to: string) => boolean;
}

/**
 * Returns `start` and the live nodes that are connected to it in both directions. In a full mesh
 * this takes a direct link. In a topology, any path over live nodes and uncut edges will do.
 */
export function listReachableNodes(network: Network, start: string): readonly string[] {
  const { ids, topology, linked, node } = network;
  const isOpen = (a: string, b: string): boolean => node(b).up && linked(a, b) && linked(b, a);
  if (!topology) return ids.filter((id) => id === start || isOpen(start, id));
  const reached = findDistances(start, (a) =>
    (topology.neighbors.get(a) ?? []).filter((b) => isOpen(a, b)),
  );
  return ids.filter((id) => reached.has(id));
}

/**
 * Like `listReachableNodes`, for code that replays a run's facts. `cuts` has the names of the directed
 * links that are down, such as `n1>n2`.
 */
export function findReachableNodes(
  { neighbors }: Topology,
  start: string,
  isUp: (id: string) => boolean,
  cuts: ReadonlySet<string>,
): ReadonlyMap<string, number> {
  return findDistances(start, (a) =>
    (neighbors.get(a) ?? []).filter(
      (b) => isUp(b) && !cuts.has(`${a}>${b}`) && !cuts.has(`${b}>${a}`),
    ),
  );
}

export function getGraphSize(nodes: number, topology: Topology | null | undefined): GraphSize {
  return {
    nodes,
    edges: topology?.edges.length ?? (nodes * (nodes - 1)) / 2,
    diameter: topology?.diameter ?? Math.min(1, nodes - 1),
  };
}
