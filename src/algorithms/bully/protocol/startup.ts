/**
 * Startup handlers of textbook Bully: first start, restart after a crash, and starting with an
 * initial leader.
 */
import type { InitialState } from '../../../engine/protocol';
import {
  getNodesWithHigherId,
  becomeLeader,
  followLeader,
  recordElectionAttemptNumber,
  startBullyElection,
} from './election';
import type { BullyContext, BullyState } from './types';

export function onBullyNodeStart(s: BullyState, ctx: BullyContext): void {
  if (ctx.params.waitsToStart) ctx.becomes('follower', 'waits');
  else onBullyNodeRestart(s, ctx);
}

/** No state survives a crash, so a restarted node holds an election like a new one. */
export function onBullyNodeRestart(s: BullyState, ctx: BullyContext): void {
  const higherNodes = getNodesWithHigherId(ctx);
  if (ctx.when('ST1', higherNodes.length === 0, { higherNodes })) {
    recordElectionAttemptNumber(s, ctx);
    becomeLeader(s, 'highest', ctx);
    return;
  }
  ctx.rule('ST2');
  startBullyElection(s, 'started', ctx);
}

/** If the scenario sets an initial leader, every node adopts it without sending any message. */
export function applyBullyInitialState(
  s: BullyState,
  initialState: InitialState,
  ctx: BullyContext,
): void {
  const { leader } = initialState;
  ctx.when('ST3', leader !== null);
  if (leader === null) {
    onBullyNodeStart(s, ctx);
    return;
  }
  if (leader !== ctx.self) {
    followLeader(s, leader, 'seated', ctx);
    return;
  }
  s.leader = leader;
  ctx.becomes('leader', 'seated');
  ctx.believes(leader, ctx.rank(leader));
}
