/**
 * The Chang-Roberts election: IDs travel around the ring, and the node that receives its own ID
 * back wins. E. Chang, R. Roberts, "An improved algorithm for decentralized extrema-finding in
 * circular configurations of processes", CACM 22(5), 1979. In the textbook variant (Coulouris et
 * al.), a non-participant replaces a worse ID with its own. In the `passive` variant, from the TLA+
 * specification by S. Merz, a node that is not an initiator only forwards messages.
 */
import { defineLayer } from '../../../sdk/defineLayer';
import { onPing, onPong } from '../../shared/pingFailureDetector';
import { forward, acknowledgeAndDeduplicate, onAck, originate } from './forwarding';
import { outranks, getOwnId } from './ids';
import { createRecoveringLifecycle } from './lifecycle';
import { CHANG_ROBERTS_SCHEMAS } from './messages';
import { becomeRelay, becomeCandidate, adoptLeaderById, isParticipant } from './roles';
import type {
  ChangRobertsMessages as Messages,
  RingContext,
  RingMessageContext,
  State,
} from './types';

/** Becomes a candidate and sends the node's own ID to its successor. */
function startElection(s: State, why: string, ctx: RingContext): void {
  ctx.rule('CR1');
  becomeCandidate(s, why, ctx);
  originate(s, { type: 'ELECTION', id: getOwnId(ctx) }, ctx);
}

function onElection(s: State, m: Messages['ELECTION'], ctx: RingMessageContext): void {
  if (!acknowledgeAndDeduplicate(s, m, ctx)) return;
  const { id } = m;
  const own = getOwnId(ctx);
  if (ctx.when('CR5', id === own, { id, own })) {
    becomeLeader(s, ctx);
    return;
  }
  const { status } = s;
  const isPassiveRelay =
    ctx.params.variant === 'passive' && ctx.when('CR6', !isCandidateOrLeader(s, ctx), { status });
  if (isPassiveRelay || ctx.when('CR2', outranks(id, own, ctx), { id, own })) {
    becomeRelay(s, isPassiveRelay ? 'passive' : 'better', ctx);
    forward(s, { type: 'ELECTION', id }, m, ctx);
    return;
  }
  s.swallowed = id;
  if (!ctx.when('CR4', isParticipant(s), { status })) respondToWorseId(s, ctx);
}

function isCandidateOrLeader(s: State, ctx: RingContext): boolean {
  return s.status === 'running' || s.leader === ctx.self;
}

/**
 * Handles a received ID that loses to this node's ID, when this node is not in the election. In the
 * passive variant, only the leader does this.
 */
function respondToWorseId(s: State, ctx: RingContext): void {
  const id = getOwnId(ctx);
  if (ctx.params.variant === 'passive') {
    ctx.rule('CR9');
    originate(s, { type: 'ELECTED', id }, ctx);
    return;
  }
  ctx.rule('CR3');
  becomeCandidate(s, 'asked', ctx);
  originate(s, { type: 'ELECTION', id }, ctx);
}

/** Called when the node's own ID has traveled all the way around the ring. */
function becomeLeader(s: State, ctx: RingMessageContext): void {
  const id = getOwnId(ctx);
  adoptLeaderById(s, id, 'ownId', ctx);
  originate(s, { type: 'ELECTED', id }, ctx);
}

function onElected(s: State, m: Messages['ELECTED'], ctx: RingMessageContext): void {
  if (!acknowledgeAndDeduplicate(s, m, ctx)) return;
  const { id } = m;
  const own = getOwnId(ctx);
  if (ctx.when('CR8', id === own, { id, own })) return;
  ctx.rule('CR7');
  adoptLeaderById(s, id, 'announced', ctx);
  forward(s, { type: 'ELECTED', id }, m, ctx);
}

export const changRoberts = defineLayer({
  ...createRecoveringLifecycle(startElection),
  messages: CHANG_ROBERTS_SCHEMAS,
  onMessage: { ELECTION: onElection, ELECTED: onElected, ACK: onAck, PING: onPing, PONG: onPong },
});
