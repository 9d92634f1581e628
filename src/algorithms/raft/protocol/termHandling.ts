/**
 * Term handling: adopting a higher term and reverting to follower (Raft §5.1; Figure 2, "Rules for
 * Servers").
 */
import type { NodeId } from '../../../engine/protocol';
import { countPendingRequests } from './log';
import { getFollowerDisplayRole } from './clusterConfiguration';
import {
  EMPTY_APPEND_RECORDS,
  EMPTY_PEER_FLAG_MAP,
  EMPTY_PEER_NUMBER_MAP,
  EMPTY_PENDING_READS,
  EMPTY_HEARTBEAT_ROUNDS,
  EMPTY_VOTE_MAP,
} from './state';
import { pickRandomElectionTimeout } from './timers';
import type { RaftHandlerContext, RaftParams, RaftState } from './types';

/** Arms the election timer with a new random timeout (Raft §5.2). */
export function resetElectionTimer(s: RaftState, ctx: RaftHandlerContext): void {
  s.electionTimeoutUs = pickRandomElectionTimeout(s, ctx);
  s.waitingSinceUs = ctx.now;
  ctx.setTimer('election', s.electionTimeoutUs);
}

/** Records `leader` as the leader of the current term. Null means that no leader is known. */
export function setKnownLeader(s: RaftState, leader: NodeId | null, ctx: RaftHandlerContext): void {
  s.leaderHint = leader;
  ctx.believes(leader, leader === null ? null : s.stable.currentTerm);
}

/** Reverts a candidate or the leader of `term` to follower. Does nothing for a follower. */
export function becomeFollower(
  s: RaftState,
  term: number,
  why: string,
  ctx: RaftHandlerContext,
): void {
  if (s.role === 'follower') return;
  const wasLeader = s.role === 'leader';
  s.role = 'follower';
  s.votes = EMPTY_VOTE_MAP;
  ctx.becomes(getFollowerDisplayRole(s.members, ctx.self), why);
  if (!wasLeader) return; // A candidate's election timer is already running.
  const pendingCount = countPendingRequests(s, term);
  if (ctx.when('CR4', pendingCount > 0, { unanswered: pendingCount, none: 0 })) {
    ctx.note(
      `leadership lost: outcome unknown for ${pendingCount} pending ${pendingCount === 1 ? 'request' : 'requests'}`,
    );
  }
  clearLeaderState(s, ctx);
  resetElectionTimer(s, ctx);
}

/** Reverts a candidate or pre-candidate that can no longer win to follower, in the same term. */
export function abandonLostElection(s: RaftState, ctx: RaftHandlerContext): void {
  becomeFollower(s, s.stable.currentTerm, 'refused', ctx);
  if (ctx.params.electionTimerReset === 'etcd') resetElectionTimer(s, ctx);
}

/** Resets the state that only a leader keeps, and cancels the leader's timers. */
function clearLeaderState(s: RaftState, ctx: RaftHandlerContext): void {
  s.nextIndex = EMPTY_PEER_NUMBER_MAP;
  s.matchIndex = EMPTY_PEER_NUMBER_MAP;
  s.overdue = EMPTY_PEER_FLAG_MAP;
  s.removedAt = EMPTY_PEER_NUMBER_MAP;
  s.recentAppends = EMPTY_APPEND_RECORDS;
  s.active = EMPTY_PEER_FLAG_MAP;
  s.round = 0;
  s.answeredRound = EMPTY_PEER_NUMBER_MAP;
  s.openRounds = EMPTY_HEARTBEAT_ROUNDS;
  s.leaseUntilUs = 0;
  s.reading = EMPTY_PENDING_READS;
  s.handedOver = false;
  ctx.cancelTimer('heartbeat');
  if (ctx.params.checkQuorum) ctx.cancelTimer('quorum');
  if (ctx.params.leaderLease) ctx.cancelTimer('lease');
  if (s.transferee !== null) ctx.cancelTimer('transfer');
  s.transferee = null;
  s.wanted = null;
}

/**
 * Adopts the message's term if it is higher. Call this before handling the message. Pass the sender
 * as `leader` if only leaders send this message type, and null otherwise. Returns true if the state
 * must be persisted before replying.
 */
export function adoptHigherTerm(
  s: RaftState,
  term: number,
  leader: NodeId | null,
  ctx: RaftHandlerContext,
): boolean {
  const { currentTerm } = s.stable;
  if (!ctx.when('T1', term > currentTerm, { asked: term, currentTerm })) return false;
  // A leader's message resets the timer in its own handler, and so does a leader that steps down.
  const resetsTimer = leader === null && doesHigherTermResetTimer(s, ctx.params);
  s.stable.currentTerm = term;
  s.stable.votedFor = null;
  becomeFollower(s, currentTerm, 'newerTerm', ctx);
  if (leader !== null || s.leaderHint !== null) setKnownLeader(s, leader, ctx);
  if (resetsTimer) resetElectionTimer(s, ctx);
  return true;
}

/** True if a higher term resets the running election timer of this server, whatever the message. */
export function doesHigherTermResetTimer(
  { role }: RaftState,
  { electionTimerReset }: RaftParams,
): boolean {
  if (role === 'leader' || electionTimerReset === 'paper') return false;
  return electionTimerReset === 'etcd' || role !== 'follower';
}
