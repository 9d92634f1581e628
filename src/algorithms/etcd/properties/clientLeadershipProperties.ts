/**
 * Properties of etcd candidates: when one may become the leader (K9, K5) and must step down (K8),
 * that a leader is eventually elected (K6), and that at most one believes it leads (K7).
 */
import type {
  EtcdClientState,
  EtcdParams,
  LeaseKeepAliveReply,
  RangeReply,
} from '../protocol/types';
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableValue,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../properties/rewindableState';
import { createFailoverProperty } from '../../../properties/election/failoverProperty';
import type { RewindableValue } from '../../../properties/rewindableState';
import type { PropertyAssumptionStatus, FaultStats, Property } from '../../../properties/types';
import {
  findSelfBelievedLeaders,
  getEtcdClientTransition,
  describeDiskLoss,
  explainLateLeaseExpiryNotice,
  getLocalTimeUs,
  getEtcdParams,
  getReplicaIds,
  getEtcdClientState,
} from './stateAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';
import { explainForAnyParams, listParamSets } from '../../../properties/paramHistory';
import { describeLongestPause } from '../../../properties/describeFaults';

/**
 * Returns the client that becomes the leader in this step and the RangeReply that caused it, or
 * null.
 */
function findNewLeader(
  step: Step,
): { readonly node: NodeId; readonly reply: RangeReply | null } | null {
  const transition = getEtcdClientTransition(step);
  if (
    transition === null ||
    transition.after.role !== 'leader' ||
    transition.before.role === 'leader'
  )
    return null;
  const rangeReply = step.message?.type === 'RangeReply' ? step.message : null;
  return { node: transition.node, reply: rangeReply as unknown as RangeReply | null };
}

export const leaderIsFirstInQueueProperty: Property = {
  id: 'K9',
  kind: 'MUST',
  isInternal: true,
  claim: 'A candidate becomes the leader only after etcd reports that no key precedes its own.',
  assumes: '',
  source: 'etcd: client/v3/concurrency/election.go and key.go, waitDeletes',
  start: () =>
    createStatelessChecker((step) => {
      const found = findNewLeader(step);
      if (found === null) return null;
      const { node, reply } = found;
      if (reply === null)
        return createViolation(
          step,
          formatClause`${node} became the leader without checking the queue`,
          [node],
        );
      if (reply.before === 0) return null;
      return createViolation(
        step,
        formatClause`${node} became the leader although key ${reply.before} precedes its own`,
        [node],
      );
    }),
};

export const leaderKeyExistsProperty: Property = {
  id: 'K5',
  kind: 'IF',
  isInternal: true,
  claim: 'A candidate becomes the leader only after etcd confirms that its key still exists.',
  assumes: 'Each candidate checks its own key before becoming the leader (`checkKey`).',
  source: 'etcd: client/v3/concurrency/mutex.go; etcd-io/etcd#11007, #19597',
  start: () => {
    const unchecked = createRewindableValue<NodeId | null>(null);
    return createStatefulChecker([unchecked], {
      see: (step) => {
        const found = findNewLeader(step);
        if (found === null) return null;
        const { node, reply } = found;
        if (!getEtcdParams(step).checkKey) unchecked.now ??= node;
        if (reply?.mine === true) return null;
        return createViolation(
          step,
          formatClause`${node} became the leader although its key had been deleted`,
          [node],
        );
      },
      assumed: () => ({
        held: unchecked.now === null,
        why: unchecked.now === null ? '' : formatClause`${unchecked.now} did not check its own key`,
      }),
    });
  },
};

/** Returns the client that learns in this step that its session has ended, or null. */
function findClientLosingSession(step: Step): NodeTransition<EtcdClientState> | null {
  const transition = getEtcdClientTransition(step);
  if (transition === null || transition.before.lease === null || transition.before.isDone)
    return null;
  const { lease, leaseEnd } = transition.before;
  const reply = step.message as unknown as LeaseKeepAliveReply | null;
  const isNotified =
    step.message?.type === 'LeaseKeepAliveReply' && reply?.ttl === 0 && reply.lease === lease;
  const isLate =
    step.event.timer?.name === 'leaseEnd' &&
    getLocalTimeUs(step, transition.node) > (leaseEnd ?? Infinity);
  return isNotified || isLate ? transition : null;
}

