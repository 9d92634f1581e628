/**
 * Startup handlers of the Garcia-Molina variant: recovery, and starting with an initial
 * coordinator.
 */
import type { Seating } from '../../../../engine/protocol';
import type { OriginalContext, OriginalState } from '../types';
import { beginNumbers } from './calls';
import { elect } from './election';
import { watch } from './resting';

/**
 * The paper's Recovery procedure. No state survives a crash, so a first start and a restart are the
 * same.
 */
export function onStart(s: OriginalState, ctx: OriginalContext): void {
  ctx.rule('RC1');
  beginNumbers(s, ctx);
  elect(s, 'recovered', ctx);
}

/**
 * If the scenario sets an initial coordinator, every node starts in the NORMAL state without
 * sending any message.
 */
export function onSeat(s: OriginalState, seating: Seating, ctx: OriginalContext): void {
  const { leader } = seating;
  ctx.when('RC2', leader !== null);
  if (leader === null) {
    onStart(s, ctx);
    return;
  }
  beginNumbers(s, ctx);
  s.s = 'NORMAL';
  s.c = leader;
  s.h = leader;
  s.d = ctx.all;
  ctx.becomes(leader === ctx.self ? 'leader' : 'follower', 'seated');
  ctx.believes(leader, ctx.rank(leader));
  watch(s, ctx);
}
