/**
 * The leader's side of leadership transfer (thesis 3.10): it stops accepting requests, brings one
 * follower up to date and sends it TimeoutNow.
 */
import type { Json, CommandSkipReason, NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { getLastLogIndex } from './log';
import { getOtherVoters } from './clusterConfiguration';
import { sendMissingEntries } from './sendAppendEntries';
import { setRaftTimer } from './timers';
import type { RaftHandlerContext, RaftState } from './types';

function readTarget(args: Json): Json | undefined {
  const target = typeof args === 'object' && args !== null && 'to' in args ? args.to : args;
  return typeof target === 'number' ? String(target) : target;
}

/** Explains why a leadership transfer request was rejected (rule TL1). */
function explainRefusal(s: RaftState, args: Json, ctx: RaftHandlerContext): CommandSkipReason {
  const requested = readTarget(args);
  if (requested !== null && !ctx.all.some((id) => id === requested)) return 'unknownNode';
  if (s.role !== 'leader') return 'notLeader';
  return chooseLeadershipTransferTarget(s, args, findEligibleTargets(s, ctx)) === null
    ? 'noTransferee'
    : 'transferPending';
}

/**
 * Returns the requested follower or, if none is named, the one with the highest `matchIndex` (the
 * first on a tie).
 */
export function chooseLeadershipTransferTarget(
  s: RaftState,
  args: Json,
  peers: readonly NodeId[],
): NodeId | null {
  const requested = readTarget(args);
  if (requested !== null) return peers.find((peer) => peer === requested) ?? null;
  let best: NodeId | null = null;
  for (const peer of peers) {
    const peerMatchIndex = getOwnProperty(s.matchIndex, peer) ?? 0;
    if (best === null || peerMatchIndex > (getOwnProperty(s.matchIndex, best) ?? 0)) best = peer;
  }
  return best;
}

/**
 * Returns the other voters that may take over as leader. Voters that a pending membership change
 * removes or demotes are excluded, because they would have to step down again.
 */
function findEligibleTargets(s: RaftState, ctx: RaftHandlerContext): readonly NodeId[] {
  return getOtherVoters(s, ctx).filter((peer) => (s.wanted ?? s.members).voters.includes(peer));
}

/**
 * Handles the `transfer` action. The argument is `{"to": "n2"}`, `"n2"`, or null for the most
 * up-to-date follower.
 */
export function onTransferLeadership(s: RaftState, args: Json, ctx: RaftHandlerContext): void {
  const target = chooseLeadershipTransferTarget(s, args, findEligibleTargets(s, ctx));
  const { role } = s;
  const isRejected = role !== 'leader' || target === null || target === s.transferee;
  if (ctx.when('TL1', isRejected, { role, target }) || target === null)
    return ctx.refuse(explainRefusal(s, args, ctx));
  const hasAll = isTransferTargetCaughtUp(s, target);
  ctx.rule('TL2', { target, hasAll });
  s.transferee = target;
  setRaftTimer(s, 'transfer', ctx.params.electionTimeoutUsMin, ctx);
  if (hasAll) sendTimeoutNow(s, target, ctx);
  else sendMissingEntries(s, target, ctx);
}

/**
 * True if the transfer target has the leader's whole log and no membership change is waiting to be
 * appended.
 */
export function isTransferTargetCaughtUp(s: RaftState, target: NodeId): boolean {
  return (
    s.wanted === null &&
    (getOwnProperty(s.matchIndex, target) ?? 0) === getLastLogIndex(s.stable.log)
  );
}

/**
 * Tells the transfer target, which has the whole log, to start an election. From then on the target
 * can win at any time, even during the leader's lease.
 */
export function sendTimeoutNow(s: RaftState, target: NodeId, ctx: RaftHandlerContext): void {
  ctx.rule('TL3');
  s.handedOver = true;
  ctx.send(target, { type: 'TimeoutNow', term: s.stable.currentTerm, leader: ctx.self });
}

/**
 * The target did not take over in time, so the leader aborts the transfer and accepts requests
 * again.
 */
export function onLeadershipTransferTimeout(s: RaftState, ctx: RaftHandlerContext): void {
  if (s.transferee === null) return; // The timer was fired manually with no transfer in progress.
  ctx.rule('TL4', { target: s.transferee });
  s.transferee = null;
}
