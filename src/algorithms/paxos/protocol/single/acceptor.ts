/**
 * The single-decree acceptor (phases 1b and 2b). Promises and accepted values are persisted before
 * replying. See L. Lamport, "Paxos Made Simple" (2001), section 2.2, and the TLA+ specification
 * Paxos: Phase1b needs a strictly higher ballot, Phase2b one at least as high.
 */
import { rejectBallot } from '../acceptor';
import { sendToAll } from '../messages';
import type { MessageCtx, Messages, SingleState } from './types';

export function onPrepare(s: SingleState, m: Messages['Prepare'], ctx: MessageCtx): void {
  const { maxBal } = s.stable;
  if (!ctx.when('PP1', m.b > maxBal, { b: m.b, maxBal })) {
    rejectBallot(s, m.b, 'PP2', 'PP3', ctx);
    return;
  }
  s.stable.maxBal = m.b;
  ctx.persist();
  ctx.reply({ type: 'Promise', b: m.b, vBal: s.stable.maxVBal, vVal: s.stable.maxVal });
}

export function onAccept(s: SingleState, m: Messages['Accept'], ctx: MessageCtx): void {
  const { maxBal } = s.stable;
  if (!ctx.when('AC1', m.b >= maxBal, { b: m.b, maxBal })) {
    rejectBallot(s, m.b, 'AC2', 'AC3', ctx);
    return;
  }
  s.stable.maxBal = m.b;
  s.stable.maxVBal = m.b;
  s.stable.maxVal = m.v;
  ctx.persist();
  const accepted = { type: 'Accepted', b: m.b, v: m.v } as const;
  if (ctx.params.learners === 'all') sendToAll(accepted, ctx);
  else ctx.reply(accepted);
}
