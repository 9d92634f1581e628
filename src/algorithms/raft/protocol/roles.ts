/**
 * Changes of term and role (Raft §5.1; Figure 2, "Rules for Servers"). `why` names the reason that
 * the UI shows. `becomeLeader` is in leader.ts. Where etcd-io/raft has `becomeFollower`, we have
 * `adoptHigherTerm`, `stepDown` and `abandonElection`, which share `revertToFollower`.
 */
import type { NodeId } from '../../../engine/protocol';
import { withProperty } from '../../../lib/collections/withProperty';
import { getFollowerRole } from './configuration';
import { getEntry, getTermAt } from './log';
import { EMPTY_LIST, EMPTY_MAP } from './state';
import { resetElectionTimer } from './timers';
import type { Ctx, RaftParams, RaftState } from './types';

/**
 * Adopts the message's term if it is higher. Call this before handling the message. Pass the sender
 * as `leader` if only leaders send this message type, and null otherwise. Returns true if the state
 * must be persisted before replying.
 */
export function adoptHigherTerm(
  s: RaftState,
  term: number,
  leader: NodeId | null,
  ctx: Ctx,
): boolean {
  const { currentTerm } = s.stable;
  if (!ctx.when('T1', term > currentTerm, { asked: term, currentTerm })) return false;
  // A leader's message resets the timer in its own handler, and so does a leader that steps down.
  const resetsTimer = leader === null && doesHigherTermResetTimer(s, ctx.params);
  s.stable.currentTerm = term;
  s.stable.votedFor = null;
  revertToFollower(s, currentTerm, 'newerTerm', ctx);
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

/** Records `leader` as the leader of the current term. Null means that no leader is known. */
export function setKnownLeader(s: RaftState, leader: NodeId | null, ctx: Ctx): void {
  s.leaderHint = leader;
  ctx.believes(leader, leader === null ? null : s.stable.currentTerm);
}

export function becomePreCandidate(s: RaftState, ctx: Ctx): void {
  s.role = 'precandidate';
  s.votes = withProperty<boolean>(EMPTY_MAP, ctx.self, true);
  ctx.becomes('precandidate', 'timeout');
  if (s.leaderHint !== null) setKnownLeader(s, null, ctx);
  resetElectionTimer(s, ctx);
}

export function becomeCandidate(s: RaftState, why: string, ctx: Ctx): void {
  s.stable.currentTerm += 1;
  s.stable.votedFor = ctx.self;
  s.role = 'candidate';
  s.votes = withProperty<boolean>(EMPTY_MAP, ctx.self, true);
  ctx.becomes('candidate', why);
  ctx.attempt(s.stable.currentTerm);
  if (s.leaderHint !== null) setKnownLeader(s, null, ctx);
  resetElectionTimer(s, ctx);
}

/** Reverts a candidate or a leader to follower. `previousTerm` is the term in which it had that role. */
export function revertToFollower(s: RaftState, previousTerm: number, why: string, ctx: Ctx): void {
  if (s.role === 'follower') return;
  const wasLeader = s.role === 'leader';
  s.role = 'follower';
  s.votes = EMPTY_MAP;
  ctx.becomes(getFollowerRole(s.members, ctx.self), why);
  if (!wasLeader) return; // A candidate's election timer is already running.
  const unanswered = countPendingRequests(s, previousTerm);
  if (ctx.when('CR4', unanswered > 0, { unanswered, none: 0 })) {
    const noun = unanswered === 1 ? 'request' : 'requests';
    ctx.note(`leadership lost: outcome unknown for ${unanswered} pending ${noun}`);
  }
  clearLeaderState(s, ctx);
  resetElectionTimer(s, ctx);
}

/** Reverts a candidate or pre-candidate that can no longer win to follower, in the same term. */
export function abandonElection(s: RaftState, ctx: Ctx): void {
  revertToFollower(s, s.stable.currentTerm, 'refused', ctx);
  if (ctx.params.electionTimerReset === 'etcd') resetElectionTimer(s, ctx);
}

/** Steps down without changing the term. The server does not know of another leader. */
export function stepDown(s: RaftState, why: string, ctx: Ctx): void {
  revertToFollower(s, s.stable.currentTerm, why, ctx);
  setKnownLeader(s, null, ctx);
}

/**
 * Counts the client requests that the leader of `term` accepted but has not completed. These are
 * its uncommitted entries, plus queued reads that have no log entry.
 */
function countPendingRequests(s: RaftState, term: number): number {
  const { log } = s.stable;
  let count = s.reading.filter((read) => read.index === null).length;
  for (let index = log.length; index > s.commitIndex && getTermAt(log, index) === term; index--) {
    if (getEntry(log, index)?.command !== null) count += 1;
  }
  return count;
}

/** Resets the state that only a leader keeps, and cancels the leader's timers. */
function clearLeaderState(s: RaftState, ctx: Ctx): void {
  s.nextIndex = EMPTY_MAP;
  s.matchIndex = EMPTY_MAP;
  s.overdue = EMPTY_MAP;
  s.removedAt = EMPTY_MAP;
  s.recentAppends = EMPTY_LIST;
  s.active = EMPTY_MAP;
  s.round = 0;
  s.answeredRound = EMPTY_MAP;
  s.openRounds = EMPTY_LIST;
  s.leaseUntilUs = 0;
  s.reading = EMPTY_LIST;
  s.handedOver = false;
  ctx.cancelTimer('heartbeat');
  if (ctx.params.checkQuorum) ctx.cancelTimer('quorum');
  if (ctx.params.leaderLease) ctx.cancelTimer('lease');
  if (s.transferee !== null) ctx.cancelTimer('transfer');
  s.transferee = null;
  s.pendingConfig = null;
}
