/** Generates the graph and the initiators of a fuzz trial, for algorithms that have a default topology. */
import type { Algorithm, Edge, Json, NodeId, Topology, TopologySpec } from '../engine/protocol';
import { findDistances } from '../lib/graphs/graphSearch';
import { listTopologyKinds } from '../scenario/validation/topologyValidation';
import type { FuzzTrialRandom } from './trialRandom';

/** A workload needs the full mesh. */
export function isFuzzedOnGraphs({ topology, workload }: Algorithm): boolean {
  return topology?.default !== undefined && workload === undefined;
}

/** Unlike the `random` kind, these graphs can be dense and need not be planar. */
function generateEdges(
  ids: readonly NodeId[],
  allowsCycles: boolean,
  random: FuzzTrialRandom,
): readonly Edge[] {
  const order = random.shuffled(ids);
  const percent = allowsCycles ? random.pick([10, 30, 70]) : 0;
  return order.flatMap((id, index) => {
    const parent = random.integer(0, index - 1);
    return order
      .slice(0, index)
      .filter((_, other) => other === parent || random.chance(percent, 100))
      .map((other): Edge => [other, id]);
  });
}

export function generateTopology(
  algorithm: Algorithm,
  ids: readonly NodeId[],
  random: FuzzTrialRandom,
): TopologySpec {
  const requires = algorithm.topology?.requires;
  if (requires !== 'ring' && random.chance(1, 3))
    return { edges: generateEdges(ids, requires === 'any', random) };
  return { kind: random.pick(listTopologyKinds(algorithm)) };
}

/** Gives half of the parameters that accept a list of nodes a random list. */
export function generateNodeListParams(
  { params }: Algorithm,
  ids: readonly NodeId[],
  random: FuzzTrialRandom,
): { readonly [name: string]: Json } {
  const chosen = params.filter(({ shape }) => shape === 'choiceOrNodes' && random.chance(1, 2));
  return Object.fromEntries(chosen.map(({ name }) => [name, random.some(ids)]));
}

/** Returns the nodes that the first of `nodes` can reach without passing through any other node. */
export function keepConnectedNodes(
  nodes: readonly NodeId[],
  { neighbors }: Topology,
): readonly NodeId[] {
  const reached = findDistances(nodes[0] ?? '', (id) =>
    (neighbors.get(id) ?? []).filter((other) => nodes.includes(other)),
  );
  return nodes.filter((id) => reached.has(id));
}
