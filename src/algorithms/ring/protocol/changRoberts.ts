/**
 * The Chang-Roberts election: IDs travel around the ring, and the node that receives its own ID
 * back wins. E. Chang, R. Roberts, "An improved algorithm for decentralized extrema-finding in
 * circular configurations of processes", CACM 22(5), 1979. In the textbook variant (Coulouris et
 * al.), a non-participant replaces a worse ID with its own. In the `passive` variant, from the TLA+
 * specification by S. Merz, a node that is not an initiator only forwards messages.
 */
import { giveWay, run, settleOn, takesPart } from './leading';
import { beats, ownId } from './order';
import { passOn, receive, send } from './passing';
import type { Elected, Election, RingContext, RingMessageContext, RingState } from './types';

/** Becomes a candidate and sends the node's own ID to its successor. */
export function begin(s: RingState, why: string, ctx: RingContext): void {
  ctx.rule('CR1');
  run(s, why, ctx);
  send(s, { type: 'ELECTION', id: ownId(ctx) }, 'right', ctx);
}

export function onElection(s: RingState, m: Election, ctx: RingMessageContext): void {
  if (!receive(s, m, ctx)) return;
  const { id } = m;
  const own = ownId(ctx);
  if (ctx.when('CR5', id === own, { id, own })) {
    win(s, ctx);
    return;
  }
  const { status } = s;
  const passesAll =
    ctx.params.variant === 'passive' && ctx.when('CR6', !stands(s, ctx), { status });
  if (passesAll || ctx.when('CR2', beats(id, own, ctx), { id, own })) {
    giveWay(s, passesAll ? 'passive' : 'better', ctx);
    passOn(s, { type: 'ELECTION', id }, m, 'right', ctx);
    return;
  }
  s.swallowed = id;
  if (!ctx.when('CR4', takesPart(s), { status })) answerWorse(s, ctx);
}

function stands(s: RingState, ctx: RingContext): boolean {
  return s.status === 'running' || s.leader === ctx.self;
}

/** Handles a worse ID that reaches a non-participant or, in the passive variant, the leader. */
function answerWorse(s: RingState, ctx: RingContext): void {
  const id = ownId(ctx);
  if (ctx.params.variant === 'passive') {
    ctx.rule('CR9');
    send(s, { type: 'ELECTED', id }, 'right', ctx);
    return;
  }
  ctx.rule('CR3');
  run(s, 'asked', ctx);
  send(s, { type: 'ELECTION', id }, 'right', ctx);
}

/** Called when the node's own ID has traveled all the way around the ring. */
function win(s: RingState, ctx: RingMessageContext): void {
  const id = ownId(ctx);
  settleOn(s, id, 'ownId', ctx);
  send(s, { type: 'ELECTED', id }, 'right', ctx);
}

export function onElected(s: RingState, m: Elected, ctx: RingMessageContext): void {
  if (!receive(s, m, ctx)) return;
  const { id } = m;
  const own = ownId(ctx);
  if (ctx.when('CR8', id === own, { id, own })) return;
  ctx.rule('CR7');
  settleOn(s, id, 'announced', ctx);
  passOn(s, { type: 'ELECTED', id }, m, 'right', ctx);
}