/**
 * Records the first client that keeps running after its session ends because it does not watch
 * `session.Done()`.
 */
function trackIgnoredSessionEnd(): {
  readonly who: RewindableValue<NodeId | null>;
  see(step: Step): void;
  why(): string;
} {
  const who = createRewindableValue<NodeId | null>(null);
  return {
    who,
    see: (step) => {
      const transition = getEtcdClientTransition(step);
      if (transition?.after.isDone === true) who.now ??= transition.node;
    },
    why: () =>
      who.now === null
        ? ''
        : formatClause`the application on ${who.now} did not watch session.Done()`,
  };
}

export const stepsDownOnSessionEndProperty: Property = {
  id: 'K8',
  kind: 'IF',
  isInternal: true,
  claim: 'A leader steps down when its client library detects that the session has ended.',
  assumes: 'Applications watch `session.Done()` (`careful`).',
  source: 'etcd: client/v3/lease.go; client/v3/concurrency/session.go, Done',
  start: () => {
    const lost = trackIgnoredSessionEnd();
    return createStatefulChecker([lost.who], {
      see: (step) => {
        lost.see(step);
        const transition = findClientLosingSession(step);
        if (transition === null || transition.after.role !== 'leader') return null;
        return createViolation(
          step,
          formatClause`${transition.node} is still acting as leader although its session has ended`,
          [transition.node],
        );
      },
      assumed: () => ({ held: lost.why() === '', why: lost.why() }),
    });
  },
};

/**
 * Leases assume accurate clocks and no long pauses. Returns a description of the assumption that
 * this run broke, or '' if it broke none.
 */
function findBrokenClockAssumption(faultStats: FaultStats): string {
  if (faultStats.jumpUsMax > 0) return 'a clock jumped';
  if (faultStats.fastestPpm > faultStats.slowestPpm) return 'clocks drifted';
  if (faultStats.pauseUsMax > 0) return describeLongestPause(faultStats);
  return faultStats.byHand + faultStats.timersForced > 0
    ? 'messages or timers were controlled manually'
    : '';
}

export const etcdSingleLeaderProperty: Property = {
  id: 'K7',
  kind: 'IF',
  claim: 'At most one candidate believes it is the leader at any time.',
  assumes:
    'No node pauses, clocks run at the same rate, no messages are lost or delayed, and applications step down when their session ends.',
  source: 'etcd: client/v3/lease.go; Jepsen on etcd 3.4',
  start: () => {
    const lost = trackIgnoredSessionEnd();
    return createStatefulChecker([lost.who], {
      see: (step) => {
        lost.see(step);
        const transition = getEtcdClientTransition(step);
        if (transition === null || transition.after.role !== 'leader') return null;
        const all = findSelfBelievedLeaders(step.world);
        if (all.length < 2) return null;
        // A client's session may have ended before this checker started.
        lost.who.now ??= all.find((id) => getEtcdClientState(step.world, id).isDone) ?? null;
        return createViolation(
          step,
          formatClause`${all.join(' and ')} both believe they are the leader`,
          all,
        );
      },
      assumed: (faultStats, world): PropertyAssumptionStatus => {
        // A pause that began before this checker started is missing from the fault statistics.
        const pausedReason = world.ids.some((id) => world.node(id).paused)
          ? 'a node is paused'
          : '';
        const why =
          lost.why() ||
          findBrokenClockAssumption(faultStats) ||
          pausedReason ||
          describeDiskLoss(faultStats, world) ||
          explainForAnyParams(listParamSets<EtcdParams>(world), (params) =>
            explainLateLeaseExpiryNotice(params, faultStats),
          );
        return { held: why === '', why };
      },
    });
  },
};

/** Returns the largest connected group of servers that are up and not paused. */
function findLargestServerGroup(world: WorldView): readonly NodeId[] {
  const live = getReplicaIds(world).filter((id) => world.node(id).up && !world.node(id).paused);
  let largest: readonly NodeId[] = [];
  for (const group of world.groups) {
    const found = live.filter((id) => group.includes(id));
    if (found.length > largest.length) largest = found;
  }
  return largest;
}

