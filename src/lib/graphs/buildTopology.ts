/** Builds the graph that a scenario's `topology` describes. */
import { findDistances } from './graphSearch';
import { drawPlanarGraph, PLANE_SIZE } from './randomPlanarGraph';
import type { Pair } from './randomPlanarGraph';
import { RandomStream } from '../seededRandomStream';
import type { Edge, Topology, TopologySpec } from './topologyTypes';

/** A random graph has an average degree of at most 3, so that it stays readable with 50 nodes. */
const MAX_RANDOM_EDGES_PER_NODE = 1.5;

/** `pairs` holds indices into `ids`. Repeated pairs and self-loops are dropped. */
function createTopology(
  kind: Topology['kind'],
  ids: readonly string[],
  pairs: readonly Pair[],
): Topology {
  const adjacent = ids.map(() => new Set<number>());
  for (const [a, b] of pairs) {
    adjacent[a]?.add(b);
    adjacent[b]?.add(a);
  }
  const neighbors = new Map(
    ids.map((id, a) => [id, ids.filter((_, b) => a !== b && adjacent[a]?.has(b) === true)]),
  );
  const getNeighbors = (id: string): readonly string[] => neighbors.get(id) ?? [];
  const edges = ids.flatMap((id, index) =>
    getNeighbors(id)
      .filter((other) => ids.indexOf(other) > index)
      .map((other): Edge => [id, other]),
  );
  const eccentricities = ids.map((id) => Math.max(...findDistances(id, getNeighbors).values()));
  return { kind, edges, neighbors, diameter: Math.max(...eccentricities) };
}

function createGrid(ids: readonly string[]): Topology {
  let columns = 1;
  while (columns * columns < ids.length) columns++;
  const pairs: Pair[] = [];
  for (const index of ids.keys()) {
    if (index % columns > 0) pairs.push([index - 1, index]);
    if (index >= columns) pairs.push([index - columns, index]);
  }
  return { ...createTopology('grid', ids, pairs), columns };
}

function drawTopology(kind: 'tree' | 'random', ids: readonly string[], seed: string): Topology {
  const maxEdges = kind === 'tree' ? 0 : Math.floor(MAX_RANDOM_EDGES_PER_NODE * ids.length);
  const random = new RandomStream(`${seed}/topology`);
  const { points, pairs } = drawPlanarGraph(ids.length, maxEdges, random);
  const positions = new Map(
    points.map(([x, y], index): [string, Pair] => [
      ids[index] as string,
      [x / PLANE_SIZE, y / PLANE_SIZE],
    ]),
  );
  return { ...createTopology(kind, ids, pairs), positions };
}

/** Returns null for a full mesh. An edge list may name only nodes in `ids`. */
export function buildTopology(
  spec: TopologySpec,
  ids: readonly string[],
  seed: string,
): Topology | null {
  if ('edges' in spec) {
    const pairs = spec.edges.map(([a, b]): Pair => [ids.indexOf(a), ids.indexOf(b)]);
    return createTopology('edges', ids, pairs);
  }
  const { kind } = spec;
  const linkEachNodeTo = (getOther: (index: number) => number): readonly Pair[] =>
    ids.map((_, index) => [index, getOther(index)]);
  switch (kind) {
    case 'mesh':
      return null;
    case 'line':
      return createTopology(
        kind,
        ids,
        linkEachNodeTo((index) => Math.max(0, index - 1)),
      );
    case 'ring':
      return createTopology(
        kind,
        ids,
        linkEachNodeTo((index) => (index + 1) % ids.length),
      );
    case 'star':
      return createTopology(
        kind,
        ids,
        linkEachNodeTo(() => 0),
      );
    case 'grid':
      return createGrid(ids);
    case 'tree':
    case 'random':
      return drawTopology(kind, ids, seed);
  }
}
