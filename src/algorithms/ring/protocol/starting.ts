/**
 * How a node begins: for the first time, after a crash, or in a ring that has run before; and what makes
 * it begin an election later. `begin` is the protocol's own.
 */
import type { Seating } from '../../../engine/protocol';
import { settle, takesPart } from './leading';
import type { RingContext, RingState } from './types';

/** What each protocol does when an election begins at this node. */
export type Begin = (s: RingState, why: string, ctx: RingContext) => void;

export interface Beginnings {
  onStart(s: RingState, ctx: RingContext): void;
  onRestart(s: RingState, ctx: RingContext): void;
  onSeat(s: RingState, seating: Seating, ctx: RingContext): void;
  /** The leader seems dead: a PING was not answered in time, or a person says so. */
  onSuspect(s: RingState, ctx: RingContext): void;
  /** Nobody was announced in all this time. */
  onNoResult(s: RingState, ctx: RingContext): void;
}

function beginsAtStart({ params, self }: RingContext): boolean {
  const { initiators } = params;
  return initiators === 'all' || (initiators !== 'detector' && initiators.includes(self));
}

export function beginnings(begin: Begin): Beginnings {
  const onStart = (s: RingState, ctx: RingContext): void => {
    if (ctx.when('ST1', beginsAtStart(ctx), { initiators: ctx.params.initiators })) {
      begin(s, 'started', ctx);
      return;
    }
    ctx.rule('ST2');
    ctx.becomes('idle', 'waits');
  };
  return {
    onStart,
    // Nothing is remembered, and nobody would tell: who comes back asks.
    onRestart: (s, ctx) => {
      ctx.rule('ST3');
      begin(s, 'returned', ctx);
    },
    onSeat: (s, { leader }, ctx) => {
      ctx.when('ST4', leader !== null);
      if (leader === null) {
        onStart(s, ctx);
        return;
      }
      settle(s, leader, 'seated', ctx);
    },
    onSuspect: (s, ctx) => {
      s.awaitingPong = false;
      if (ctx.when('SU2', takesPart(s), { status: s.status })) return;
      ctx.rule('SU1');
      begin(s, 'suspects', ctx);
    },
    onNoResult: (s, ctx) => {
      if (ctx.when('SU3', takesPart(s), { status: s.status })) begin(s, 'noResult', ctx);
    },
  };
}
