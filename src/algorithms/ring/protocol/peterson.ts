/**
 * Peterson's election for unidirectional rings, also published by Dolev, Klawe and Rodeh. Each
 * candidate compares the previous candidate's ID with its own and with the ID before that. Only
 * local winners advance, as temporary IDs. Requires FIFO links. G. Peterson, "An O(n log n)
 * unidirectional algorithm for the circular extrema problem", TOPLAS 4(4), 1982; D. Dolev, M.
 * Klawe, M. Rodeh, Journal of Algorithms 3(3), 1982.
 */
import { giveWay, run, settleOn, takesPart } from './leading';
import { beats, ownId } from './order';
import { toNext } from './passing';
import type {
  PetersonElected,
  PetersonElection,
  RingContext,
  RingMessageContext,
  RingState,
} from './types';

/** Becomes a candidate with the node's own ID as its temporary ID. */
export function begin(s: RingState, why: string, ctx: RingContext): void {
  ctx.rule('PD1');
  run(s, why, ctx);
  standFor(s, ownId(ctx), ctx);
}

/** Starts a phase by sending the temporary ID `tid` to the successor. */
function standFor(s: RingState, tid: number, ctx: RingContext): void {
  s.tid = tid;
  s.ntid = null;
  toNext({ type: 'ELECTION', id: tid, second: false }, 'right', ctx);
}

export function onElection(s: RingState, m: PetersonElection, ctx: RingMessageContext): void {
  // A non-participant joins the election before it handles its first message.
  if (!takesPart(s)) begin(s, 'asked', ctx);
  const { id, second } = m;
  if (ctx.when('PD5', s.status === 'outbid', { status: s.status })) {
    toNext({ type: 'ELECTION', id, second }, 'right', ctx);
    return;
  }
  if (second) {
    compare(s, id, ctx);
    return;
  }
  if (ctx.when('PD6', id === s.tid, { id, tid: s.tid })) {
    settleOn(s, id, id === ownId(ctx) ? 'ownId' : 'idReturned', ctx);
    toNext({ type: 'ELECTED', id, by: ctx.self }, 'right', ctx);
    return;
  }
  ctx.rule('PD2');
  s.ntid = id;
  toNext({ type: 'ELECTION', id, second: true }, 'right', ctx);
}

/**
 * The node advances to the next phase only if the previous candidate's ID outranks both its own
 * temporary ID and `nntid`, the ID before that.
 */
function compare(s: RingState, nntid: number, ctx: RingMessageContext): void {
  const { tid, ntid } = s;
  const isUnexpected = tid === null || ntid === null;
  ctx.when('PD8', isUnexpected, { ntid });
  if (isUnexpected) return;
  const isWorse = beats(tid, ntid, ctx) || beats(nntid, ntid, ctx);
  if (ctx.when('PD3', !isWorse, { ntid, tid, x: nntid })) {
    standFor(s, ntid, ctx);
    return;
  }
  ctx.rule('PD4');
  s.swallowed = tid;
  s.tid = null;
  s.ntid = null;
  giveWay(s, 'better', ctx);
}

export function onElected(s: RingState, m: PetersonElected, ctx: RingMessageContext): void {
  const { id, by } = m;
  if (ctx.when('PD9', by === ctx.self, { by })) return;
  ctx.rule('PD7');
  settleOn(s, id, id === ownId(ctx) ? 'ownId' : 'announced', ctx);
  toNext({ type: 'ELECTED', id, by }, 'right', ctx);
}
