/** How a leader appends entries, sends them (Raft §5.3) and commits them (§5.4.2). */
import type { NodeId } from '../../../engine/protocol';
import { appendToList, sliceList } from '../../../lib/collections/persistentList';
import { getMajorityValue, getOtherMembers, getOtherVoters } from './configuration';
import { renewLease, startRound, usesRounds } from './lease';
import { getLastIndex, getTermAt } from './log';
import { getMatchIndex, getNextIndex } from './progress';
import { compactLogIfNeeded } from './snapshots';
import { EMPTY_LIST } from './state';
import { commitAndApplyUpTo } from './stateMachine';
import type { AppendEntries, Ctx, RaftState } from './types';

/**
 * The maximum number of log entries in one AppendEntries. The rest are sent after the follower
 * acknowledges these.
 */
export const MAX_ENTRIES_PER_MESSAGE = 64;

type AppendEntriesMessage = { readonly type: 'AppendEntries' } & AppendEntries;

/** Appends an entry to the leader's own log, and returns its index. A null command is a no-op. */
export function appendEntry(s: RaftState, command: string | null): number {
  s.stable.log = appendToList(s.stable.log, { term: s.stable.currentTerm, command });
  return getLastIndex(s.stable.log);
}

/** Sends and persists the entries that the leader has appended. Returns true if the commit index advanced. */
export function replicate(s: RaftState, ctx: Ctx): boolean {
  broadcastEntries(s, ctx);
  // Followers can store the entries in parallel with this write. The leader's own copy counts once
  // the write completes.
  ctx.persist();
  return advanceCommitIndex(s, ctx);
}

export function broadcastEntries(s: RaftState, ctx: Ctx): void {
  broadcast(s, MAX_ENTRIES_PER_MESSAGE, ctx);
}

export function broadcastHeartbeat(s: RaftState, ctx: Ctx): void {
  broadcast(s, 0, ctx);
}

/**
 * Sends AppendEntries to every other member, with up to `maxEntries` of the entries that it lacks.
 */
function broadcast(s: RaftState, maxEntries: number, ctx: Ctx): void {
  startRound(s, ctx);
  let message: AppendEntriesMessage | null = null;
  let builtFor = 0;
  for (const peer of getOtherMembers(s, ctx)) {
    const next = getNextIndex(s, peer);
    if (message === null || next !== builtFor) {
      message = buildAppendEntries(s, next, maxEntries, ctx);
      builtFor = next;
    }
    ctx.send(peer, message);
  }
  if (getOtherVoters(s, ctx).length === 0) renewLease(s, ctx); // A sole voter needs no acknowledgments.
}

/** True if the peer acknowledges, up to index `stored`, a message that had no room for all that it lacks. */
export function isLeftBehind(s: RaftState, peer: NodeId, stored: number): boolean {
  const next = getNextIndex(s, peer);
  return stored >= next && getLastIndex(s.stable.log) >= next + MAX_ENTRIES_PER_MESSAGE;
}

/** Sends one server as many of its missing entries as fit in a message. */
export function sendEntries(s: RaftState, to: NodeId, ctx: Ctx): void {
  ctx.send(to, buildAppendEntries(s, getNextIndex(s, to), MAX_ENTRIES_PER_MESSAGE, ctx));
}

function buildAppendEntries(
  s: RaftState,
  next: number,
  maxEntries: number,
  ctx: Ctx,
): AppendEntriesMessage {
  const { currentTerm, log, snapshot } = s.stable;
  // Compacted entries cannot be sent. A follower that lacks them rejects the message and then
  // receives the snapshot.
  const prevIndex = Math.max(next - 1, snapshot?.index ?? 0);
  const isEmpty = maxEntries === 0 || prevIndex === getLastIndex(log);
  const message: AppendEntriesMessage = {
    type: 'AppendEntries',
    term: currentTerm,
    leader: ctx.self,
    prevIndex,
    prevTerm: getTermAt(log, prevIndex),
    entries: isEmpty ? EMPTY_LIST : sliceList(log, prevIndex, prevIndex + maxEntries),
    leaderCommit: s.commitIndex,
  };
  return usesRounds(ctx.params) ? Object.assign(message, { round: s.round }) : message;
}

/**
 * Commits up to the highest index stored on a majority, but only if that entry is from the leader's
 * own term. The leader's whole log must be on disk. Returns true if the commit index advanced.
 */
export function advanceCommitIndex(s: RaftState, ctx: Ctx): boolean {
  const { commitIndex, members } = s;
  const { currentTerm, log } = s.stable;
  const index = getMajorityValue(members, (voter) =>
    voter === ctx.self ? getLastIndex(log) : getMatchIndex(s, voter),
  );
  if (!ctx.given('C1', index > commitIndex, { index, commitIndex })) return false;
  const entryTerm = getTermAt(log, index);
  if (!ctx.when('C1', entryTerm === currentTerm, { entryTerm, currentTerm })) {
    ctx.rule('C2');
    return false;
  }
  commitAndApplyUpTo(s, index);
  compactLogIfNeeded(s, ctx);
  return true;
}

/**
 * True if the leader has committed an entry from its own term. Only then does it know of all
 * earlier commits, and only then is a server without that entry unable to win an election.
 */
export function hasCommittedInCurrentTerm({ commitIndex, stable }: RaftState): boolean {
  return getTermAt(stable.log, commitIndex) === stable.currentTerm;
}
