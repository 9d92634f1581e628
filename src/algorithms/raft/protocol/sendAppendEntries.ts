/**
 * Builds and sends a leader's AppendEntries messages (Raft §5.3). When leases or ReadIndex are in
 * use, each broadcast starts a numbered round, which the replies echo.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { sliceList } from '../../../lib/persistentList';
import { usesHeartbeatRounds, renewLease } from './checkQuorumAndLease';
import { getLastLogIndex, getLogTermAt } from './log';
import { isClusterMember, getOtherVoters, getOtherMembers } from './clusterConfiguration';
import { usesLeaderLease } from './timers';
import type { LogEntry, RaftHandlerContext, RaftMessages, RaftState } from './types';

/**
 * The maximum number of log entries in one AppendEntries. The rest are sent after the follower
 * acknowledges these.
 */
export const MAX_ENTRIES_PER_MESSAGE = 64;

const NO_ENTRIES: readonly LogEntry[] = [];

type AppendEntriesMessage = { readonly type: 'AppendEntries' } & RaftMessages['AppendEntries'];

/** True if the peer is a cluster member and the leader has log entries left to send it. */
export function isPeerMissingEntries(s: RaftState, peer: NodeId): boolean {
  return (
    (getOwnProperty(s.nextIndex, peer) ?? 1) <= getLastLogIndex(s.stable.log) &&
    isClusterMember(s.members, peer)
  );
}

/**
 * Sends AppendEntries to every other member, with up to `maxEntries` of the entries that it lacks.
 */
export function broadcastAppendEntries(
  s: RaftState,
  maxEntries: number,
  ctx: RaftHandlerContext,
): void {
  startRound(s, ctx);
  let message: AppendEntriesMessage | null = null;
  let builtFor = 0;
  for (const peer of getOtherMembers(s, ctx)) {
    const next = getOwnProperty(s.nextIndex, peer) ?? 1;
    if (message === null || next !== builtFor) {
      message = buildAppendEntries(s, next, maxEntries, ctx);
      builtFor = next;
    }
    ctx.send(peer, message);
  }
  if (getOtherVoters(s, ctx).length === 0) renewLease(s, ctx); // A sole voter needs no acknowledgments.
}

/** Sends one server as many of its missing entries as fit in a message. */
export function sendMissingEntries(s: RaftState, to: NodeId, ctx: RaftHandlerContext): void {
  ctx.send(
    to,
    buildAppendEntries(s, getOwnProperty(s.nextIndex, to) ?? 1, MAX_ENTRIES_PER_MESSAGE, ctx),
  );
}

function startRound(s: RaftState, ctx: RaftHandlerContext): void {
  if (!usesHeartbeatRounds(ctx.params)) return;
  s.round += 1;
  if (!usesLeaderLease(ctx.params)) return;
  s.openRounds = [...s.openRounds, { round: s.round, sentUs: ctx.now }];
}

function buildAppendEntries(
  s: RaftState,
  next: number,
  maxEntries: number,
  ctx: RaftHandlerContext,
): AppendEntriesMessage {
  const { currentTerm, log, snapshot } = s.stable;
  // Compacted entries cannot be sent. A follower that lacks them rejects the message and then
  // receives the snapshot.
  const prevIndex = Math.max(next - 1, snapshot?.index ?? 0);
  const isEmpty = maxEntries === 0 || prevIndex === getLastLogIndex(log);
  const message: AppendEntriesMessage = {
    type: 'AppendEntries',
    term: currentTerm,
    leader: ctx.self,
    prevIndex,
    prevTerm: getLogTermAt(log, prevIndex),
    entries: isEmpty ? NO_ENTRIES : sliceList(log, prevIndex, prevIndex + maxEntries),
    leaderCommit: s.commitIndex,
  };
  return usesHeartbeatRounds(ctx.params) ? Object.assign(message, { round: s.round }) : message;
}
