/**
 * The leader's side of leadership transfer (thesis 3.10): it stops accepting requests, brings one
 * follower up to date and sends it TimeoutNow.
 */
import type { Json, NodeId } from '../../../engine/protocol';
import { getOtherVoters } from './configuration';
import { getLastIndex } from './log';
import { getMatchIndex } from './progress';
import { sendEntries } from './replication';
import { startTimer } from './timers';
import type { Ctx, RaftState } from './types';

/**
 * Handles the `transfer` action. The argument is `{"to": "n2"}`, `"n2"`, or null for the most
 * up-to-date follower.
 */
export function transferLeadership(s: RaftState, args: Json, ctx: Ctx): void {
  const requested = readTarget(args);
  const target = chooseTarget(s, requested, ctx);
  const { role } = s;
  const isRejected = role !== 'leader' || target === null || target === s.transferee;
  if (ctx.when('TL1', isRejected, { role, target }) || target === null) {
    if (requested !== null && !ctx.all.some((id) => id === requested))
      return ctx.refuse('unknownNode');
    if (role !== 'leader') return ctx.refuse('notLeader');
    return ctx.refuse(target === null ? 'noTransferee' : 'transferPending');
  }
  const hasAll = isReadyToTakeOver(s, target);
  ctx.rule('TL2', { target, hasAll });
  s.transferee = target;
  startTimer(s, 'transfer', ctx.params.electionTimeoutUsMin, ctx);
  if (hasAll) sendTimeoutNow(s, target, ctx);
  else sendEntries(s, target, ctx);
}

function readTarget(args: Json): Json | undefined {
  const target = typeof args === 'object' && args !== null && 'to' in args ? args.to : args;
  return typeof target === 'number' ? String(target) : target;
}

/**
 * Returns the requested voter or, if none is named, the one with the highest `matchIndex` (the
 * first on a tie).
 */
function chooseTarget(s: RaftState, requested: Json | undefined, ctx: Ctx): NodeId | null {
  // A voter that a pending membership change removes or demotes would have to step down again.
  const { voters } = s.pendingConfig ?? s.members;
  const eligible = getOtherVoters(s, ctx).filter((peer) => voters.includes(peer));
  if (requested !== null) return eligible.find((peer) => peer === requested) ?? null;
  let best: NodeId | null = null;
  for (const peer of eligible) {
    if (best === null || getMatchIndex(s, peer) > getMatchIndex(s, best)) best = peer;
  }
  return best;
}

/** True if the target has the leader's whole log and no membership change is waiting to be appended. */
export function isReadyToTakeOver(s: RaftState, target: NodeId): boolean {
  return s.pendingConfig === null && getMatchIndex(s, target) === getLastIndex(s.stable.log);
}

/**
 * Tells the transfer target, which has the whole log, to start an election. From then on the target
 * can win at any time, even during the leader's lease.
 */
export function sendTimeoutNow(s: RaftState, target: NodeId, ctx: Ctx): void {
  ctx.rule('TL3');
  s.handedOver = true;
  ctx.send(target, { type: 'TimeoutNow', term: s.stable.currentTerm, leader: ctx.self });
}

/**
 * The target did not take over in time, so the leader aborts the transfer and accepts requests
 * again.
 */
export function onTransferTimeout(s: RaftState, ctx: Ctx): void {
  if (s.transferee === null) return; // The timer was fired manually with no transfer in progress.
  ctx.rule('TL4', { target: s.transferee });
  s.transferee = null;
}
