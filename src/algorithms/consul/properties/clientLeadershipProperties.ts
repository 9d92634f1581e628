/**
 * Properties of Consul candidates: they lead only with a valid session (K5), a leader is eventually
 * elected (K6), and at most one believes it is the leader (K7).
 */
import type { ConsulParams } from '../protocol/types';
import type { NodeId, Micros, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import { createFailoverProperty } from '../../../properties/election/failoverProperty';
import type { PropertyAssumptionStatus, FaultStats, Property } from '../../../properties/types';
import {
  findSelfBelievedLeaders,
  getConsulClientTransition,
  describeDiskLoss,
  isStartOrRestart,
  getLocalTimeUs,
  getConsulParams,
  getSentMessages,
  getServerIds,
} from './stateAccessors';
import { explainForAnyParams, listParamSets } from '../../../properties/paramHistory';
import { describeLongestPause } from '../../../properties/describeFaults';

export const leaderHasValidSessionProperty: Property = {
  id: 'K5',
  kind: 'MUST',
  isInternal: true,
  claim:
    'With “careful” on, a candidate acts as leader only while it knows that its session is valid.',
  assumes: '',
  source: 'consul docs, sessions: the TTL is a lower bound; api/lock.go does not enforce it',
  start: () => {
    /** Send time of each request, keyed by client and request number. */
    const sent = createRewindableMap<string, Micros>();
    /** Send time of each client's latest successful session request. */
    const granted = createRewindableMap<NodeId, Micros>();
    return createStatefulChecker([sent, granted], {
      see: (step) => {
        const transition = getConsulClientTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        const now = getLocalTimeUs(step, node);
        if (isStartOrRestart(step)) granted.delete(node);
        const { event, message } = step;
        const isReply = event.kind === 'deliver' && message?.['done'] === true;
        if (isReply && isAwaitedSessionReply(before, message)) {
          const us = sent.get(`${node} ${String(message['number'])}`);
          if (us !== undefined) granted.set(node, Math.max(us, granted.get(node) ?? us));
        }
        for (const type of ['SessionCreate', 'SessionRenew'] as const) {
          for (const one of getSentMessages(step, type))
            sent.set(`${node} ${one.message.number}`, now);
        }
        if (after.role !== 'leader' || !getConsulParams(step).careful) return null;
        const last = granted.get(node);
        if (last === undefined)
          return createViolation(
            step,
            formatClause`${node} is acting as leader without a session`,
            [node],
          );
        if (now - last < getConsulParams(step).ttlUs) return null;
        const why = formatClause`${node} is still acting as leader ${(now - last) / 1000} ms after sending its last successful session request`;
        return createViolation(step, why, [node]);
      },
    });
  },
};

/** True if the message answers the pending SessionCreate or SessionRenew request. */
function isAwaitedSessionReply(
  { awaited, renewal }: NonNullable<ReturnType<typeof getConsulClientTransition>>['before'],
  message: { readonly type?: unknown; readonly [field: string]: unknown },
): boolean {
  if (message.type === 'SessionCreateReply') return awaited?.number === message['number'];
  return message.type === 'SessionRenewReply' && renewal?.number === message['number'];
}

/** Explains why split brain is possible in this run, or returns an empty string if it is not. */
function findSplitBrainCause(
  faultStats: FaultStats,
  params: ConsulParams,
  world: WorldView,
): string {
  if (faultStats.byHand > 0) return 'messages or timers were controlled manually';
  const heldUs = (params.ttlUs * 1_000_000) / faultStats.slowestPpm;
  const keptUs = (2 * params.ttlUs * 1_000_000) / faultStats.fastestPpm;
  if (heldUs >= keptUs) return 'clock rates differed by a factor of two or more';
  if (heldUs + faultStats.pauseUsMax >= keptUs) return describeLongestPause(faultStats);
  return (
    describeDiskLoss(faultStats, world) ||
    findStaleServerCause(params, faultStats) ||
    findLateNotificationCause(params, faultStats)
  );
}

/**
 * Explains why a leader that ignores failed session renewals (`careful` is off) may learn too late
 * that it lost the lock. Returns '' if that cannot happen.
 */
function findLateNotificationCause(
  { careful, lockDelayUs, replicas }: ConsulParams,
  faultStats: FaultStats,
): string {
  if (careful) return '';
  const { lost, blocked, cut, crashes, pauseUsMax, delayUsMax, writeUsMax } = faultStats;
  if (lost + blocked + cut + crashes + pauseUsMax > 0) {
    return '“careful” is off, and a fault may have kept the leader from learning that it lost the lock';
  }
  // A successor needs at least the lock-delay, two messages and a write to acquire the lock.
  const isNotifiedInTime = delayUsMax + (replicas > 1 ? writeUsMax : 0) < lockDelayUs;
  return isNotifiedInTime
    ? ''
    : 'the lock-delay was too short for the old leader to be notified in time';
}

/** Explains why a replaced Raft leader may still be serving clients, or returns an empty string. */
function findStaleServerCause(params: ConsulParams, faultStats: FaultStats): string {
  if (params.replicas === 1) return '';
  if (faultStats.lost + faultStats.blocked + faultStats.cut > 0) return 'messages were lost';
  const isSlow = (us: Micros): boolean => us * 10 > params.electionTimeoutUsMin;
  const slow = isSlow(faultStats.delayUsMax) || isSlow(faultStats.writeUsMax);
  return slow ? 'messages or disk writes were too slow for the Raft election timeout' : '';
}

export const consulSingleLeaderProperty: Property = {
  id: 'K7',
  kind: 'IF',
  claim: 'At most one candidate believes it is the leader at any time.',
  assumes:
    '“careful” is on, so a leader steps down when it cannot renew its session. Clocks run at similar rates, no node pauses for long, and no server is partitioned.',
  source: 'consul docs, sessions: the TTL is a lower bound, and the server waits twice as long',
  start: (run) =>
    createStatefulChecker([], {
      see: (step) => {
        const transition = getConsulClientTransition(step);
        if (transition === null || transition.after.role !== 'leader') return null;
        const all = findSelfBelievedLeaders(step.world, run.candidates);
        if (all.length < 2) return null;
        return createViolation(
          step,
          formatClause`${all.join(' and ')} both believe they are the leader`,
          all,
        );
      },
      assumed: (faultStats, world): PropertyAssumptionStatus => {
        const why = explainForAnyParams(listParamSets<ConsulParams>(world), (params) =>
          findSplitBrainCause(faultStats, params, world),
        );
        return { held: why === '', why };
      },
    }),
};

const isRunning = (world: WorldView, id: NodeId): boolean =>
  world.node(id).up && !world.node(id).paused;

function areConnected(world: WorldView, a: NodeId, b: NodeId): boolean {
  return a === b || (world.linked(a, b) && world.linked(b, a));
}

/** Explains why no leader can be expected, or returns an empty string if one can. */
function findAvailabilityProblem(world: WorldView): string {
  const all = getServerIds(world);
  const live = all.filter((id) => isRunning(world, id));
  if (live.length * 2 <= all.length) return 'fewer than a majority of the servers are running';
  if (!live.every((a) => live.every((b) => areConnected(world, a, b)))) {
    return 'some servers cannot reach each other';
  }
  const canReachAllServers = (id: NodeId): boolean =>
    isRunning(world, id) && all.every((one) => areConnected(world, id, one));
  return world.candidates.some(canReachAllServers)
    ? ''
    : 'no running candidate can reach all of the servers';
}

/** Describes the timing assumption that failed, or returns an empty string if all held. */
function findBrokenTimingAssumption(params: ConsulParams, faultStats: FaultStats): string {
  const { electionTimeoutUsMin, electionTimeoutUsMax, heartbeatUs, ttlUs, answerUs } = params;
  const roundTripUs = 2 * (faultStats.delayUsMax + faultStats.writeUsMax);
  if (roundTripUs * 5 > electionTimeoutUsMin) {
    return 'messages or disk writes are too slow for the election timeout';
  }
  if ((heartbeatUs + roundTripUs) * 12 > electionTimeoutUsMin * 10) {
    return 'the heartbeat interval is too long for the election timeout';
  }
  if (params.checkQuorum && (heartbeatUs + roundTripUs) * 12 > (params.quorumUs ?? Infinity) * 10) {
    return 'the heartbeat interval is too long for the quorum check';
  }
  if (electionTimeoutUsMax - electionTimeoutUsMin < 3 * roundTripUs) {
    return 'the election timeout range is too narrow to prevent repeated split votes';
  }
  if (3 * roundTripUs > answerUs)
    return 'the candidates’ request timeout is shorter than three of the slowest round trips';
  if (ttlUs / 2 + 2 * answerUs > ttlUs) return 'renewals take too long for the session TTL';
  const hasClockDrift = faultStats.fastestPpm * 10 > faultStats.slowestPpm * 11;
  return hasClockDrift ? 'clock rates differed by more than 10%' : '';
}

/**
 * The Raft servers must elect a leader within this many election timeouts. The limit allows for
 * split votes.
 */
const TIMEOUTS_TO_ELECT = 50;

export const consulEventualLeaderProperty: Property = createFailoverProperty<ConsulParams>({
  id: 'K6',
  claim:
    'After a fault, a new leader is elected once the old sessions have expired and the lock-delay has passed.',
  assumes:
    'A majority of the servers are up and reachable, no messages are lost or held back, and message delays are short.',
  source: 'consul docs: sessions, application leader election',
  findAvailabilityProblem,
  findTimingProblem: findBrokenTimingAssumption,
  getTimeLimitUs: ({ ttlUs, lockDelayUs, retryUs, electionTimeoutUsMax }) => {
    // The failover deadline allows for two sessions to expire: that of a failed client, and one
    // whose replies were lost.
    const failoverUs = 3 * (2 * ttlUs + lockDelayUs + retryUs);
    return failoverUs + TIMEOUTS_TO_ELECT * electionTimeoutUsMax;
  },
  formatViolation: (ms) =>
    formatClause`there was no leader for ${ms} ms although the service was available`,
});
