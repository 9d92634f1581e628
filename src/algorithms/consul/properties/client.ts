/**
 * Properties of Consul candidates: they lead only with a valid session (K5), a leader is eventually
 * elected (K6), and at most one believes it is the leader (K7).
 */
import type { AnyMessage, Micros, NodeId, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { defineProperty } from '../../../properties/defineProperty';
import { describeDeletion, describeLongestPause } from '../../../properties/describeFaults';
import { explainForAnyParams, listParamSets } from '../../../properties/paramHistory';
import {
  checkSingleLeader,
  createEventualLeaderProperty,
  describeDiskLoss,
  findConnectivityProblem,
  findStaleServerCause,
  listRunningServers,
  listServers,
} from '../../../properties/raftStoreChecks';
import { createRewindableMap } from '../../../properties/rewindableState';
import { findSentMessages, isStartOrRestart } from '../../../properties/stepAccessors';
import type { FaultStats } from '../../../properties/types';
import type { ClientState, Params } from '../protocol/types';
import { getClientTransition } from './stateAccessors';

/** True if the message answers the pending SessionCreate or SessionRenew request. */
function isAwaitedSessionReply({ awaited, renewal }: ClientState, message: AnyMessage): boolean {
  if (message.type === 'SessionCreateReply') return awaited?.number === message['number'];
  return message.type === 'SessionRenewReply' && renewal?.number === message['number'];
}

export const leaderHasSession = defineProperty({
  id: 'K5',
  isInternal: true,
  claim:
    'With “careful” on, a candidate acts as leader only while it knows that its session is valid.',
  source: 'consul docs, sessions: the TTL is a lower bound; api/lock.go does not enforce it',
  memory: () => ({
    /** Send time of each request, keyed by client and request number. */
    sent: createRewindableMap<string, Micros>(),
    /** Send time of each client's latest successful session request. */
    granted: createRewindableMap<NodeId, Micros>(),
  }),
  holds(step, { sent, granted }) {
    const transition = getClientTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const now = step.world.node(node).clock.localUs;
    if (isStartOrRestart(step)) granted.delete(node);
    const { event, message } = step;
    const isReply = event.kind === 'deliver' && message?.['done'] === true;
    if (isReply && isAwaitedSessionReply(before, message)) {
      const us = sent.get(`${node} ${String(message['number'])}`);
      if (us !== undefined) granted.set(node, Math.max(us, granted.get(node) ?? us));
    }
    for (const type of ['SessionCreate', 'SessionRenew']) {
      for (const one of findSentMessages<{ readonly number: number }>(step, type))
        sent.set(`${node} ${one.message.number}`, now);
    }
    const { careful, ttlUs } = step.params as Params;
    if (after.role !== 'leader' || !careful) return true;
    const last = granted.get(node);
    if (last === undefined) return `${formatNode(node)} is acting as leader without a session`;
    if (now - last < ttlUs) return true;
    return `${formatNode(node)} is still acting as leader ${formatRoundedTime((now - last) / 1000)} after sending its last successful session request`;
  },
});

/** Explains why split brain is possible in this run, or returns an empty string if it is not. */
function findSplitBrainCause(faultStats: FaultStats, params: Params, world: WorldView): string {
  if (faultStats.byHand > 0) return 'messages or timers were controlled manually';
  const heldUs = (params.ttlUs * 1_000_000) / faultStats.slowestPpm;
  const keptUs = (2 * params.ttlUs * 1_000_000) / faultStats.fastestPpm;
  if (heldUs >= keptUs) return 'clock rates differed by a factor of two or more';
  if (heldUs + faultStats.pauseUsMax >= keptUs) return describeLongestPause(faultStats);
  return (
    describeDiskLoss(faultStats, world) ||
    (params.replicas === 1 ? '' : findStaleServerCause(params, faultStats)) ||
    findLateNotificationCause(params, faultStats)
  );
}

/**
 * Explains why a leader that ignores failed session renewals (`careful` is off) may learn too late
 * that it lost the lock. Returns '' if that cannot happen.
 */
function findLateNotificationCause(
  { careful, lockDelayUs, replicas }: Params,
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

export const singleLeader = defineProperty({
  id: 'K7',
  kind: 'IF',
  claim: 'At most one candidate believes it is the leader at any time.',
  assumes:
    '“careful” is on, so a leader steps down when it cannot renew its session. Clocks run at similar rates, no node pauses for long, no server is partitioned, and no operator deletes the key.',
  source: 'consul docs, sessions: the TTL is a lower bound, and the server waits twice as long',
  // The run may be evaluated again for only some of the candidates.
  memory: ({ candidates }) => ({ candidates }),
  holds: (step, { candidates }) => checkSingleLeader(step, candidates),
  findUnmetAssumption: (_memory, faultStats, world) =>
    describeDeletion(faultStats, 'the leader’s key') ||
    explainForAnyParams(listParamSets<Params>(world), (params) =>
      findSplitBrainCause(faultStats, params, world),
    ),
});

export const eventualLeader = createEventualLeaderProperty<Params>({
  id: 'K6',
  claim:
    'After a fault, a new leader is elected once the old sessions have expired and the lock-delay has passed.',
  source: 'consul docs: sessions, application leader election',
  findAvailabilityProblem: (world) =>
    listRunningServers(world).length * 2 <= listServers(world).length
      ? 'fewer than a majority of the servers are running'
      : findConnectivityProblem(world),
  findRenewalProblem: ({ ttlUs, answerUs }) =>
    ttlUs / 2 + 2 * answerUs > ttlUs ? 'renewals take too long for the session TTL' : '',
  getExpiryUs: ({ ttlUs, lockDelayUs, retryUs }) => 2 * ttlUs + lockDelayUs + retryUs,
});
