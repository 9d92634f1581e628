/**
 * The Hirschberg-Sinclair election: in each phase, every remaining candidate probes twice as far in
 * both directions, and continues only if it finds no better ID. D. Hirschberg, J. Sinclair,
 * "Decentralized extrema-finding in circular configurations of processors", CACM 23(11), 1980; N.
 * Lynch, "Distributed Algorithms", chapter 3.
 */
import { giveWay, run, settleOn, takesPart } from './leading';
import { beats, holderOf, opposite, ownId } from './order';
import { toNext } from './passing';
import type {
  PlainElected,
  Probe,
  Reply,
  RingContext,
  RingMessageContext,
  RingState,
  Way,
} from './types';

function wayOf({ right }: { readonly right: boolean }): Way {
  return right ? 'right' : 'left';
}

/** Becomes a candidate and probes the two immediate neighbors. */
export function begin(s: RingState, why: string, ctx: RingContext): void {
  ctx.rule('HS1');
  run(s, why, ctx);
  s.phase = 0;
  probe(s, ctx);
}

/** Sends a PROBE 2^phase hops in each direction. */
function probe(s: RingState, ctx: RingContext): void {
  s.answered = [];
  let hopsLeft = 1;
  for (let phase = 0; phase < s.phase; phase++) hopsLeft *= 2;
  for (const way of ['right', 'left'] as const) {
    const right = way === 'right';
    toNext({ type: 'PROBE', id: ownId(ctx), phase: s.phase, hopsLeft, right }, way, ctx);
  }
}

export function onProbe(s: RingState, m: Probe, ctx: RingMessageContext): void {
  const { id, phase, hopsLeft, right } = m;
  const own = ownId(ctx);
  if (ctx.given('HS7', id === own, { id, own })) meetItself(s, ctx);
  if (!ctx.given('HS4', id !== own, { id, own })) return;
  if (ctx.when('HS4', !beats(id, own, ctx), { id, own })) {
    s.swallowed = id;
    if (!takesPart(s)) begin(s, 'asked', ctx);
    return;
  }
  const goesOn = ctx.when('HS2', hopsLeft > 1, { hopsLeft, lastHop: 1 });
  if (!goesOn) ctx.rule('HS3');
  // One of the winner's two probes can arrive after the winner has been announced.
  if (s.leader !== holderOf(id, ctx)) giveWay(s, 'better', ctx);
  const way = wayOf(m);
  if (goesOn) toNext({ type: 'PROBE', id, phase, hopsLeft: hopsLeft - 1, right }, way, ctx);
  else toNext({ type: 'REPLY', id, phase, right: !right }, opposite(way), ctx);
}

/** The node's own PROBE has circled the ring, so no node has a better ID. */
function meetItself(s: RingState, ctx: RingMessageContext): void {
  if (!ctx.when('HS7', s.status === 'running', { status: s.status })) {
    // The PROBE sent in the other direction has already returned.
    ctx.rule('HS8');
    return;
  }
  settleOn(s, ownId(ctx), 'ownId', ctx);
  toNext({ type: 'ELECTED', id: ownId(ctx) }, 'right', ctx);
}

export function onReply(s: RingState, m: Reply, ctx: RingMessageContext): void {
  const { id, phase, right } = m;
  const own = ownId(ctx);
  if (ctx.when('HS5', id !== own, { id, own })) {
    toNext({ type: 'REPLY', id, phase, right }, wayOf(m), ctx);
    return;
  }
  const side = opposite(wayOf(m));
  const isAwaited = s.status === 'running' && phase === s.phase && !s.answered.includes(side);
  if (!ctx.when('HS6', isAwaited, { phase, currentPhase: s.phase, status: s.status })) {
    ctx.rule('HS8');
    return;
  }
  s.answered = [...s.answered, side];
  if (s.answered.length < 2) return;
  s.phase += 1;
  probe(s, ctx);
}

export function onElected(s: RingState, { id }: PlainElected, ctx: RingMessageContext): void {
  const own = ownId(ctx);
  if (ctx.when('HS10', id === own, { id, own })) return;
  ctx.rule('HS9');
  settleOn(s, id, 'announced', ctx);
  toNext({ type: 'ELECTED', id }, 'right', ctx);
}
