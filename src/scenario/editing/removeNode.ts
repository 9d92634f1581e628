/** Removes a candidate from a scenario, together with everything that refers to it. */
import type { Command, NodeId } from '../../engine/protocol';
import { removeNodeFromEdges } from './adaptTopology';
import { getCandidateIds } from '../expandNodeList';
import type { Scenario } from '../types';

/** Returns a node's new name, or null if the node is removed. Other strings are returned unchanged. */
type Rename = (id: string) => string | null;

/** Keys whose values never name a node, even if they look like a node's ID. */
const TEXT_KEYS = new Set(['do', 'id', 'op', 'type', 'types', 'timer', 'timers', 'action', 'keep']);

/** Renames the nodes in a node name (`n1`), a link name (`n1>n2`) or a message name (`n1>n2#14`). */
function renameInName(name: string, rename: Rename): string | undefined {
  const [link = '', ...number] = name.split('#');
  const ends = link.split('>').map(rename);
  return ends.includes(null) ? undefined : [ends.join('>'), ...number].join('#');
}

/** Returns undefined if the value refers only to removed nodes. */
function renameInValue(value: unknown, rename: Rename): unknown {
  if (typeof value === 'string') return renameInName(value, rename);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const kept = value.map((one) => renameInValue(one, rename)).filter((one) => one !== undefined);
    return kept.length === 0 && value.length > 0 ? undefined : kept;
  }
  const entries = Object.entries(value).map(([key, one]) =>
    TEXT_KEYS.has(key) ? [key, one] : [renameInName(key, rename), renameInValue(one, rename)],
  );
  return Object.fromEntries(entries.filter((entry) => !entry.includes(undefined)));
}

/** Counts an object's keys, including those of nested objects. */
function countKeys(value: unknown): number {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return 0;
  return Object.values(value).reduce((sum: number, one) => sum + 1 + countKeys(one), 0);
}

function renameNodes(scenario: Scenario, nodes: Scenario['nodes'], rename: Rename): Scenario {
  const { initial, clocks, disk, network, commands, topology, params } = scenario;
  // On a graph, a parameter usually lists the initiators.
  const graph = topology && { params, ...('edges' in topology && { topology }) };
  const setup = renameInValue(
    { initial, clocks, disk, network, ...graph },
    rename,
  ) as Partial<Scenario>;
  // A command that has lost a key has lost its target.
  const kept = commands?.flatMap((command) => {
    const renamed = renameInValue(command, rename) as Command;
    return countKeys(renamed) === countKeys(command) ? [renamed] : [];
  });
  return { ...scenario, ...setup, nodes, ...(kept && { commands: kept }) };
}

/**
 * In a cluster n1..nN, the later nodes are renumbered unless `keepsNames` is set. That changes
 * their random streams. The result may be invalid, for example if a parameter names the node.
 */
export function removeNode(whole: Scenario, id: NodeId, keepsNames = false): Scenario {
  const { nodes, topology } = whole;
  const scenario =
    topology !== undefined && 'edges' in topology
      ? { ...whole, topology: { edges: removeNodeFromEdges(topology.edges, id) } }
      : whole;
  const ids = getCandidateIds(nodes);
  if (typeof nodes !== 'number' || keepsNames) {
    const list = typeof nodes === 'number' ? ids.map((one) => ({ id: one })) : nodes;
    const others = list.filter((one) => one.id !== id);
    return renameNodes(scenario, others, (name) => (name === id ? null : name));
  }
  const removed = ids.indexOf(id);
  return renameNodes(scenario, nodes - 1, (name) => {
    const index = ids.indexOf(name);
    return name === id ? null : index > removed ? (ids[index - 1] ?? null) : name;
  });
}
