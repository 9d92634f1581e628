/**
 * Checks that Bully nodes agree on the leader. In a stable cluster they all follow the highest live
 * node (B1), and they agree within a time bound (B2). Each side of a partition follows its own
 * highest node (B5).
 */
import type { Fact, NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Violation, Property, CheckerRunInfo } from '../../../properties/types';
import {
  BULLY_ASSUMPTIONS_TEXT,
  checkBullyAssumptions,
  findUnmetAssumptionIgnoringPartitions,
  createBullyAssumptionTracker,
} from './assumptionChecks';
import {
  getMaxCrashDetectionUs,
  findHighestLiveNode,
  isElectionMessageType,
  getMaxConvergenceUs,
} from './stateAccessors';
import type { AnyBullyParams } from './stateAccessors';

/** Kinds of recorded events after which the nodes need time to agree on a leader again. */
const DISRUPTIVE_FACTS: readonly Fact['fact'][] = ['crashed', 'up', 'paused', 'resumed', 'links'];

function hasDisruption(facts: readonly Fact[]): boolean {
  return facts.some(
    (fact) =>
      DISRUPTIVE_FACTS.includes(fact.fact) || (fact.fact === 'command' && fact.effect === 'done'),
  );
}

function hasElectionActivityOrFault(step: Step, facts: readonly Fact[]): boolean {
  if (isElectionMessageType(step.message?.type) || hasDisruption(facts)) return true;
  if (facts.some((fact) => fact.fact === 'belief')) return true;
  return step.effects.some(
    (effect) => effect.do === 'send' && isElectionMessageType(effect.message.type),
  );
}

/**
 * A live node that does not follow the expected leader, which is the live node with the highest ID
 * in its partition.
 */
export interface LeaderDisagreement {
  readonly node: NodeId;
  readonly believedLeader: NodeId | null;
  readonly highest: NodeId;
}

/**
 * Under textbook timing, a node notices that it has no live coordinator only if the scenario tells
 * it to. Until then, it cannot be expected to follow the highest node.
 */
function isWaitingToBeTold(world: WorldView, id: NodeId): boolean {
  const { role, belief } = world.node(id);
  if (role !== 'follower') return false;
  return belief.leader === null || !world.node(belief.leader).up;
}

/**
 * Returns the first node that does not follow the live node with the highest ID among the given
 * nodes, or null if all of them do.
 */
function findDisagreement(
  world: WorldView,
  group: readonly NodeId[],
  run: CheckerRunInfo,
): LeaderDisagreement | null {
  const highest = findHighestLiveNode(world, group, run.rank);
  if (highest === null) return null;
  const { waitsToStart } = run.params as AnyBullyParams;
  for (const node of group) {
    const { up, belief } = world.node(node);
    if (!up || belief.leader === highest) continue;
    if (waitsToStart && isWaitingToBeTold(world, node)) continue;
    return { node, believedLeader: belief.leader, highest };
  }
  return null;
}

function isLeader(world: WorldView, id: NodeId): boolean {
  const { up, belief } = world.node(id);
  return up && belief.leader === id;
}

function describeLeaderBelief(node: NodeId, believedLeader: NodeId | null): string {
  if (believedLeader === node) return 'considers itself the coordinator';
  return believedLeader === null ? 'has no coordinator' : formatClause`follows ${believedLeader}`;
}

/**
 * Property B1: all nodes follow the highest live node. Checked once the cluster has been idle for
 * longer than the failure detection time.
 */
