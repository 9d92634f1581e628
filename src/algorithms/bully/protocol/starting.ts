/**
 * Startup handlers of textbook Bully: first start, restart after a crash, and starting with an
 * initial leader.
 */
import type { Seating } from '../../../engine/protocol';
import { above, becomeLeader, follow, openBid, startElection } from './election';
import type { BullyContext, BullyState } from './types';

/** No state survives a crash, so a first start and a restart are the same. */
export function onStart(s: BullyState, ctx: BullyContext): void {
  const higherNodes = above(ctx);
  if (ctx.when('ST1', higherNodes.length === 0, { higherNodes })) {
    openBid(s, ctx);
    becomeLeader(s, 'highest', ctx);
    return;
  }
  ctx.rule('ST2');
  startElection(s, 'started', ctx);
}

/** If the scenario sets an initial leader, every node adopts it without sending any message. */
export function onSeat(s: BullyState, seating: Seating, ctx: BullyContext): void {
  const { leader } = seating;
  ctx.when('ST3', leader !== null);
  if (leader === null) {
    onStart(s, ctx);
    return;
  }
  if (leader !== ctx.self) {
    follow(s, leader, 'seated', ctx);
    return;
  }
  s.leader = leader;
  ctx.becomes('leader', 'seated');
  ctx.believes(leader, ctx.rank(leader));
}
