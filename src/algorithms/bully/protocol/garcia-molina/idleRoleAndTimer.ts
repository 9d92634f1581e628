/**
 * The role and timer of a Garcia-Molina node that is idle, meaning that it has no call in progress.
 */
import { startReplyTimeout } from '../inclusiveTimeout';
import type { GarciaMolinaContext, GarciaMolinaState } from '../types';

/** The role of a node that has no call in progress. */
export function getRoleWhenNoCallPending(
  { s, c }: GarciaMolinaState,
  ctx: GarciaMolinaContext,
): string {
  if (s === 'ELECTION') return 'halted';
  if (s === 'REORGANIZATION') return c === ctx.self ? 'appointing' : 'preparing';
  return c === ctx.self ? 'leader' : 'follower';
}

/**
 * Starts the timer that the node's state requires. A coordinator starts its periodic check, a
 * follower its inactivity timeout, and a halted node its election timeout. A would-be coordinator
 * that yielded to a higher node also uses the election timeout, because it has no coordinator to
 * call.
 */
export function startTimerForCurrentState(
  state: GarciaMolinaState,
  ctx: GarciaMolinaContext,
): void {
  const { s, c } = state;
  const { pingEveryUs, okWaitUs, coordinatorWaitUs } = ctx.params;
  const isCoordinator = c === ctx.self;
  if (s === 'ELECTION' || (isCoordinator && s === 'REORGANIZATION')) {
    startReplyTimeout(state, 'coordWait', coordinatorWaitUs, ctx);
  } else if (!isCoordinator) startReplyTimeout(state, 'silence', pingEveryUs + okWaitUs, ctx);
  else if (ctx.peers.length > 0) ctx.setTimer('check', pingEveryUs);
}
