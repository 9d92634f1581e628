/**
 * What a node does that takes its leader for dead. How it comes to that is not part of the election:
 * followers ping their leader (`shared/pinging.ts`).
 */
import { onPingDue } from '../../shared/pinging';
import { above, becomeLeader, openBid, startElection } from './election';
import type { BullyContext, BullyState } from './types';

/** Pings the leader, and records the deadline if that starts a wait for its answer. */
export function onPingTimer(s: BullyState, ctx: BullyContext): void {
  const wasWaiting = s.awaitingPong;
  onPingDue(s, ctx);
  if (wasWaiting || !s.awaitingPong) return;
  s.deadline = { timer: 'pingWait', localUs: ctx.now + ctx.params.pingWaitUs };
}

/** The leader seems dead: a PING was not answered in time, or a person says so. */
export function onSuspect(s: BullyState, ctx: BullyContext): void {
  ctx.rule('SU1');
  const { leader } = s;
  const { shortcut } = ctx.params;
  const higherNodes = above(ctx);
  const onlyTheDeadOneIsAbove = higherNodes.length === 1 && higherNodes[0] === leader;
  if (
    ctx.given('SU2', shortcut, { shortcut }) &&
    ctx.when('SU2', onlyTheDeadOneIsAbove, { higherNodes, leader })
  ) {
    openBid(s, ctx);
    becomeLeader(s, 'onlyDeadAbove', ctx);
    return;
  }
  startElection(s, 'suspects', ctx);
}
