/**
 * Leadership transfer: the leader takes no more requests, brings one follower up to date and tells it to
 * stand for election at once. Thesis 3.10. How the follower does so is in `suspicion.ts`.
 */
import type { Json, Missed, NodeId } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { lastIndex } from './log';
import { otherVoters } from './members';
import { sendEntries } from './sending';
import { setTimer } from './timing';
import type { RaftContext, RaftState } from './types';

function readTarget(args: Json): Json | undefined {
  return typeof args === 'object' && args !== null && 'to' in args ? args.to : args;
}

/** Why rule TL1 applied. */
function explainRefusal(s: RaftState, args: Json, ctx: RaftContext): Missed {
  const named = readTarget(args);
  if (named !== null && !ctx.all.some((id) => id === named)) return 'unknownNode';
  if (s.role !== 'leader') return 'notLeader';
  return targetOf(s, args, findEligible(s, ctx)) === null ? 'noTransferee' : 'transferPending';
}

/** The follower that is meant; nobody named: the one that is furthest, the first of equals. */
export function targetOf(s: RaftState, args: Json, peers: readonly NodeId[]): NodeId | null {
  const named = readTarget(args);
  if (named !== null) return peers.find((peer) => peer === named) ?? null;
  let best: NodeId | null = null;
  for (const peer of peers) {
    const reached = getOwn(s.matchIndex, peer) ?? 0;
    if (best === null || reached > (getOwn(s.matchIndex, best) ?? 0)) best = peer;
  }
  return best;
}

/** The other voters, except those that a pending change removes or demotes: they would have to step down again. */
function findEligible(s: RaftState, ctx: RaftContext): readonly NodeId[] {
  return otherVoters(s, ctx).filter((peer) => (s.wanted ?? s.members).voters.includes(peer));
}

/** The action `transfer`, to `{"to": "n2"}`, to `"n2"` or to whoever is furthest. */
export function onTransfer(s: RaftState, args: Json, ctx: RaftContext): void {
  const target = targetOf(s, args, findEligible(s, ctx));
  const { role } = s;
  const isNothing = role !== 'leader' || target === null || target === s.transferee;
  if (ctx.when('TL1', isNothing, { role, target }) || target === null)
    return ctx.refuse(explainRefusal(s, args, ctx));
  const hasAll = isCaughtUp(s, target);
  ctx.rule('TL2', { target, hasAll });
  s.transferee = target;
  setTimer(s, 'transfer', ctx.params.electionTimeoutUsMin, ctx);
  if (hasAll) handOver(s, target, ctx);
  else sendEntries(s, target, ctx);
}

/** True if the target has the whole log, and no accepted change is still waiting to be appended. */
export function isCaughtUp(s: RaftState, target: NodeId): boolean {
  return s.wanted === null && (getOwn(s.matchIndex, target) ?? 0) === lastIndex(s.stable.log);
}

/** The follower has the whole log. From here on it may win at any time, whatever a lease says. */
export function handOver(s: RaftState, target: NodeId, ctx: RaftContext): void {
  ctx.rule('TL3');
  s.handedOver = true;
  ctx.send(target, { type: 'TimeoutNow', term: s.stable.currentTerm, leader: ctx.self });
}

/** It has not taken over in time: back to work. */
export function onTransferTimer(s: RaftState, ctx: RaftContext): void {
  if (s.transferee === null) return; // Fired by hand where nothing is transferred.
  ctx.rule('TL4', { target: s.transferee });
  s.transferee = null;
}
