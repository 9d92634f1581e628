/**
 * Prepares clusters of different algorithms for comparison. Raft can elect any node but Bully only
 * the highest ID, so each cluster starts with a leader that it can elect. Faults aimed at the first
 * cluster's leader are redirected to that leader.
 */
import { Kernel } from '../engine/kernel';
import { ProgramError } from '../lib/programs/programError';
import type { Algorithm, Micros, NodeId } from '../engine/protocol';
import { areBugTwins } from '../scenario/bugSettings';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { getCandidateIds } from '../scenario/expandNodeList';
import type { NodeSwap } from '../scenario/editing/swapNodes';
import { swapNodesInCommands, swapNodesInScenarioSetup } from '../scenario/editing/swapNodes';
import type { Scenario } from '../scenario/types';

export interface ComparedCluster {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

/**
 * The number of runs from an empty state to try before concluding that a node cannot be elected.
 */
const MAX_COLD_STARTS = 30;
/** The event limit for one trial run, which may never elect a leader. */
const MAX_COLD_START_EVENTS = 100_000;

/** The roles of an exercise's nodes are part of its question. */
const keepsRoles = (...clusters: readonly ComparedCluster[]): boolean =>
  clusters.some(({ scenario }) => scenario.timing === 'textbook');

/** A program's error only ends this trial. The cluster's own run reports it. */
function stepUnlessProgramFails(kernel: Kernel): boolean {
  try {
    return kernel.step();
  } catch (error) {
    if (error instanceof ProgramError) return false;
    throw error;
  }
}

function startWithoutFaults({ scenario, algorithm }: ComparedCluster): Kernel {
  const { untilMs: _, ...endless } = scenario;
  return new Kernel(buildRunSpec({ ...endless, commands: [] }, algorithm));
}

/** The first leader that the cluster elects on a healthy network, if any. */
function electLeader({ scenario, algorithm }: ComparedCluster, seed: string): NodeId | undefined {
  const { network: _network, disk: _disk, clocks: _clocks, initial: _initial, ...plain } = scenario;
  const kernel = startWithoutFaults({ scenario: { ...plain, seed }, algorithm });
  while (
    kernel.view.leaderships.length === 0 &&
    kernel.events < MAX_COLD_START_EVENTS &&
    stepUnlessProgramFails(kernel)
  );
  return kernel.view.leaderships[0]?.node;
}

/** The scenario's initial leader if the algorithm can elect it, and otherwise a node that it does elect. An exercise keeps its leader. */
export function findElectableLeader(cluster: ComparedCluster): NodeId | undefined {
  const wanted = cluster.scenario.initial?.leader;
  if (wanted === undefined || keepsRoles(cluster)) return wanted;
  let winner: NodeId | undefined;
  for (let seed = 1; seed <= MAX_COLD_STARTS; seed++) {
    winner = electLeader(cluster, String(seed));
    if (winner === undefined || winner === wanted) return wanted;
  }
  return winner;
}

/**
 * Returns the scenario of `other` with an initial leader that its algorithm can elect. The new
 * leader takes over the old leader's log, clock, disk and links. Commands are not changed.
 */
export function withElectableInitialLeader(
  other: ComparedCluster,
  first: ComparedCluster,
): Scenario {
  const { scenario } = other;
  const { leader, ...initial } = scenario.initial ?? {};
  if (leader === undefined || areBugTwins(scenario, first.scenario)) return scenario;
  if (keepsRoles(other, first)) return scenario;
  // With random placement, the node with the highest ID depends on the seed, so the cluster must
  // start without a leader.
  if (scenario.params?.['placement'] === 'random') return { ...scenario, initial };
  const reachable = findElectableLeader(other) ?? leader;
  if (reachable === leader) return scenario;
  // If both clusters run the same algorithm, keep the initial leader that the author chose, such as
  // a low ID in Bully.
  const isSameStart =
    first.algorithm.id === other.algorithm.id &&
    first.scenario.initial?.leader === leader &&
    findElectableLeader(first) === reachable;
  if (isSameStart) return scenario;
  // A swap does not help if the obstacle, such as a long timeout, moves to the new leader.
  const swapped = swapNodesInScenarioSetup(scenario, [leader, reachable]);
  return findElectableLeader({ ...other, scenario: swapped }) === reachable ? swapped : scenario;
}

/** The leader at `us` in a run without faults. */
function findLeaderAt(cluster: ComparedCluster, us: Micros): NodeId | undefined {
  const kernel = startWithoutFaults(cluster);
  while ((kernel.nextUs() ?? Infinity) <= us && stepUnlessProgramFails(kernel));
  return kernel.view.leaderships.at(-1)?.node;
}

/**
 * Returns the leaders of both clusters at the time of the first command. Swapping the two IDs in
 * the commands makes a fault hit the same role in both clusters. Returns null if no swap is needed.
 * Unlike a user's action, a script is not converted to roles: its IDs also refer to the nodes'
 * settings, and `compare` reports the swap.
 */
export function findLeaderSwapBetweenClusters(
  other: ComparedCluster,
  first: ComparedCluster,
): NodeSwap | null {
  if (keepsRoles(other, first)) return null;
  const { commands = [], nodes } = other.scenario;
  const text = JSON.stringify(commands);
  const ids = getCandidateIds(nodes);
  // Skip the extra simulation if the commands name no node IDs. Most use only roles such as
  // `leader`.
  if (!ids.some((id) => text.includes(id))) return null;
  const times = new Kernel(buildRunSpec(first.scenario, first.algorithm)).commandTimes();
  if (times.length === 0) return null;
  const us = Math.min(...times);
  const [from, to] = [findLeaderAt(first, us), findLeaderAt(other, us)];
  if (from === undefined || to === undefined || from === to || !ids.includes(from)) return null;
  return JSON.stringify(swapNodesInCommands(commands, [from, to])) === text ? null : [from, to];
}

export function applyLeaderSwap(scenario: Scenario, swap: NodeSwap | null = null): Scenario {
  if (swap === null) return scenario;
  return { ...scenario, commands: swapNodesInCommands(scenario.commands ?? [], swap) };
}

/** Makes the scripted faults that are aimed at the leader of `first` hit the leader of `other`. */
export const retargetFaultsToClusterLeader = (
  other: ComparedCluster,
  first: ComparedCluster,
): Scenario =>
  areBugTwins(other.scenario, first.scenario)
    ? other.scenario
    : applyLeaderSwap(other.scenario, findLeaderSwapBetweenClusters(other, first));
