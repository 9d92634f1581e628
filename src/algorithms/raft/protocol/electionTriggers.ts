/**
 * The two events that make a server start an election: an election timeout and the leader's
 * TimeoutNow (Raft §5.2; thesis 3.10 and 9.6).
 */
import { startRaftElection } from './election';
import { isVoter, canStartElection } from './clusterConfiguration';
import { startPreVote } from './preVote';
import { adoptHigherTerm } from './termHandling';
import type { RaftHandlerContext, RaftMessageContext, RaftState, TimeoutNow } from './types';

export function onElectionTimeout(s: RaftState, ctx: RaftHandlerContext): void {
  if (ctx.when('E3', s.role === 'leader')) return;
  if (ctx.when('MC9', !canStartElection(s, ctx))) {
    s.electionTimeoutUs = 0;
    return;
  }
  if (ctx.when('PV1', ctx.params.preVote)) startPreVote(s, ctx);
  else startRaftElection(s, 'timeout', false, ctx);
}

/**
 * Starts an election at the leader's request. This election skips the pre-vote, and voters must not
 * ignore it even if they have a leader.
 */
export function onTimeoutNow(s: RaftState, m: TimeoutNow, ctx: RaftMessageContext): void {
  const termIsNew = adoptHigherTerm(s, m.term, m.leader, ctx);
  const { role } = s;
  const { currentTerm } = s.stable;
  const isIgnored = m.term < currentTerm || role === 'leader' || !isVoter(s.members, ctx.self);
  if (ctx.when('TN1', isIgnored, { asked: m.term, currentTerm, role })) {
    if (termIsNew) ctx.persist();
    return;
  }
  ctx.rule('TN2');
  startRaftElection(s, 'told', true, ctx);
}
