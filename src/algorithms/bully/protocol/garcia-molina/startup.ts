/**
 * Startup handlers of the Garcia-Molina variant: recovery, and starting with an initial
 * coordinator.
 */
import type { InitialState } from '../../../../engine/protocol';
import type { GarciaMolinaContext, GarciaMolinaState } from '../types';
import { randomizeFirstCallId } from './remoteCalls';
import { startGarciaMolinaElection } from './election';
import { startTimerForCurrentState } from './idleRoleAndTimer';

export function onGarciaMolinaNodeStart(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  if (ctx.params.waitsToStart) ctx.becomes('follower', 'waits');
  else onGarciaMolinaNodeRestart(s, ctx);
}

/** The paper's Recovery procedure. No state survives a crash, so a new node runs it too. */
export function onGarciaMolinaNodeRestart(s: GarciaMolinaState, ctx: GarciaMolinaContext): void {
  ctx.rule('RC1');
  randomizeFirstCallId(s, ctx);
  startGarciaMolinaElection(s, 'recovered', ctx);
}

/**
 * If the scenario sets an initial coordinator, every node starts in the NORMAL state without
 * sending any message.
 */
export function applyGarciaMolinaInitialState(
  s: GarciaMolinaState,
  initialState: InitialState,
  ctx: GarciaMolinaContext,
): void {
  const { leader } = initialState;
  ctx.when('RC2', leader !== null);
  if (leader === null) {
    onGarciaMolinaNodeStart(s, ctx);
    return;
  }
  randomizeFirstCallId(s, ctx);
  s.s = 'NORMAL';
  s.c = leader;
  s.h = leader;
  s.d = ctx.all;
  ctx.becomes(leader === ctx.self ? 'leader' : 'follower', 'seated');
  ctx.believes(leader, ctx.rank(leader));
  startTimerForCurrentState(s, ctx);
}
