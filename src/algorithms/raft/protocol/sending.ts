/**
 * AppendEntries as a leader sends it: to all, or to one server that lacks entries. Raft §5.3. When a lease
 * or ReadIndex counts heartbeats, every message to all opens a round, which the answers name again.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { slice } from '../../../lib/list';
import { countsRounds, renewLease } from './contact';
import { lastIndex, termAt } from './log';
import { belongs, otherVoters, others } from './members';
import { keepsLease } from './timing';
import type { Entry, RaftContext, RaftMessages, RaftState } from './types';

/** At most so many entries travel in one message; the rest follows when these are stored. */
export const MAX_ENTRIES = 64;

const NO_ENTRIES: readonly Entry[] = [];

type AppendEntriesMessage = { readonly type: 'AppendEntries' } & RaftMessages['AppendEntries'];

/** True if it belongs to the cluster and is to be sent more. */
export function lacksEntries(s: RaftState, peer: NodeId): boolean {
  return (getOwn(s.nextIndex, peer) ?? 1) <= lastIndex(s.stable.log) && belongs(s.members, peer);
}

/** AppendEntries to every other member, with up to `most` of the entries it lacks. */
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
  if (otherVoters(s, ctx).length === 0) renewLease(s, ctx); // Alone, nobody else has to answer.
}

/** To one server: what it lacks, as much as fits. */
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
  // What a snapshot stands for cannot be sent: a follower that lacks it refuses, and gets the snapshot.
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
