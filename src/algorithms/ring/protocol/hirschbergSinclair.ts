/**
 * The Hirschberg-Sinclair election: in each phase, every remaining candidate probes twice as far in
 * both directions, and continues only if it finds no better ID. D. Hirschberg, J. Sinclair,
 * "Decentralized extrema-finding in circular configurations of processors", CACM 23(11), 1980; N.
 * Lynch, "Distributed Algorithms", chapter 3.
 */
import {
  becomeRelay,
  becomeCandidate,
  adoptLeaderByNumericId,
  isElectionParticipant,
} from './roleTransitions';
import { outranksId, findNodeByNumericId, getOppositeDirection, getOwnNumericId } from './topology';
import { sendToNeighbor } from './messageForwarding';
import type {
  HirschbergSinclairElectedMessage,
  ProbeMessage,
  ProbeReplyMessage,
  RingHandlerContext,
  RingMessageContext,
  RingNodeState,
  RingDirection,
} from './types';

function getDirection({ right }: { readonly right: boolean }): RingDirection {
  return right ? 'right' : 'left';
}

/** Becomes a candidate and probes the two immediate neighbors. */
export function startElection(s: RingNodeState, why: string, ctx: RingHandlerContext): void {
  ctx.rule('HS1');
  becomeCandidate(s, why, ctx);
  s.phase = 0;
  sendProbes(s, ctx);
}

/** Sends a PROBE 2^phase hops in each direction. */
function sendProbes(s: RingNodeState, ctx: RingHandlerContext): void {
  s.answered = [];
  let hopsLeft = 1;
  for (let phase = 0; phase < s.phase; phase++) hopsLeft *= 2;
  for (const direction of ['right', 'left'] as const) {
    const right = direction === 'right';
    sendToNeighbor(
      { type: 'PROBE', id: getOwnNumericId(ctx), phase: s.phase, hopsLeft, right },
      direction,
      ctx,
    );
  }
}

export function onProbe(s: RingNodeState, m: ProbeMessage, ctx: RingMessageContext): void {
  const { id, phase, hopsLeft, right } = m;
  const own = getOwnNumericId(ctx);
  if (ctx.given('HS7', id === own, { id, own })) onOwnProbe(s, ctx);
  if (!ctx.given('HS4', id !== own, { id, own })) return;
  if (ctx.when('HS4', !outranksId(id, own, ctx), { id, own })) {
    s.swallowed = id;
    if (!isElectionParticipant(s)) startElection(s, 'asked', ctx);
    return;
  }
  const shouldForward = ctx.when('HS2', hopsLeft > 1, { hopsLeft, lastHop: 1 });
  if (!shouldForward) ctx.rule('HS3');
  // One of the winner's two probes can arrive after the winner has been announced.
  if (s.leader !== findNodeByNumericId(id, ctx)) becomeRelay(s, 'better', ctx);
  const direction = getDirection(m);
  if (shouldForward)
    sendToNeighbor({ type: 'PROBE', id, phase, hopsLeft: hopsLeft - 1, right }, direction, ctx);
  else
    sendToNeighbor(
      { type: 'REPLY', id, phase, right: !right },
      getOppositeDirection(direction),
      ctx,
    );
}

/** The node's own PROBE has circled the ring, so no node has a better ID. */
function onOwnProbe(s: RingNodeState, ctx: RingMessageContext): void {
  if (!ctx.when('HS7', s.status === 'running', { status: s.status })) {
    // The PROBE sent in the other direction has already returned.
    ctx.rule('HS8');
    return;
  }
  adoptLeaderByNumericId(s, getOwnNumericId(ctx), 'ownId', ctx);
  sendToNeighbor({ type: 'ELECTED', id: getOwnNumericId(ctx) }, 'right', ctx);
}

export function onProbeReply(
  s: RingNodeState,
  m: ProbeReplyMessage,
  ctx: RingMessageContext,
): void {
  const { id, phase, right } = m;
  const own = getOwnNumericId(ctx);
  if (ctx.when('HS5', id !== own, { id, own })) {
    sendToNeighbor({ type: 'REPLY', id, phase, right }, getDirection(m), ctx);
    return;
  }
  const side = getOppositeDirection(getDirection(m));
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

export function onElectedMessage(
  s: RingNodeState,
  { id }: HirschbergSinclairElectedMessage,
  ctx: RingMessageContext,
): void {
  const own = getOwnNumericId(ctx);
  if (ctx.when('HS10', id === own, { id, own })) return;
  ctx.rule('HS9');
  adoptLeaderByNumericId(s, id, 'announced', ctx);
  sendToNeighbor({ type: 'ELECTED', id }, 'right', ctx);
}
