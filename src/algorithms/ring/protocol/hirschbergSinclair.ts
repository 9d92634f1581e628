/**
 * The Hirschberg-Sinclair election: in each phase, every remaining candidate probes twice as far in
 * both directions, and continues only if it finds no better ID. D. Hirschberg, J. Sinclair,
 * "Decentralized extrema-finding in circular configurations of processors", CACM 23(11), 1980; N.
 * Lynch, "Distributed Algorithms", chapter 3.
 */
import { defineLayer } from '../../../sdk/defineLayer';
import { onPing, onPong } from '../../shared/pingFailureDetector';
import { sendToNeighbor } from './forwarding';
import { outranks, findNodeById, getOwnId } from './ids';
import { createLifecycle } from './lifecycle';
import { HIRSCHBERG_SINCLAIR_SCHEMAS } from './messages';
import { becomeRelay, becomeCandidate, adoptLeaderById, isParticipant } from './roles';
import type {
  Direction,
  HirschbergSinclairMessages as Messages,
  RingContext,
  RingMessageContext,
  State,
} from './types';

function getDirection({ right }: { readonly right: boolean }): Direction {
  return right ? 'right' : 'left';
}

function getOpposite(direction: Direction): Direction {
  return direction === 'right' ? 'left' : 'right';
}

/** Becomes a candidate and probes the two immediate neighbors. */
function startElection(s: State, why: string, ctx: RingContext): void {
  ctx.rule('HS1');
  becomeCandidate(s, why, ctx);
  s.phase = 0;
  sendProbes(s, ctx);
}

/** Sends a PROBE 2^phase hops in each direction. */
function sendProbes(s: State, ctx: RingContext): void {
  s.answered = [];
  let hopsLeft = 1;
  for (let phase = 0; phase < s.phase; phase++) hopsLeft *= 2;
  for (const direction of ['right', 'left'] as const) {
    const right = direction === 'right';
    sendToNeighbor(
      { type: 'PROBE', id: getOwnId(ctx), phase: s.phase, hopsLeft, right },
      direction,
      ctx,
    );
  }
}

function onProbe(s: State, m: Messages['PROBE'], ctx: RingMessageContext): void {
  const { id, phase, hopsLeft, right } = m;
  const own = getOwnId(ctx);
  if (ctx.given('HS7', id === own, { id, own })) onOwnProbe(s, ctx);
  if (!ctx.given('HS4', id !== own, { id, own })) return;
  if (ctx.when('HS4', !outranks(id, own, ctx), { id, own })) {
    s.swallowed = id;
    if (!isParticipant(s)) startElection(s, 'asked', ctx);
    return;
  }
  const shouldForward = ctx.when('HS2', hopsLeft > 1, { hopsLeft, lastHop: 1 });
  if (!shouldForward) ctx.rule('HS3');
  // One of the winner's two probes can arrive after the winner has been announced.
  if (s.leader !== findNodeById(id, ctx)) becomeRelay(s, 'better', ctx);
  const direction = getDirection(m);
  if (shouldForward)
    sendToNeighbor({ type: 'PROBE', id, phase, hopsLeft: hopsLeft - 1, right }, direction, ctx);
  else sendToNeighbor({ type: 'REPLY', id, phase, right: !right }, getOpposite(direction), ctx);
}

/** The node's own PROBE has circled the ring, so no node has a better ID. */
function onOwnProbe(s: State, ctx: RingMessageContext): void {
  if (!ctx.when('HS7', s.status === 'running', { status: s.status })) {
    // The PROBE sent in the other direction has already returned.
    ctx.rule('HS8');
    return;
  }
  adoptLeaderById(s, getOwnId(ctx), 'ownId', ctx);
  sendToNeighbor({ type: 'ELECTED', id: getOwnId(ctx) }, 'right', ctx);
}

function onReply(s: State, m: Messages['REPLY'], ctx: RingMessageContext): void {
  const { id, phase, right } = m;
  const own = getOwnId(ctx);
  if (ctx.when('HS5', id !== own, { id, own })) {
    sendToNeighbor({ type: 'REPLY', id, phase, right }, getDirection(m), ctx);
    return;
  }
  const side = getOpposite(getDirection(m));
  const isAwaited = s.status === 'running' && phase === s.phase && !s.answered.includes(side);
  if (!ctx.when('HS6', isAwaited, { phase, currentPhase: s.phase, status: s.status })) {
    ctx.rule('HS8');
    return;
  }
  s.answered = [...s.answered, side];
  if (s.answered.length < 2) return;
  s.phase += 1;
  sendProbes(s, ctx);
}

function onElected(s: State, { id }: Messages['ELECTED'], ctx: RingMessageContext): void {
  const own = getOwnId(ctx);
  if (ctx.when('HS10', id === own, { id, own })) return;
  ctx.rule('HS9');
  adoptLeaderById(s, id, 'announced', ctx);
  sendToNeighbor({ type: 'ELECTED', id }, 'right', ctx);
}

export const hirschbergSinclair = defineLayer({
  ...createLifecycle(startElection),
  messages: HIRSCHBERG_SINCLAIR_SCHEMAS,
  onMessage: { PROBE: onProbe, REPLY: onReply, ELECTED: onElected, PING: onPing, PONG: onPong },
});