export const stableLeaderAgreementProperty: Property = {
  id: 'B1',
  kind: 'IF',
  claim:
    'Once the cluster is stable, all live nodes agree that the live node with the highest ID is the coordinator.',
  assumes: BULLY_ASSUMPTIONS_TEXT,
  source: 'Garcia-Molina 1982; Coulouris et al., election properties E1 and E2',
  start: (run) => {
    const tracker = createBullyAssumptionTracker(run.params as AnyBullyParams);
    const lastChange = createRewindableMap<'us', Micros>();
    /**
     * The time of the last cluster change that was checked. Prevents checking the same idle period
     * twice.
     */
    const lastChecked = createRewindableMap<'us', Micros>();
    const describeDisagreement = (world: WorldView): string => {
      const quietUs = getMaxCrashDetectionUs(tracker.timeouts.longest(), world.candidates.length);
      const isQuiet = world.us - (lastChange.get('us') ?? 0) > quietUs;
      if (!isQuiet || tracker.countInFlight() > 0) return '';
      const found = findDisagreement(world, run.candidates, run);
      // A node that is still holding an election is not stable yet. Slow elections are reported by
      // the time-bound property (B2).
      if (found === null || found.believedLeader === null) return '';
      const leaders = run.candidates.filter((id) => isLeader(world, id));
      if (leaders.length === 2) {
        return formatClause`${leaders.join(' and ')} both remain coordinators, and neither is aware of the other`;
      }
      return formatClause`${found.node} follows ${found.believedLeader}, even though ${found.highest} is up and has a higher ID`;
    };
    return createStatefulChecker([...tracker.memory, lastChange, lastChecked], {
      see: (step, facts) => {
        tracker.see(step);
        if (hasElectionActivityOrFault(step, facts)) lastChange.set('us', step.event.us);
        const since = lastChange.get('us') ?? 0;
        const quietUs = getMaxCrashDetectionUs(
          tracker.timeouts.longest(),
          step.world.candidates.length,
        );
        if (lastChecked.get('us') === since || step.event.us - since <= quietUs) return null;
        lastChecked.set('us', since);
        const why = describeDisagreement(step.world);
        return why === '' ? null : createViolation(step, why, run.candidates);
      },
      judge: (world) => {
        const why = describeDisagreement(world);
        const event = world.events - 1;
        return why === '' ? null : { event, us: world.us, why, nodes: run.candidates };
      },
      assumed: (faultStats) => checkBullyAssumptions(faultStats, tracker),
    });
  },
};

/** True if a node is waiting for an announcement and has no timer that could end the wait. */
function hasDeadlockedNode(world: WorldView): boolean {
  return world.candidates.some((id) => {
    const { up, paused, role, timers } = world.node(id);
    return up && !paused && role === 'waiting' && timers.length === 0;
  });
}

/**
 * Creates a checker that reports a violation when connected nodes take too long to agree on a
 * leader after a fault.
 */
export function createLeaderConvergenceChecker(
  run: CheckerRunInfo,
  getGroups: (world: WorldView) => readonly (readonly NodeId[])[],
  findInGroup: typeof findDisagreement = findDisagreement,
) {
  const tracker = createBullyAssumptionTracker(run.params as AnyBullyParams);
  const progress = createRewindableMap<'since' | 'crashes' | 'looked' | 'change', number>();
  const getProgress = (): { readonly since: Micros; readonly crashes: number } => {
    return { since: progress.get('since') ?? 0, crashes: progress.get('crashes') ?? 0 };
  };
  const findFirstDisagreement = (world: WorldView): LeaderDisagreement | null => {
    for (const group of getGroups(world)) {
      const found = findInGroup(world, group, run);
      if (found !== null) return found;
    }
    return null;
  };
  const describeNonConvergence = (world: WorldView, nowUs = world.us): string => {
    const { since, crashes } = getProgress();
    const waitedUs = nowUs - since;
    if (
      waitedUs <= getMaxConvergenceUs(tracker.timeouts.longest(), crashes, world.candidates.length)
    )
      return '';
    const found = findFirstDisagreement(world);
    if (found === null) return '';
    const { node, believedLeader, highest } = found;
    return formatClause`${node} still ${describeLeaderBelief(node, believedLeader)} after ${Math.round(waitedUs / 1000)} ms without a fault, even though ${highest} is up and has the highest ID`;
  };
  const see = (step: Step, facts: readonly Fact[]): Violation | null => {
    tracker.see(step);
    if (hasDisruption(facts)) {
      progress.set('since', step.event.us);
      const newCrashes = facts.filter((fact) => fact.fact === 'crashed').length;
      if (newCrashes > 0) progress.set('crashes', getProgress().crashes + newCrashes);
    }
    if (hasElectionActivityOrFault(step, facts)) progress.set('change', step.event.number);
    // Once all nodes agree again, earlier crashes no longer extend the time bound.
    const isSettled =
      facts.some(({ fact }) => fact === 'belief' || fact === 'role') &&
      findFirstDisagreement(step.world) === null;
    if (isSettled) progress.set('crashes', 0);
    const change = progress.get('change') ?? 0;
    const allowedUs = getMaxConvergenceUs(
      tracker.timeouts.longest(),
      getProgress().crashes,
      step.world.candidates.length,
    );
    const isLate = step.event.us - getProgress().since > allowedUs;
    if (!isLate || progress.get('looked') === change) return null;
    progress.set('looked', change);
    const why = describeNonConvergence(step.world);
    return why === '' ? null : createViolation(step, why, run.candidates);
  };
  const judge = (world: WorldView, _faultStats?: unknown, us = world.us): Violation | null => {
    // A deadlock produces no more events, so its duration is measured to the end of the run.
    const why = describeNonConvergence(world, hasDeadlockedNode(world) ? us : world.us);
    const event = world.events - 1;
    return why === '' ? null : { event, us: world.us, why, nodes: run.candidates };
  };
  return { around: tracker, memory: [...tracker.memory, progress], see, judge };
}

