/**
 * Peterson's election for unidirectional rings with FIFO links. In each phase, a candidate looks at
 * the IDs of the two candidates before it. It stays in only if the nearer ID beats both the farther
 * ID and its own, and it then competes with that ID. G. Peterson, "An O(n log n) unidirectional
 * algorithm for the circular extrema problem", TOPLAS 4(4), 1982; also D. Dolev, M. Klawe, M.
 * Rodeh, Journal of Algorithms 3(3), 1982.
 */
import { defineLayer } from '../../../sdk/defineLayer';
import { onPing, onPong } from '../../shared/pingFailureDetector';
import { sendToNeighbor } from './forwarding';
import { outranks, getOwnId } from './ids';
import { createLifecycle } from './lifecycle';
import { PETERSON_SCHEMAS } from './messages';
import { becomeRelay, becomeCandidate, adoptLeaderById, isParticipant } from './roles';
import type { PetersonMessages as Messages, RingContext, RingMessageContext, State } from './types';

/** Becomes a candidate with the node's own ID as its temporary ID. */
function startElection(s: State, why: string, ctx: RingContext): void {
  ctx.rule('PD1');
  becomeCandidate(s, why, ctx);
  startPhase(s, getOwnId(ctx), ctx);
}

/** Starts a phase by sending the temporary ID `tid` to the successor. */
function startPhase(s: State, tid: number, ctx: RingContext): void {
  s.tid = tid;
  s.ntid = null;
  sendToNeighbor({ type: 'ELECTION', id: tid, second: false }, 'right', ctx);
}

function onElection(s: State, m: Messages['ELECTION'], ctx: RingMessageContext): void {
  // A non-participant joins the election before it handles its first message.
  if (!isParticipant(s)) startElection(s, 'asked', ctx);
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
    adoptLeaderById(s, id, id === getOwnId(ctx) ? 'ownId' : 'idReturned', ctx);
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
function advanceOrDropOut(s: State, nntid: number, ctx: RingMessageContext): void {
  const { tid, ntid } = s;
  const isUnexpected = tid === null || ntid === null;
  ctx.when('PD8', isUnexpected, { ntid });
  if (isUnexpected) return;
  const isWorse = outranks(tid, ntid, ctx) || outranks(nntid, ntid, ctx);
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

function onElected(s: State, m: Messages['ELECTED'], ctx: RingMessageContext): void {
  const { id, by } = m;
  if (ctx.when('PD9', by === ctx.self, { by })) return;
  ctx.rule('PD7');
  adoptLeaderById(s, id, id === getOwnId(ctx) ? 'ownId' : 'announced', ctx);
  sendToNeighbor({ type: 'ELECTED', id, by }, 'right', ctx);
}

export const peterson = defineLayer({
  ...createLifecycle(startElection),
  messages: PETERSON_SCHEMAS,
  // Peterson needs FIFO links, because it compares the first message of a phase with the second.
  ordered: true,
  onMessage: { ELECTION: onElection, ELECTED: onElected, PING: onPing, PONG: onPong },
});
