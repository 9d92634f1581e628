/**
 * Applies a change of seed, node count or algorithm to a scenario, and drops the settings that no
 * longer fit. The user's commands are dropped too, unless `keepOwnWork` puts them back.
 */
import { assumesFifoChannels } from '../../../algorithms/registry';
import { getEntryById } from '../../../scenario/library/algorithmEntries';
import { getCandidateIds, omitNodeParams } from '../../../scenario/expandNodeList';
import {
  areNodesNumbered,
  arePrioritiesSorted,
  createMixedNodes,
  createNumberedNodes,
  resizeNumberedNodes,
} from '../../../scenario/numberedNodes';
import type { NumberOrRange } from '../../../engine/protocol';
import type { NetworkConfig, Scenario } from '../../../scenario/types';

/** The initial conditions of a run, other than its nodes and algorithm. */
export interface RunInitialConditions {
  readonly crashedInbox: 'lost' | 'kept';
  readonly writeMs: NumberOrRange;
  readonly timers: 'fresh' | 'random';
  readonly clocks: NonNullable<Scenario['clocks']>;
}

export interface ScenarioEdit {
  readonly seed?: string;
  readonly nodes?: number;
  readonly algorithm?: string;
  /** The parameters that `algorithm` starts with. */
  readonly params?: Scenario['params'];
  readonly setup?: RunInitialConditions;
}

/** Settings that equal their default are omitted from the result. */
function applySetup(
  scenario: Scenario,
  { crashedInbox, writeMs, timers, clocks }: RunInitialConditions,
): Scenario {
  const { crashedInbox: _inbox, ...network } = scenario.network ?? {};
  const { timers: _timers, ...initial } = scenario.initial ?? {};
  const { network: _network, disk: _disk, clocks: _clocks, initial: _initial, ...rest } = scenario;
  const parts: Partial<Scenario> = omitEmpty({
    network: crashedInbox === 'kept' ? { ...network, crashedInbox } : network,
    disk: writeMs === 0 ? {} : { writeMs },
    clocks,
    initial: timers === 'random' ? { ...initial, timers } : initial,
  });
  return { ...rest, ...parts };
}

export function isNodeIdListValue(value: unknown): boolean {
  return Array.isArray(value) && value.some((one) => typeof one === 'string');
}

type Nodes = Scenario['nodes'];

/**
 * Changes the number of nodes. Numbered nodes keep their numbers and order. Named nodes are reset to
 * the default, except that descending priorities (the worst case for ring algorithms) stay descending.
 */
function resize(nodes: Nodes, count: number): Nodes {
  if (areNodesNumbered(nodes)) return resizeNumberedNodes(nodes, count);
  if (arePrioritiesSorted(nodes, 1) || !arePrioritiesSorted(nodes, -1)) return count;
  return createNumberedNodes(Array.from({ length: count }, (_, at) => count - at));
}

/** True if the IDs are those that the menu mixed, and not the user's own. */
export function hasMixedIds({ algorithm, nodes, topology }: Scenario): boolean {
  if (!getEntryById(algorithm).mixesIds || topology) return false;
  const ids = getCandidateIds(nodes);
  return ids.join() === getCandidateIds(createMixedNodes(ids.length)).join();
}

/** Mixed IDs survive a change of size, but do not carry over to another algorithm. */
function editNodes(scenario: Scenario, count?: number, algorithm?: string): Nodes {
  const wasMixed = hasMixedIds(scenario);
  const kept = wasMixed ? getCandidateIds(scenario.nodes).length : omitNodeParams(scenario.nodes);
  const nodes = count === undefined ? kept : resize(kept, count);
  const mixes = algorithm === undefined ? wasMixed : getEntryById(algorithm).mixesIds;
  return mixes && typeof nodes === 'number' && !scenario.topology ? createMixedNodes(nodes) : nodes;
}

/**
 * True if `after` follows the same node naming and priority order as `before`, even if the number
 * of nodes differs.
 */
export function hasSameNodeNamesAndOrder(before: Nodes, after: Nodes): boolean {
  if (before === after) return true;
  if (areNodesNumbered(before)) return areNodesNumbered(after);
  const hasDefaultNames = getCandidateIds(before).every((id, at) => id === `n${at + 1}`);
  return hasDefaultNames && (arePrioritiesSorted(before, 1) || arePrioritiesSorted(before, -1));
}

