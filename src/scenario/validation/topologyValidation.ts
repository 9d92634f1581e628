/** Checks a scenario's topology: the edge list, the algorithm's needs, and the links that it names. */
import type {
  Algorithm,
  CommandTargets,
  Edge,
  NodeId,
  Topology,
  TopologyKind,
  TopologySpec,
} from '../../engine/protocol';
import { buildTopology } from '../../lib/graphs/buildTopology';
import { findDistances, hasEdge } from '../../lib/graphs/graphSearch';
import { getCandidateIds } from '../expandNodeList';
import { formatDidYouMeanHint } from './fuzzyMatch';
import { getTopologySpec, isRandomTopology } from '../getTopologySpec';
import type { ValidationProblemCollector } from './semanticValidation';
import { TOPOLOGY_KINDS } from '../schema/topologySchema';
import type { Problem, Scenario } from '../types';
import { formatOrList, formatValueForErrorMessage } from './validationProblems';
import type { PathSegment } from './validationProblems';

type Requirement = NonNullable<Algorithm['topology']>['requires'] | 'mesh';

const getRequirement = ({ topology }: Pick<Algorithm, 'topology'>): Requirement =>
  topology?.requires ?? 'mesh';

const KINDS_BY_REQUIREMENT: Record<Requirement, readonly TopologyKind[]> = {
  any: TOPOLOGY_KINDS,
  tree: ['line', 'star', 'tree'],
  ring: ['ring'],
  mesh: ['mesh'],
};

/** Lists the kinds of topology on which the algorithm runs, whatever the number of nodes. */
export function listTopologyKinds(algorithm: Pick<Algorithm, 'topology'>): readonly TopologyKind[] {
  return KINDS_BY_REQUIREMENT[getRequirement(algorithm)];
}

/** False if the algorithm cannot run on the full mesh that every workload needs. */
export function supportsWorkloads({ topology }: Pick<Algorithm, 'topology'>): boolean {
  return topology?.build === undefined || topology.requires === 'any';
}

const MAX_LISTED_NODES = 10;

