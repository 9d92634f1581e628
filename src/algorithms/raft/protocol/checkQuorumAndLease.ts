/**
 * Two ways for a leader to detect that it has lost its majority and step down: CheckQuorum
 * (etcd-io/raft) and the leader lease (Raft thesis 6.4.1, as in hashicorp/raft). With either one, a
 * server that hears from a leader ignores vote requests (thesis 4.2.3).
 */
import type { Micros, NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { countMatchingVoters, getHighestValueReachedByMajority } from './clusterConfiguration';
import { EMPTY_PEER_FLAG_MAP } from './state';
import { becomeFollower, setKnownLeader } from './termHandling';
import {
  hasRecentLeaderContact,
  usesLeaderLease,
  getLeaseDurationUs,
  setRaftTimer,
} from './timers';
import type { RaftHandlerContext, RaftMessageContext, RaftParams, RaftState } from './types';

/**
 * True if heartbeat rounds are numbered, so that a leader knows which round a majority has
 * acknowledged.
 */
export function usesHeartbeatRounds({ leaderLease, reads }: RaftParams): boolean {
  return leaderLease || reads === 'lease' || reads === 'readIndex';
}

/**
 * Initializes a new leader's quorum tracking. The leader starts with no acknowledged heartbeats and
 * no lease.
 */
export function startQuorumTracking(s: RaftState, ctx: RaftHandlerContext): void {
  const { checkQuorum } = ctx.params;
  s.round = 0;
  s.leaseUntilUs = 0;
  s.handedOver = false;
  if (checkQuorum) setRaftTimer(s, 'quorum', getQuorumIntervalUs(ctx.params), ctx);
  if (usesLeaderLease(ctx.params)) ctx.setTimer('lease', getLeaseDurationUs(ctx.params));
}

/** Steps down without changing the term. The server does not know of another leader. */
export function stepDown(s: RaftState, why: string, ctx: RaftHandlerContext): void {
  becomeFollower(s, s.stable.currentTerm, why, ctx);
  setKnownLeader(s, null, ctx);
}

function getQuorumIntervalUs({ quorumUs: us, electionTimeoutUsMin }: RaftParams): Micros {
  return us ?? electionTimeoutUsMin;
}

/** Periodically checks that a majority has replied since the last check. */
export function onCheckQuorumTimer(s: RaftState, ctx: RaftHandlerContext): void {
  if (s.role !== 'leader') return; // Only a leader checks its quorum, but the user can fire this timer on any server.
  const { have: active, needed } = countMatchingVoters(
    s.members,
    (voter) => voter === ctx.self || getOwnProperty(s.active, voter) === true,
  );
  if (!ctx.when('CQ1', active >= needed, { active, needed })) {
    ctx.rule('CQ2');
    stepDown(s, 'noQuorum', ctx);
    return;
  }
  s.active = EMPTY_PEER_FLAG_MAP;
  setRaftTimer(s, 'quorum', getQuorumIntervalUs(ctx.params), ctx);
}

/**
 * True if this server ignores a vote request for `term` because it has a leader. A request that is
 * part of a leadership transfer is never ignored.
 */
export function shouldIgnoreVoteRequest(
  s: RaftState,
  term: number,
  transfer: boolean,
  ctx: RaftMessageContext,
): boolean {
  const { checkQuorum, leaderLease } = ctx.params;
  if (!(checkQuorum || leaderLease) || transfer || term <= s.stable.currentTerm) return false;
  const { role, leaderHint: leader } = s;
  return ctx.when('CQ3', hasRecentLeaderContact(s, ctx.now, ctx.params), { role, leader });
}

/** A reply shows that the follower still accepts this server as the leader of its term. */
export function recordFollowerReply(
  s: RaftState,
  from: NodeId,
  round: number,
  ctx: RaftHandlerContext,
): void {
  if (ctx.params.checkQuorum && getOwnProperty(s.active, from) !== true)
    s.active = { ...s.active, [from]: true };
  if (round === 0 || round <= (getOwnProperty(s.answeredRound, from) ?? 0)) return;
  s.answeredRound = { ...s.answeredRound, [from]: round };
  renewLease(s, ctx);
}

/**
 * Returns the number of the latest heartbeat round that a majority, including this server, has
 * acknowledged. Returns 0 if there is none.
 */
export function getConfirmedHeartbeatRound(s: RaftState, self: NodeId): number {
  return getHighestValueReachedByMajority(s.members, (voter) =>
    voter === self ? s.round : (getOwnProperty(s.answeredRound, voter) ?? 0),
  );
}

/**
 * Renews the leader's lease. The lease starts when the latest heartbeat acknowledged by a majority
 * was sent.
 */
export function renewLease(s: RaftState, ctx: RaftHandlerContext): void {
  if (!usesLeaderLease(ctx.params)) return;
  const confirmed = getConfirmedHeartbeatRound(s, ctx.self);
  const last = s.openRounds.findLast(({ round }) => round <= confirmed);
  if (!ctx.when('LL1', last !== undefined, { confirmed }) || last === undefined) return;
  s.openRounds = s.openRounds.filter(({ round }) => round > confirmed);
  s.leaseLengthUs = getLeaseDurationUs(ctx.params);
  s.leaseUntilUs = last.sentUs + s.leaseLengthUs;
  ctx.setTimer('lease', Math.max(0, s.leaseUntilUs - ctx.now));
}

/** The lease expired before a majority renewed it. */
export function onLeaderLeaseExpired(s: RaftState, ctx: RaftHandlerContext): void {
  if (s.role !== 'leader') return; // Only a leader has a lease, but the user can fire this timer on any server.
  ctx.rule('LL2');
  stepDown(s, 'leaseOver', ctx);
}
