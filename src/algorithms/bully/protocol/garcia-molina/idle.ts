/** The role and timer of an idle node, meaning one that has no call in progress. */
import { startTimeout } from '../inclusiveTimeout';
import { cancelCalls } from './caller';
import type { Context, State, Timer } from './types';

const TIMERS: readonly Timer[] = ['callWait', 'pingWait', 'silence', 'coordWait', 'check'];

export function stopCallsAndTimers(state: State, ctx: Context): void {
  cancelCalls(state, ctx);
  for (const timer of TIMERS) ctx.cancelTimer(timer);
}

export function getIdleRole({ s, c }: State, ctx: Context): string {
  if (s === 'ELECTION') return 'halted';
  if (s === 'REORGANIZATION') return c === ctx.self ? 'appointing' : 'preparing';
  return c === ctx.self ? 'leader' : 'follower';
}

/**
 * A coordinator starts its periodic check, a follower its inactivity timeout, and a halted node its election timeout.
 * A would-be coordinator that yielded to a higher node also uses the election timeout, because it has no coordinator to call.
 */
export function startIdleTimer(state: State, ctx: Context): void {
  const { pingEveryUs, okWaitUs, coordinatorWaitUs } = ctx.params;
  if (isElectionUnfinished(state, ctx)) startTimeout(state, 'coordWait', coordinatorWaitUs, ctx);
  else if (state.c !== ctx.self) startTimeout(state, 'silence', pingEveryUs + okWaitUs, ctx);
  else if (ctx.peers.length > 0) ctx.setTimer('check', pingEveryUs);
}

/** True if the node is halted, or is a new coordinator that has not finished distributing the task. */
export function isElectionUnfinished({ s, c }: State, ctx: Context): boolean {
  return s === 'ELECTION' || (s === 'REORGANIZATION' && c === ctx.self);
}
