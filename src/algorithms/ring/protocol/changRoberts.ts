/**
 * The Chang-Roberts election: IDs travel around the ring, and the node that receives its own ID
 * back wins. E. Chang, R. Roberts, "An improved algorithm for decentralized extrema-finding in
 * circular configurations of processes", CACM 22(5), 1979. In the textbook variant (Coulouris et
 * al.), a non-participant replaces a worse ID with its own. In the `passive` variant, from the TLA+
 * specification by S. Merz, a node that is not an initiator only forwards messages.
 */
import {
  becomeRelay,
  becomeCandidate,
  adoptLeaderByNumericId,
  isElectionParticipant,
} from './roleTransitions';
import { outranksId, getOwnNumericId } from './topology';
import { forwardMessage, acknowledgeAndDeduplicate, sendNewRingMessage } from './messageForwarding';
import type {
  ElectedMessage,
  ElectionMessage,
  RingHandlerContext,
  RingMessageContext,
  RingNodeState,
} from './types';

/** Becomes a candidate and sends the node's own ID to its successor. */
export function startElection(s: RingNodeState, why: string, ctx: RingHandlerContext): void {
  ctx.rule('CR1');
  becomeCandidate(s, why, ctx);
  sendNewRingMessage(s, { type: 'ELECTION', id: getOwnNumericId(ctx) }, 'right', ctx);
}

export function onElectionMessage(
  s: RingNodeState,
  m: ElectionMessage,
  ctx: RingMessageContext,
): void {
  if (!acknowledgeAndDeduplicate(s, m, ctx)) return;
  const { id } = m;
  const own = getOwnNumericId(ctx);
  if (ctx.when('CR5', id === own, { id, own })) {
    becomeLeader(s, ctx);
    return;
  }
  const { status } = s;
  const isPassiveRelay =
    ctx.params.variant === 'passive' && ctx.when('CR6', !isCandidateOrLeader(s, ctx), { status });
  if (isPassiveRelay || ctx.when('CR2', outranksId(id, own, ctx), { id, own })) {
    becomeRelay(s, isPassiveRelay ? 'passive' : 'better', ctx);
    forwardMessage(s, { type: 'ELECTION', id }, m, 'right', ctx);
    return;
  }
  s.swallowed = id;
  if (!ctx.when('CR4', isElectionParticipant(s), { status })) respondToWorseId(s, ctx);
}

function isCandidateOrLeader(s: RingNodeState, ctx: RingHandlerContext): boolean {
  return s.status === 'running' || s.leader === ctx.self;
}

/**
 * Handles a received ID that loses to this node's ID, when this node is not in the election. In the
 * passive variant, only the leader does this.
 */
function respondToWorseId(s: RingNodeState, ctx: RingHandlerContext): void {
  const id = getOwnNumericId(ctx);
  if (ctx.params.variant === 'passive') {
    ctx.rule('CR9');
    sendNewRingMessage(s, { type: 'ELECTED', id }, 'right', ctx);
    return;
  }
  ctx.rule('CR3');
  becomeCandidate(s, 'asked', ctx);
  sendNewRingMessage(s, { type: 'ELECTION', id }, 'right', ctx);
}

/** Called when the node's own ID has traveled all the way around the ring. */
function becomeLeader(s: RingNodeState, ctx: RingMessageContext): void {
  const id = getOwnNumericId(ctx);
  adoptLeaderByNumericId(s, id, 'ownId', ctx);
  sendNewRingMessage(s, { type: 'ELECTED', id }, 'right', ctx);
}

export function onElectedMessage(
  s: RingNodeState,
  m: ElectedMessage,
  ctx: RingMessageContext,
): void {
  if (!acknowledgeAndDeduplicate(s, m, ctx)) return;
  const { id } = m;
  const own = getOwnNumericId(ctx);
  if (ctx.when('CR8', id === own, { id, own })) return;
  ctx.rule('CR7');
  adoptLeaderByNumericId(s, id, 'announced', ctx);
  forwardMessage(s, { type: 'ELECTED', id }, m, 'right', ctx);
}
