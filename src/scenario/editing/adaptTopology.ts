/** Keeps a scenario's topology valid when its nodes or its algorithm change. */
import type { Algorithm, Edge, NodeId, TopologySpec } from '../../engine/protocol';
import { getCandidateIds } from '../expandNodeList';
import { findTopologyMismatch } from '../validation/topologyValidation';
import type { Scenario } from '../types';

/** Links the node's neighbors in a chain, so that a graph stays connected and a tree stays a tree. */
export function removeNodeFromEdges(edges: readonly Edge[], id: NodeId): readonly Edge[] {
  const kept = edges.filter((edge) => !edge.includes(id));
  const neighbors = edges.flatMap(([a, b]) => (a === id ? [b] : b === id ? [a] : []));
  const chain = neighbors.slice(1).map((b, index): Edge => [neighbors[index] as NodeId, b]);
  const isNew = ([a, b]: Edge): boolean =>
    !kept.some((edge) => edge.includes(a) && edge.includes(b));
  return [...kept, ...chain.filter(isNew)];
}

/**
 * Fits a topology to a new list of nodes. In an edge list, each added node is linked to the node
 * before it, except that a ring stays a ring and a full mesh stays a full mesh.
 */
export function resizeTopology(
  spec: TopologySpec,
  before: Scenario['nodes'],
  after: Scenario['nodes'],
): TopologySpec {
  const [oldIds, newIds] = [getCandidateIds(before), getCandidateIds(after)];
  if ('kind' in spec || oldIds.join() === newIds.join()) return spec;
  const shape = (['ring', 'mesh'] as const).find(
    (requires) => oldIds.length > 2 && findTopologyMismatch(spec, oldIds, requires) === null,
  );
  if (shape !== undefined) return { kind: shape };
  // Nodes that have been renamed are matched by position.
  const keepsNames =
    oldIds.every((id) => newIds.includes(id)) || newIds.every((id) => oldIds.includes(id));
  const rename = (id: NodeId): NodeId =>
    keepsNames ? id : (newIds[oldIds.indexOf(id)] ?? `>${id}`);
  const present = oldIds.map(rename);
  const kept = present
    .filter((id) => !newIds.includes(id))
    .reduce(
      removeNodeFromEdges,
      spec.edges.map(([a, b]): Edge => [rename(a), rename(b)]),
    );
  const last = newIds.findLast((id) => present.includes(id)) as NodeId;
  const added = newIds.filter((id) => !present.includes(id));
  return { edges: [...kept, ...added.map((id, index): Edge => [added[index - 1] ?? last, id])] };
}

/**
 * Fits the topology of `edited` to its nodes, and removes it if the algorithm cannot run on it.
 * `nodesBefore` are the nodes for which the topology was written.
 */
export function adaptTopology(
  edited: Scenario,
  nodesBefore: Scenario['nodes'],
  algorithm: Pick<Algorithm, 'topology'>,
): Scenario {
  const { topology: given, ...rest } = edited;
  if (given === undefined) return edited;
  const topology = resizeTopology(given, nodesBefore, edited.nodes);
  const requires = algorithm.topology?.requires ?? 'mesh';
  const fits = findTopologyMismatch(topology, getCandidateIds(edited.nodes), requires) === null;
  return fits ? { ...edited, topology } : rest;
}
