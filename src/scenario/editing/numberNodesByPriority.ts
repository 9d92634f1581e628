/** Renames a scenario's nodes to their priorities, so that each node shows a single number. */
import type { Json } from '../../engine/protocol';
import { getCandidateIds, getCandidatePriorities } from '../expandNodeList';
import type { NodeSwap } from './swapNodes';
import { swapNodesInCommands, swapNodesInScenarioSetup } from './swapNodes';
import type { Scenario } from '../types';

function renameNode(scenario: Scenario, swap: NodeSwap): Scenario {
  const { commands, params, topology } = scenario;
  const rename = (id: string): string => (id === swap[0] ? swap[1] : id);
  const renameInList = (value: Json): Json =>
    Array.isArray(value) ? value.map((one: Json) => (one === swap[0] ? swap[1] : one)) : value;
  return {
    ...swapNodesInScenarioSetup(scenario, swap),
    ...(topology &&
      'edges' in topology && {
        topology: { edges: topology.edges.map(([a, b]) => [rename(a), rename(b)] as const) },
      }),
    ...(commands && { commands: swapNodesInCommands(commands, swap) }),
    ...(params && {
      params: Object.fromEntries(
        Object.entries(params).map(([name, value]) => [name, renameInList(value)]),
      ),
    }),
  };
}

/** Renames the nodes in the setup, edges, parameters and commands, but not in `point` or `view`. */
export function numberNodesByPriority(scenario: Scenario): Scenario {
  const { nodes } = scenario;
  const priorities = getCandidatePriorities(nodes);
  const swaps = getCandidateIds(nodes).map((id, at): NodeSwap => [id, String(priorities[at])]);
  return {
    ...swaps.reduce(renameNode, scenario),
    nodes: priorities.map((priority, at) => ({
      ...(typeof nodes !== 'number' && nodes[at]),
      id: String(priority),
      priority,
    })),
  };
}
