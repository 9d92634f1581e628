/**
 * Term handling: adopting a higher term and reverting to follower (Raft §5.1; Figure 2, "Rules for
 * Servers").
 */
import type { NodeId } from '../../../engine/protocol';
import { countPendingRequests } from './log';
import { getFollowerRole } from './membership';
import { NO_APPENDS, NO_FLAGS, NO_PEERS, NO_READS, NO_ROUNDS, NO_VOTES } from './state';
import { pickRandomElectionTimeout } from './timing';
import type { RaftContext, RaftState } from './types';

/** Arms the election timer with a new random timeout (Raft §5.2). */
export function resetElectionTimer(s: RaftState, ctx: RaftContext): void {
  s.electionTimeoutUs = pickRandomElectionTimeout(s, ctx);
  s.waitingSinceUs = ctx.now;
  ctx.setTimer('election', s.electionTimeoutUs);
}

/** Records `leader` as the leader of the current term. Null means that no leader is known. */
export function setKnownLeader(s: RaftState, leader: NodeId | null, ctx: RaftContext): void {
  s.leaderHint = leader;
  ctx.believes(leader, leader === null ? null : s.stable.currentTerm);
}

/** Reverts a candidate or the leader of `term` to follower. Does nothing for a follower. */
export function becomeFollower(s: RaftState, term: number, why: string, ctx: RaftContext): void {
  if (s.role === 'follower') return;
  const wasLeader = s.role === 'leader';
  s.role = 'follower';
  s.votes = NO_VOTES;
  ctx.becomes(getFollowerRole(s.members, ctx.self), why);
  if (!wasLeader) return; // A candidate's election timer is already running and is not reset.
  const pendingCount = countPendingRequests(s, term);
  if (ctx.when('CR4', pendingCount > 0, { unanswered: pendingCount, none: 0 })) {
    ctx.note(
      `leadership lost: outcome unknown for ${pendingCount} pending ${pendingCount === 1 ? 'request' : 'requests'}`,
    );
  }
  clearLeaderState(s, ctx);
  resetElectionTimer(s, ctx);
}

/** Resets the state that only a leader keeps, and cancels the leader's timers. */
function clearLeaderState(s: RaftState, ctx: RaftContext): void {
  s.nextIndex = NO_PEERS;
  s.matchIndex = NO_PEERS;
  s.overdue = NO_FLAGS;
  s.removedAt = NO_PEERS;
  s.recentAppends = NO_APPENDS;
  s.active = NO_FLAGS;
  s.round = 0;
  s.answeredRound = NO_PEERS;
  s.openRounds = NO_ROUNDS;
  s.leaseUntilUs = 0;
  s.reading = NO_READS;
  s.handedOver = false;
  ctx.cancelTimer('heartbeat');
  if (ctx.params.checkQuorum) ctx.cancelTimer('quorum');
  if (ctx.params.leaderLease) ctx.cancelTimer('lease');
  if (s.transferee !== null) ctx.cancelTimer('transfer');
  s.transferee = null;
  s.wanted = null;
}

/**
 * Adopts a higher term before any other processing of a message. `leader` is the sender if only a
 * leader sends that message, otherwise null. Returns true if `stable` changed and must be persisted
 * before replying.
 */
export function updateTerm(
  s: RaftState,
  term: number,
  leader: NodeId | null,
  ctx: RaftContext,
): boolean {
  const { currentTerm } = s.stable;
  if (!ctx.when('T1', term > currentTerm, { asked: term, currentTerm })) return false;
  adoptTerm(s, term, leader, ctx);
  return true;
}

function adoptTerm(s: RaftState, term: number, leader: NodeId | null, ctx: RaftContext): void {
  const { currentTerm } = s.stable;
  s.stable.currentTerm = term;
  s.stable.votedFor = null;
  becomeFollower(s, currentTerm, 'newerTerm', ctx);
  if (leader !== null || s.leaderHint !== null) setKnownLeader(s, leader, ctx);
}