function areConnected(world: WorldView, a: NodeId, b: NodeId): boolean {
  return a === b || (world.linked(a, b) && world.linked(b, a));
}

/** Explains why no leader can be expected, or returns an empty string if one can. */
function findAvailabilityProblem(world: WorldView): string {
  const all = getReplicaIds(world);
  const live = findLargestServerGroup(world);
  if (live.length * 2 <= all.length) return 'no majority of the servers is running and connected';
  const others = all.filter((id) => world.node(id).up && !world.node(id).paused);
  if (!others.every((a) => others.every((b) => areConnected(world, a, b)))) {
    return 'some servers cannot reach each other';
  }
  const canReachAllServers = (id: NodeId): boolean =>
    world.node(id).up && !world.node(id).paused && all.every((one) => areConnected(world, id, one));
  const reachable = world.candidates.filter(canReachAllServers);
  if (reachable.length === 0) return 'no running candidate can reach all of the servers';
  const isLost = reachable.every((id) => getEtcdClientState(world, id).isDone);
  return isLost
    ? 'every available candidate has lost its session and is not watching session.Done()'
    : '';
}

/** Describes the timing assumption that failed, or returns an empty string if all held. */
function findBrokenTimingAssumption(params: EtcdParams, faultStats: FaultStats): string {
  const { electionTimeoutUsMin, electionTimeoutUsMax, heartbeatUs, tickUs, keepAliveUs } = params;
  const roundTripUs = 2 * (faultStats.delayUsMax + faultStats.writeUsMax);
  const minTimeoutUs = electionTimeoutUsMin - (tickUs ?? 0);
  if (roundTripUs * 5 > minTimeoutUs)
    return 'messages or disk writes are too slow for the election timeout';
  if (Math.max(heartbeatUs, tickUs ?? 0) * 12 + roundTripUs * 12 > minTimeoutUs * 10) {
    return 'the heartbeat interval is too long for the election timeout';
  }
  if (electionTimeoutUsMax - electionTimeoutUsMin < 3 * Math.max(tickUs ?? 0, roundTripUs)) {
    return 'the election timeout range is too narrow to prevent repeated split votes';
  }
  if (3 * roundTripUs > params.answerUs)
    return 'the candidates’ request timeout is shorter than three of the slowest round trips';
  const ttlUs = Math.max(params.ttlUs, params.ttlLeastUs);
  if (Math.min(keepAliveUs, ttlUs / 3) + 2 * roundTripUs > ttlUs / 2) {
    return 'keep-alives take too long for the lease TTL';
  }
  const hasClockDrift = faultStats.fastestPpm * 10 > faultStats.slowestPpm * 11;
  return hasClockDrift ? 'clock rates differed by more than 10%' : '';
}

/**
 * The Raft servers must elect a leader within this many election timeouts. The limit allows for
 * split votes.
 */
const TIMEOUTS_TO_ELECT = 50;

export const etcdEventualLeaderProperty: Property = createFailoverProperty<EtcdParams>({
  id: 'K6',
  claim:
    'After a fault, a new leader is elected once etcd is available and the old leases have expired.',
  assumes:
    'A majority of the servers are up and reachable, no messages are lost or held back, and message delays are short.',
  source: 'etcd: client/v3/concurrency/election.go; server/lease/lessor.go',
  findAvailabilityProblem,
  findTimingProblem: findBrokenTimingAssumption,
  getTimeLimitUs: ({ ttlUs, ttlLeastUs, checkUs, electionTimeoutUsMax }) => {
    // The failover deadline allows for two leases to expire: that of a failed client, and one whose
    // replies were lost.
    const leasesUs = 3 * (Math.max(ttlUs, ttlLeastUs) + checkUs);
    return leasesUs + TIMEOUTS_TO_ELECT * electionTimeoutUsMax;
  },
  formatViolation: (ms) =>
    formatClause`there was no leader for ${ms} ms although the service was available`,
});