/**
 * Returns the network settings for a new cluster: no per-link rules, and FIFO channels if the
 * algorithm assumes them. An explicit `fifo` setting is kept when only the node count changes.
 */
function createNetwork({ algorithm, network }: Scenario, nextAlgorithm = algorithm): NetworkConfig {
  const { links: _links, ...rules } = network ?? {};
  if (nextAlgorithm === algorithm)
    return assumesFifoChannels(algorithm) ? { fifo: true, ...rules } : rules;
  if (assumesFifoChannels(nextAlgorithm)) return { ...rules, fifo: true };
  const { fifo: _fifo, ...unordered } = rules;
  return assumesFifoChannels(algorithm) ? unordered : rules;
}

/**
 * Parameters that list nodes become invalid when the nodes change. So do the timeouts of a textbook
 * run, which are too short for any other timing.
 */
function omitNodeListParams(
  params: Scenario['params'] = {},
  timing?: Scenario['timing'],
): NonNullable<Scenario['params']> {
  return Object.fromEntries(
    Object.entries(params).filter(
      ([name, value]) => !isNodeIdListValue(value) && !(timing && name.endsWith('Ms')),
    ),
  );
}

export function editScenario(
  original: Scenario,
  { seed, nodes, algorithm, params: newParams, setup }: ScenarioEdit,
): Scenario {
  const scenario = setup === undefined ? original : applySetup(original, setup);
  const { v, params, workload, network, disk, clocks, initial, untilMs, shiftMs, commands } =
    scenario;
  const script = (commands ?? []).filter(({ origin }) => origin !== 'hand');
  const sameNodes = nodes === undefined && algorithm === undefined;
  const others: Omit<Scenario, 'v' | 'algorithm' | 'nodes'> = {
    ...(scenario.topology && { topology: scenario.topology }),
    ...(seed === undefined ? omitEmpty({ seed: scenario.seed }) : { seed }),
    // Textbook timing ends with the script, because no node would start without it.
    ...(sameNodes && omitEmpty({ timing: scenario.timing, counting: scenario.counting })),
    ...(algorithm === undefined
      ? omitEmpty({ params: sameNodes ? params : omitNodeListParams(params, scenario.timing) })
      : omitEmpty({ params: newParams })),
    ...omitEmpty({ network: sameNodes ? network : createNetwork(scenario, algorithm), disk }),
    // A new algorithm starts without a workload, a bug or a time limit.
    ...(algorithm === undefined && omitEmpty({ workload, bug: scenario.bug, untilMs, shiftMs })),
    // These settings refer to specific nodes, so they apply only to the same cluster.
    ...(sameNodes && omitEmpty({ clocks, initial, commands: script })),
  };
  return {
    v,
    algorithm: algorithm ?? scenario.algorithm,
    ...(algorithm === undefined &&
      omitEmpty({
        language: scenario.language,
        program: scenario.program,
        programOptions: scenario.programOptions,
      })),
    nodes: sameNodes ? scenario.nodes : editNodes(scenario, nodes, algorithm),
    ...others,
  };
}

/** Gives an edited scenario the name, comments and commands of the user's own scenario. */
export function keepOwnWork(
  { name, notes, comments, commands, branch }: Scenario,
  edited: Scenario,
): Scenario {
  return {
    ...edited,
    ...omitEmpty({ name, notes, comments, commands }),
    ...(branch && { branch }),
  };
}

/** Like `editScenario`, but also fits the topology to the new algorithm or nodes, and reports the end of an exercise. */
export async function editScenarioAndTopology(
  original: Scenario,
  edit: ScenarioEdit,
): Promise<Scenario> {
  const edited = editScenario(original, edit);
  return edited.topology || original.timing
    ? (await import('./finishScenarioEdit')).finishScenarioEdit(original, edited)
    : edited;
}

/** Removes undefined values, empty objects and empty arrays. */
function omitEmpty<T extends object>(values: { [K in keyof T]: T[K] | undefined }): Partial<T> {
  return Object.fromEntries(
    Object.entries(values).filter(
      ([, value]) =>
        value !== undefined &&
        (typeof value !== 'object' || value === null || Object.keys(value).length > 0),
    ),
  ) as Partial<T>;
}
