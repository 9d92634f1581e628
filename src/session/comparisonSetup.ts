/**
 * Algorithms elect different leaders: Raft can elect any node, Bully only the highest ID. To compare them, each cluster
 * starts under a leader that it can elect, and faults that name the first cluster's leader are redirected to it.
 */
import { Kernel } from '../engine/kernel';
import type { Algorithm, Micros, NodeId } from '../engine/protocol';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { getCandidateIds } from '../scenario/expandNodeList';
import type { NodeSwap } from '../scenario/swapNodes';
import { swapNodesInCommands, swapNodesInSetup } from '../scenario/swapNodes';
import type { Scenario } from '../scenario/types';

export interface ComparedCluster {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

/** Cold starts to try before concluding that a node cannot win. */
const MAX_COLD_STARTS = 30;
/** Event limit for one cold start, which may never elect a leader. */
const MAX_COLD_START_EVENTS = 100_000;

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
    kernel.step()
  );
  return kernel.view.leaderships[0]?.node;
}

/** The scenario's initial leader if the algorithm can elect it, and otherwise a node that it does elect. */
export function findElectableLeader(cluster: ComparedCluster): NodeId | undefined {
  const wanted = cluster.scenario.initial?.leader;
  if (wanted === undefined) return undefined;
  let winner: NodeId | undefined;
  for (let seed = 1; seed <= MAX_COLD_STARTS; seed++) {
    winner = electLeader(cluster, String(seed));
    if (winner === undefined || winner === wanted) return wanted;
  }
  return winner;
}

/**
 * The scenario of `other` with an initial leader that its algorithm can elect. The new leader takes over the log, clock,
 * disk and links of the old one. Commands are left to `findLeaderSwapBetweenClusters`.
 */
export function withElectableInitialLeader(
  other: ComparedCluster,
  first: ComparedCluster,
): Scenario {
  const { scenario } = other;
  const { leader, ...initial } = scenario.initial ?? {};
  if (leader === undefined) return scenario;
  // The highest ID is on a different node in every seed, so the cluster has to elect its leader.
  if (scenario.params?.['placement'] === 'random') return { ...scenario, initial };
  const reachable = findElectableLeader(other) ?? leader;
  if (reachable === leader) return scenario;
  // Two setups of one algorithm keep a start that the author chose on purpose, such as a low leader in Bully.
  const isSameStart =
    first.algorithm.id === other.algorithm.id &&
    first.scenario.initial?.leader === leader &&
    findElectableLeader(first) === reachable;
  return isSameStart ? scenario : swapNodesInSetup(scenario, [leader, reachable]);
}

/** The leader at `us` in a run without faults. */
function findLeaderAt(cluster: ComparedCluster, us: Micros): NodeId | undefined {
  const kernel = startWithoutFaults(cluster);
  while ((kernel.nextUs() ?? Infinity) <= us && kernel.step());
  return kernel.view.leaderships.at(-1)?.node;
}

/**
 * The leaders of the two clusters when the first command of `first` fires. Swapping them in the commands of `other`
 * makes a fault hit the same role in both. Null if the commands need no change.
 */
export function findLeaderSwapBetweenClusters(
  other: ComparedCluster,
  first: ComparedCluster,
): NodeSwap | null {
  const { commands = [], nodes } = other.scenario;
  const text = JSON.stringify(commands);
  const ids = getCandidateIds(nodes);
  // Most scripts name roles only, and need no extra runs.
  if (!ids.some((id) => text.includes(id))) return null;
  const times = new Kernel(buildRunSpec(first.scenario, first.algorithm)).commandTimes();
  if (times.length === 0) return null;
  const us = Math.min(...times);
  const [from, to] = [findLeaderAt(first, us), findLeaderAt(other, us)];
  if (from === undefined || to === undefined || from === to || !ids.includes(from)) return null;
  return JSON.stringify(swapNodesInCommands(commands, [from, to])) === text ? null : [from, to];
}

/** The scenario of `other`, whose commands were written for `first`, with the two leaders swapped in them. */
export function retargetFaultsToClusterLeader(
  other: ComparedCluster,
  first: ComparedCluster,
): Scenario {
  const { scenario } = other;
  const swap = findLeaderSwapBetweenClusters(other, first);
  if (swap === null) return scenario;
  return { ...scenario, commands: swapNodesInCommands(scenario.commands ?? [], swap) };
}