function formatNodes(ids: readonly NodeId[]): string {
  const more = ids.length - MAX_LISTED_NODES;
  return ids.slice(0, MAX_LISTED_NODES).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

function checkConnected(
  edges: readonly Edge[],
  ids: readonly NodeId[],
  found: ValidationProblemCollector,
): void {
  const { neighbors } = buildTopology({ edges }, ids, '') as Topology;
  // The nodes outside the largest component are most likely the ones that were forgotten.
  const largest = ids
    .map((id) => findDistances(id, (node) => neighbors.get(node) ?? []))
    .reduce((best, component) => (component.size > best.size ? component : best));
  const unreachable = ids.filter((id) => !largest.has(id));
  if (unreachable.length === 0) return;
  const [start] = largest.keys();
  found.add(
    ['topology', 'edges'],
    `The graph is not connected: ${formatNodes(unreachable)} cannot be reached from ${start}.`,
    `Add an edge, for example between ${start} and ${unreachable[0]}.`,
  );
}

/** Checks an edge list. Returns it with each number, such as 3, resolved to a node such as `n3`. */
function checkEdges(
  given: readonly Edge[],
  ids: readonly NodeId[],
  found: ValidationProblemCollector,
): readonly Edge[] {
  const resolve = (id: NodeId): NodeId =>
    !ids.includes(id) && ids.includes(`n${id}`) ? `n${id}` : id;
  const edges = given.map(([a, b]): Edge => [resolve(a), resolve(b)]);
  const problemsBefore = found.problems.length;
  const seen = new Set<string>();
  for (const [index, [a, b]] of edges.entries()) {
    const path = ['topology', 'edges', index];
    const unknown = [a, b].find((id) => !ids.includes(id));
    if (unknown !== undefined) {
      const hint = formatDidYouMeanHint(unknown, ids, `Use ${formatOrList(ids)}.`);
      found.add(path, `There is no node ${formatValueForErrorMessage(unknown)}.`, hint);
    } else if (a === b) {
      found.add(path, `An edge cannot connect ${a} to itself.`, 'Remove this edge.');
    } else if (seen.has(`${a}>${b}`)) {
      const hint = 'List it only once. An edge works in both directions.';
      found.add(path, `The edge between ${a} and ${b} is listed twice.`, hint);
    }
    seen.add(`${a}>${b}`).add(`${b}>${a}`);
  }
  if (found.problems.length === problemsBefore) checkConnected(edges, ids, found);
  return edges;
}

/** Returns the nodes of the first cycle that an edge closes, from one end of that edge to the other. */
function findCycle(edges: readonly Edge[]): readonly NodeId[] | null {
  const forest = new Map<NodeId, readonly NodeId[]>();
  const getNeighbors = (id: NodeId): readonly NodeId[] => forest.get(id) ?? [];
  for (const [a, b] of edges) {
    const fromA = findDistances(a, getNeighbors);
    const length = fromA.get(b);
    if (length !== undefined) {
      const fromB = findDistances(b, getNeighbors);
      return [...fromA].filter(([id, hops]) => fromB.get(id) === length - hops).map(([id]) => id);
    }
    forest.set(a, [...getNeighbors(a), b]).set(b, [...getNeighbors(b), a]);
  }
  return null;
}

/** Explains why a valid topology does not meet the requirement, or returns null if it does. */
export function findTopologyMismatch(
  spec: TopologySpec,
  ids: readonly NodeId[],
  requirement: Requirement,
): string | null {
  if ('kind' in spec)
    return KINDS_BY_REQUIREMENT[requirement].includes(spec.kind)
      ? null
      : `the topology is "${spec.kind}"`;
  if (requirement === 'any') return null;
  if (requirement === 'tree')
    return spec.edges.length < ids.length ? null : 'the edges form a cycle';
  const actual = buildTopology(spec, ids, '');
  const wanted = buildTopology({ kind: requirement }, ids, '');
  for (const a of ids) {
    const b = ids.find((other) => hasEdge(actual, a, other) !== hasEdge(wanted, a, other));
    if (b !== undefined)
      return `there is ${hasEdge(actual, a, b) ? 'an' : 'no'} edge between ${a} and ${b}`;
  }
  return null;
}

const REQUIREMENT_TEXTS = {
  mesh: {
    needs: 'a full mesh, in which every node can send to every other',
    hint: 'Remove "topology", or choose an algorithm for general networks.',
  },
  ring: {
    needs: 'a ring that follows the order of the nodes',
    hint: 'Use the topology "ring", and list the nodes in their order around the ring.',
  },
  tree: {
    needs: 'a tree',
    hint: 'Use the topology "tree", "line" or "star", or an edge list without a cycle.',
  },
};

/** Reports settings and commands for links that do not exist. */
function checkNamedLinks(
  { network, commands = [] }: Scenario,
  topology: Topology,
  found: ValidationProblemCollector,
): void {
  const check = (from: CommandTargets, to: CommandTargets, path: readonly PathSegment[]): void => {
    const [senders, receivers] = [[from].flat(), [to].flat()];
    // A role, such as "leader", is resolved only during the run.
    if (![...senders, ...receivers].every((id) => topology.neighbors.has(id))) return;
    if (senders.some((a) => receivers.some((b) => a === b || hasEdge(topology, a, b)))) return;
    const [first = ''] = senders;
    found.add(
      path,
      `The topology has no edge between ${formatNodes(senders)} and ${formatNodes(receivers)}.`,
      `The neighbors of ${first} are: ${formatNodes(topology.neighbors.get(first) ?? [])}.`,
    );
  };
  for (const name of Object.keys(network?.links ?? {})) {
    const [from = '', to = ''] = name.split('>');
    check(from, to, ['network', 'links', name]);
  }
  for (const [index, command] of commands.entries()) {
    const path = ['commands', index];
    if (command.do === 'cut' || command.do === 'join') check(command.from, command.to, path);
    else if ('link' in command) check(command.link.from, command.link.to, [...path, 'link']);
  }
}

function checkAgainstAlgorithm(
  scenario: Scenario,
  algorithm: Algorithm,
  found: ValidationProblemCollector,
): void {
  const spec = getTopologySpec(scenario, algorithm);
  if (spec === undefined) return;
  const ids = getCandidateIds(scenario.nodes);
  const requirement = getRequirement(algorithm);
  const cycle = requirement === 'tree' && 'edges' in spec ? findCycle(spec.edges) : null;
  if (cycle !== null)
    return found.add(
      ['topology'],
      `This algorithm needs a tree, but the edges form the cycle ${[...cycle, cycle[0]].join('-')}.`,
      `Remove one of its edges, such as ${cycle[0]}-${cycle.at(-1)}.`,
    );
  const mismatch = findTopologyMismatch(spec, ids, requirement);
  if (mismatch !== null && requirement !== 'any') {
    const { needs, hint } = REQUIREMENT_TEXTS[requirement];
    return found.add(['topology'], `${algorithm.id} needs ${needs}, but ${mismatch}.`, hint);
  }
  const topology = algorithm.topology?.build?.(spec, ids, '') ?? null;
  if (topology === null) return;
  if (scenario.workload !== undefined) {
    const problem = 'A workload needs a full mesh, because its clients send to every node.';
    if (supportsWorkloads(algorithm))
      found.add(['topology'], problem, 'Remove "topology" or "workload".');
    else
      found.add(
        ['workload'],
        problem,
        `Remove "workload": ${algorithm.id} needs a ${requirement}.`,
      );
  }
  // If the edges depend on the seed, a command for a missing edge is skipped during the run.
  if (!isRandomTopology(spec) && scenario.params?.['placement'] !== 'random')
    checkNamedLinks(scenario, topology, found);
}

/**
 * Adds the topology's problems to `found`, and returns the scenario with its edges resolved.
 * `algorithm` is null if it is not loaded yet.
 */
export function checkTopology(
  given: Scenario,
  algorithm: Algorithm | null,
  found: ValidationProblemCollector,
): Scenario {
  const { topology, nodes } = given;
  const problemsBefore = found.problems.length;
  const scenario =
    topology !== undefined && 'edges' in topology
      ? { ...given, topology: { edges: checkEdges(topology.edges, getCandidateIds(nodes), found) } }
      : given;
  if (algorithm !== null && found.problems.length === problemsBefore)
    checkAgainstAlgorithm(scenario, algorithm, found);
  return scenario;
}

/** Returns a note if the algorithm accepts the scenario's topology but is not confined to it. */
export function listTopologyNotes(
  { topology }: Scenario,
  algorithm: Algorithm,
): readonly Problem[] {
  if (topology === undefined || algorithm.topology === undefined || algorithm.topology.build)
    return [];
  const problem = `${algorithm.id} uses a logical ring on a full mesh: a node can still ping the leader and skip a crashed neighbor.`;
  return [{ path: 'topology', problem, hint: 'The run is the same as without "topology".' }];
}
