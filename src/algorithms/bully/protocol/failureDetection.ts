/**
 * Handles a suspected leader failure in Bully. Failure detection is not part of the election
 * algorithm, so followers use the shared ping-based detector.
 */
import { onPingDue } from '../../shared/pingFailureDetector';
import {
  getNodesWithHigherId,
  becomeLeader,
  recordElectionAttemptNumber,
  startBullyElection,
} from './election';
import type { BullyContext, BullyState } from './types';

/**
 * Pings the leader. If the ping starts a new reply timeout, also records the timeout's deadline.
 */
export function onPingTimer(s: BullyState, ctx: BullyContext): void {
  const wasWaiting = s.awaitingPong;
  onPingDue(s, ctx);
  if (wasWaiting || !s.awaitingPong) return;
  s.deadline = { timer: 'pingWait', localUs: ctx.now + ctx.params.pingWaitUs };
}

/**
 * Runs when the node suspects its leader, because a PING timed out or the user fired the timeout
 * manually.
 */
export function onLeaderSuspected(s: BullyState, ctx: BullyContext): void {
  ctx.rule('SU1');
  const { leader } = s;
  const { shortcut } = ctx.params;
  const higherNodes = getNodesWithHigherId(ctx);
  const isOnlyLeaderHigher = higherNodes.length === 1 && higherNodes[0] === leader;
  if (
    ctx.given('SU2', shortcut, { shortcut }) &&
    ctx.when('SU2', isOnlyLeaderHigher, { higherNodes, leader })
  ) {
    recordElectionAttemptNumber(s, ctx);
    becomeLeader(s, 'onlyDeadAbove', ctx);
    return;
  }
  startBullyElection(s, 'suspects', ctx);
}
