/**
 * What makes a server stand for election: its timer, or the leader's word. Raft §5.2; thesis 3.10 and 9.6.
 */
import { startElection } from './election';
import { isVoter, mayStand } from './members';
import { startPreVote } from './preVote';
import { updateTerm } from './terms';
import type { RaftContext, RaftMessageContext, RaftState, TimeoutNow } from './types';

/** The election timer rang: nobody was heard from for too long. */
export function onElectionTimeout(s: RaftState, ctx: RaftContext): void {
  if (ctx.when('E3', s.role === 'leader')) return;
  if (ctx.when('MC9', !mayStand(s, ctx))) {
    s.electionTimeoutUs = 0;
    return;
  }
  if (ctx.when('PV1', ctx.params.preVote)) startPreVote(s, ctx);
  else startElection(s, 'timeout', false, ctx);
}

/** The leader hands over: no pre-vote, and no voter may ignore the request. */
export function onTimeoutNow(s: RaftState, m: TimeoutNow, ctx: RaftMessageContext): void {
  const termIsNew = updateTerm(s, m.term, m.leader, ctx);
  const { role } = s;
  const { currentTerm } = s.stable;
  const isOff = m.term < currentTerm || role === 'leader' || !isVoter(s.members, ctx.self);
  if (ctx.when('TN1', isOff, { asked: m.term, currentTerm, role })) {
    if (termIsNew) ctx.persist();
    return;
  }
  ctx.rule('TN2');
  startElection(s, 'told', true, ctx);
}
