/**
 * Builds and sends a leader's AppendEntries messages (Raft §5.3). When leases or ReadIndex are in
 * use, each broadcast starts a numbered round, which the replies echo.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { slice } from '../../../lib/list';
import { countsRounds, renewLease } from './contact';
import { lastIndex, termAt } from './log';
import { belongs, otherVoters, others } from './members';
import { keepsLease } from './timing';
import type { Entry, RaftContext, RaftMessages, RaftState } from './types';

/** Any remaining entries are sent once a full batch has been acknowledged. */
export const MAX_ENTRIES = 64;

const NO_ENTRIES: readonly Entry[] = [];

type AppendEntriesMessage = { readonly type: 'AppendEntries' } & RaftMessages['AppendEntries'];

/** True if the peer is a member and its `nextIndex` is within the leader's log. */
export function lacksEntries(s: RaftState, peer: NodeId): boolean {
  return (getOwn(s.nextIndex, peer) ?? 1) <= lastIndex(s.stable.log) && belongs(s.members, peer);
}

/**
 * Sends AppendEntries to every other member, with up to `maxEntries` of the entries that it lacks.
 */
export function sendToAll(s: RaftState, most: number, ctx: RaftContext): void {
  openRound(s, ctx);
  let message: AppendEntriesMessage | null = null;
  let builtFor = 0;
  for (const peer of others(s, ctx)) {
    const next = getOwn(s.nextIndex, peer) ?? 1;
    if (message === null || next !== builtFor) {
      message = appendEntriesFrom(s, next, most, ctx);
      builtFor = next;
    }
    ctx.send(peer, message);
  }
  if (otherVoters(s, ctx).length === 0) renewLease(s, ctx); // A sole voter needs no acknowledgments.
}

/** Sends one server as many of its missing entries as fit in a message. */
export function sendEntries(s: RaftState, to: NodeId, ctx: RaftContext): void {
  ctx.send(to, appendEntriesFrom(s, getOwn(s.nextIndex, to) ?? 1, MAX_ENTRIES, ctx));
}

function openRound(s: RaftState, ctx: RaftContext): void {
  if (!countsRounds(ctx.params)) return;
  s.round += 1;
  if (!keepsLease(ctx.params)) return;
  s.openRounds = [...s.openRounds, { round: s.round, sentUs: ctx.now }];
}

function appendEntriesFrom(
  s: RaftState,
  next: number,
  most: number,
  ctx: RaftContext,
): AppendEntriesMessage {
  const { currentTerm, log, snapshot } = s.stable;
  // Compacted entries cannot be sent. A follower that lacks them rejects the message and then
  // receives the snapshot.
  const prevIndex = Math.max(next - 1, snapshot?.index ?? 0);
  const isEmpty = most === 0 || prevIndex === lastIndex(log);
  const message: AppendEntriesMessage = {
    type: 'AppendEntries',
    term: currentTerm,
    leader: ctx.self,
    prevIndex,
    prevTerm: termAt(log, prevIndex),
    entries: isEmpty ? NO_ENTRIES : slice(log, prevIndex, prevIndex + most),
    leaderCommit: s.commitIndex,
  };
  return countsRounds(ctx.params) ? Object.assign(message, { round: s.round }) : message;
}
