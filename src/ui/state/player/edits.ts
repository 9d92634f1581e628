/**
 * Applies a change of seed, node count or algorithm to a scenario, and drops the settings that no
 * longer fit. The user's commands are always dropped, because they belong to the original run.
 */
import { assumesFifo } from '../../../algorithms/registry';
import { nodeIds, nodePriorities } from '../../../scenario/nodes';
import type { Network, Range, Scenario } from '../../../scenario/types';

/** The initial conditions of a run, other than its nodes and algorithm. */
export interface Setup {
  readonly crashedInbox: 'lost' | 'kept';
  readonly writeMs: Range;
  readonly timers: 'fresh' | 'random';
  readonly clocks: NonNullable<Scenario['clocks']>;
}

export interface Edit {
  readonly seed?: string;
  readonly nodes?: number;
  readonly algorithm?: string;
  readonly setup?: Setup;
}

/** Settings that equal their default are omitted from the result. */
function arranged(scenario: Scenario, { crashedInbox, writeMs, timers, clocks }: Setup): Scenario {
  const { crashedInbox: _inbox, ...network } = scenario.network ?? {};
  const { timers: _timers, ...initial } = scenario.initial ?? {};
  const { network: _network, disk: _disk, clocks: _clocks, initial: _initial, ...rest } = scenario;
  const parts: Partial<Scenario> = pick({
    network: crashedInbox === 'kept' ? { ...network, crashedInbox } : network,
    disk: writeMs === 0 ? {} : { writeMs },
    clocks,
    initial: timers === 'random' ? { ...initial, timers } : initial,
  });
  return { ...rest, ...parts };
}

export function isNodeList(value: unknown): boolean {
  return Array.isArray(value) && value.some((one) => typeof one === 'string');
}

type Nodes = Scenario['nodes'];

/** True if priorities rise (1) or fall (-1) all along the list of nodes. */
function isSorted(nodes: Nodes, direction: 1 | -1): boolean {
  const all = nodePriorities(nodes);
  return all.slice(1).every((next, at) => Math.sign(next - (all[at] as number)) === direction);
}

/** Falling priorities, a ring's worst case, exist at every size. Any other order becomes the default. */
function resize(nodes: Nodes, count: number): Nodes {
  if (isSorted(nodes, 1) || !isSorted(nodes, -1)) return count;
  return nodeIds(count).map((id, at) => ({ id, priority: count - at }));
}

/** True if `after` has the names and the priority order of `before`, whatever its size. */
export function hasSameLayout(before: Nodes, after: Nodes): boolean {
  if (before === after) return true;
  const hasDefaultNames = nodeIds(before).every((id, at) => id === `n${at + 1}`);
  return hasDefaultNames && (isSorted(before, 1) || isSorted(before, -1));
}

/**
 * The network of a new cluster: no rules for single links, and FIFO channels if its algorithm assumes them.
 * Resizing respects an explicit `fifo`.
 */
function createNetwork({ algorithm, network }: Scenario, nextAlgorithm = algorithm): Network {
  const { links: _links, ...rules } = network ?? {};
  if (nextAlgorithm === algorithm) return assumesFifo(algorithm) ? { fifo: true, ...rules } : rules;
  if (assumesFifo(nextAlgorithm)) return { ...rules, fifo: true };
  const { fifo: _fifo, ...unordered } = rules;
  return assumesFifo(algorithm) ? unordered : rules;
}

/** Parameters that list nodes become invalid when the nodes change. */
function nameless(params: Scenario['params'] = {}): NonNullable<Scenario['params']> {
  return Object.fromEntries(Object.entries(params).filter(([, value]) => !isNodeList(value)));
}

export function edited(given: Scenario, { seed, nodes, algorithm, setup }: Edit): Scenario {
  const scenario = setup === undefined ? given : arranged(given, setup);
  const { v, params, workload, network, disk, clocks, initial, untilMs, shiftMs, commands } =
    scenario;
  const script = (commands ?? []).filter(({ origin }) => origin !== 'hand');
  const sameNodes = nodes === undefined && algorithm === undefined;
  const others: Omit<Scenario, 'v' | 'algorithm' | 'nodes'> = {
    ...(seed === undefined ? pick({ seed: scenario.seed }) : { seed }),
    ...(algorithm === undefined && pick({ params: sameNodes ? params : nameless(params) })),
    ...pick({ network: sameNodes ? network : createNetwork(scenario, algorithm), disk }),
    // A new algorithm starts without a workload or a time limit.
    ...(algorithm === undefined && pick({ workload, untilMs, shiftMs })),
    // These settings refer to specific nodes, so they apply only to the same cluster.
    ...(sameNodes && pick({ clocks, initial, commands: script })),
  };
  return {
    v,
    algorithm: algorithm ?? scenario.algorithm,
    nodes: nodes === undefined ? scenario.nodes : resize(scenario.nodes, nodes),
    ...others,
  };
}

/** Removes undefined values, empty objects and empty arrays. */
function pick<T extends object>(values: { [K in keyof T]: T[K] | undefined }): Partial<T> {
  return Object.fromEntries(
    Object.entries(values).filter(
      ([, value]) =>
        value !== undefined &&
        (typeof value !== 'object' || value === null || Object.keys(value).length > 0),
    ),
  ) as Partial<T>;
}
