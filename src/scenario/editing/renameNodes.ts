/** Gives a scenario's nodes other names and priorities. */
import type { Json, NodeId } from '../../engine/protocol';
import { getCandidateIds, getCandidatePriorities } from '../expandNodeList';
import { swapNodesInCommands, swapNodesInScenarioSetup } from './swapNodes';
import type { Scenario } from '../types';

export interface RankedNode {
  readonly id: NodeId;
  readonly priority: number;
}

/**
 * Each of `nodes` takes the place of the node at its position, in the setup, edges, parameters,
 * commands and the comments' conditions, but not in `point` or `view`.
 */
export function renameNodes(scenario: Scenario, nodes: readonly RankedNode[]): Scenario {
  const { nodes: before, commands, comments, params, topology } = scenario;
  const names = new Map(getCandidateIds(before).map((id, at) => [id, nodes[at]?.id]));
  const rename = (id: NodeId): NodeId => names.get(id) ?? id;
  const renameInList = (value: Json): Json =>
    Array.isArray(value)
      ? value.map((one: Json) => (typeof one === 'string' ? rename(one) : one))
      : value;
  return {
    ...swapNodesInScenarioSetup(scenario, rename),
    nodes: nodes.map((node, at) => ({ ...(typeof before !== 'number' && before[at]), ...node })),
    ...(topology &&
      'edges' in topology && {
        topology: { edges: topology.edges.map(([a, b]) => [rename(a), rename(b)] as const) },
      }),
    ...(commands && { commands: swapNodesInCommands(commands, rename) }),
    ...(comments && {
      comments: comments.map((comment) => {
        const { node, leaders } = comment;
        return {
          ...comment,
          ...(node && { node: typeof node === 'string' ? rename(node) : node.map(rename) }),
          ...(leaders && { leaders: leaders.map(rename) }),
        };
      }),
    }),
    ...(params && {
      params: Object.fromEntries(
        Object.entries(params).map(([name, value]) => [name, renameInList(value)]),
      ),
    }),
  };
}

/** Renames the nodes to their priorities, so that each node shows a single number. */
export const numberNodesByPriority = (scenario: Scenario): Scenario =>
  renameNodes(
    scenario,
    getCandidatePriorities(scenario.nodes).map((priority) => ({ id: String(priority), priority })),
  );
