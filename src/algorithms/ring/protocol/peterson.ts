/**
 * Peterson's election for unidirectional rings with FIFO links. In each phase, a candidate looks at
 * the IDs of the two candidates before it. It stays in only if the nearer ID beats both the farther
 * ID and its own, and it then competes with that ID. G. Peterson, "An O(n log n) unidirectional
 * algorithm for the circular extrema problem", TOPLAS 4(4), 1982; also D. Dolev, M. Klawe, M.
 * Rodeh, Journal of Algorithms 3(3), 1982.
 */
import {
  becomeRelay,
  becomeCandidate,
  adoptLeaderByNumericId,
  isElectionParticipant,
} from './roleTransitions';
import { outranksId, getOwnNumericId } from './topology';
import { sendToNeighbor } from './messageForwarding';
import type {
  PetersonElectedMessage,
  PetersonElectionMessage,
  RingHandlerContext,
  RingMessageContext,
  RingNodeState,
} from './types';

/** Becomes a candidate with the node's own ID as its temporary ID. */
export function startElection(s: RingNodeState, why: string, ctx: RingHandlerContext): void {
  ctx.rule('PD1');
  becomeCandidate(s, why, ctx);
  startPhase(s, getOwnNumericId(ctx), ctx);
}

/** Starts a phase by sending the temporary ID `tid` to the successor. */
function startPhase(s: RingNodeState, tid: number, ctx: RingHandlerContext): void {
  s.tid = tid;
  s.ntid = null;
  sendToNeighbor({ type: 'ELECTION', id: tid, second: false }, 'right', ctx);
}

export function onElectionMessage(
  s: RingNodeState,
  m: PetersonElectionMessage,
  ctx: RingMessageContext,
): void {
  // A non-participant joins the election before it handles its first message.
  if (!isElectionParticipant(s)) startElection(s, 'asked', ctx);
  const { id, second } = m;
  if (ctx.when('PD5', s.status === 'outbid', { status: s.status })) {
    sendToNeighbor({ type: 'ELECTION', id, second }, 'right', ctx);
    return;
  }
  if (second) {
    advanceOrDropOut(s, id, ctx);
    return;
  }
  if (ctx.when('PD6', id === s.tid, { id, tid: s.tid })) {
    adoptLeaderByNumericId(s, id, id === getOwnNumericId(ctx) ? 'ownId' : 'idReturned', ctx);
    sendToNeighbor({ type: 'ELECTED', id, by: ctx.self }, 'right', ctx);
    return;
  }
  ctx.rule('PD2');
  s.ntid = id;
  sendToNeighbor({ type: 'ELECTION', id, second: true }, 'right', ctx);
}

/**
 * Decides whether this node stays a candidate. It does only if the previous candidate's ID beats
 * both this node's temporary ID and `nntid`, the ID of the candidate two places back.
 */
function advanceOrDropOut(s: RingNodeState, nntid: number, ctx: RingMessageContext): void {
  const { tid, ntid } = s;
  const isUnexpected = tid === null || ntid === null;
  ctx.when('PD8', isUnexpected, { ntid });
  if (isUnexpected) return;
  const isWorse = outranksId(tid, ntid, ctx) || outranksId(nntid, ntid, ctx);
  if (ctx.when('PD3', !isWorse, { ntid, tid, x: nntid })) {
    startPhase(s, ntid, ctx);
    return;
  }
  ctx.rule('PD4');
  s.swallowed = tid;
  s.tid = null;
  s.ntid = null;
  becomeRelay(s, 'better', ctx);
}

export function onElectedMessage(
  s: RingNodeState,
  m: PetersonElectedMessage,
  ctx: RingMessageContext,
): void {
  const { id, by } = m;
  if (ctx.when('PD9', by === ctx.self, { by })) return;
  ctx.rule('PD7');
  adoptLeaderByNumericId(s, id, id === getOwnNumericId(ctx) ? 'ownId' : 'announced', ctx);
  sendToNeighbor({ type: 'ELECTED', id, by }, 'right', ctx);
}