/**
 * Checks that nodes agree on a leader in time (B2). The limit is the failure detection time, plus
 * one OK timeout and one COORDINATOR timeout per crash during the election.
 */
export const timelyLeaderAgreementProperty: Property = {
  id: 'B2',
  kind: 'IF',
  liveness: true,
  claim: 'Soon after the last fault, all live nodes agree on a coordinator.',
  assumes: BULLY_ASSUMPTIONS_TEXT,
  source:
    'Coulouris et al., bully algorithm: every reply arrives within T = 2 × delay + processing time',
  start: (run) => {
    const {
      around: tracker,
      memory,
      see,
      judge,
    } = createLeaderConvergenceChecker(run, () => [run.candidates]);
    return createStatefulChecker(memory, {
      see,
      judge,
      assumed: (faultStats) => checkBullyAssumptions(faultStats, tracker),
    });
  },
};

/**
 * True if the network is split cleanly: every link within a partition is up, and every link between
 * partitions is down.
 */
function isCleanPartition(world: WorldView): boolean {
  const groupOf = new Map<NodeId, number>();
  world.groups.forEach((group, i) => group.forEach((id) => groupOf.set(id, i)));
  return world.candidates.every((a) =>
    world.candidates.every((b) => {
      const isInside = groupOf.get(a) === groupOf.get(b);
      return a === b || world.linked(a, b) === isInside;
    }),
  );
}

/**
 * Checks that each side of a partition follows its own highest node (B5). Applies only to a run's
 * first partition, and only if no link crosses it.
 */
export const leaderPerPartitionProperty: Property = {
  id: 'B5',
  kind: 'IF',
  liveness: true,
  claim: 'During a network partition, each side elects its own highest live node.',
  assumes: 'The partition does not change, and there are no faults within any side.',
  source: 'Follows from the rules, because a node cannot distinguish a partition from a crash',
  start: (run) => {
    const partitions = createRewindableMap<'changes' | 'now', number>();
    const getSides = (world: WorldView): readonly (readonly NodeId[])[] => {
      // Check only the first partition. In a later one, nodes may still follow leaders elected
      // during an earlier one.
      if (partitions.get('now') !== 1 || partitions.get('changes') !== 1) return [];
      return world.groups.map((group) => group.filter((id) => run.candidates.includes(id)));
    };
    const { around: tracker, memory, see, judge } = createLeaderConvergenceChecker(run, getSides);
    return createStatefulChecker([...memory, partitions], {
      see: (step, facts) => {
        if (facts.some((fact) => fact.fact === 'links')) {
          const isPartitioned = step.world.groups.length > 1 && isCleanPartition(step.world);
          partitions.set('changes', (partitions.get('changes') ?? 0) + 1);
          partitions.set('now', isPartitioned ? 1 : 0);
        }
        return see(step, facts);
      },
      judge,
      assumed: (faultStats) => {
        const why = findUnmetAssumptionIgnoringPartitions(faultStats, tracker);
        return { held: why === '', why };
      },
      remark: () =>
        partitions.get('changes') === undefined ? 'the network was never partitioned' : '',
    });
  },
};
