/** The follower's side of log replication: the AppendEntries handler (Raft §5.3, Figure 2). */
import {
  compareEntriesWithLog,
  getLastLogIndex,
  mergeLeaderEntriesIntoLog,
  getLogTermAt,
} from './log';
import { commitAndApplyUpTo } from './stateMachine';
import { updateMembersFromLog } from './clusterConfiguration';
import { compactLogIfNeeded, trimAppendEntriesToSnapshot } from './snapshots';
import {
  becomeFollower,
  setKnownLeader,
  resetElectionTimer,
  adoptHigherTerm,
} from './termHandling';
import type { AppendEntries, AppendEntriesReply, RaftMessageContext, RaftState } from './types';

export function onAppendEntries(
  s: RaftState,
  received: AppendEntries,
  ctx: RaftMessageContext,
): void {
  const m = trimAppendEntriesToSnapshot(s, received);
  const termIsNew = adoptHigherTerm(s, m.term, m.leader, ctx);
  const { currentTerm, log } = s.stable;
  if (ctx.when('AE1', m.term < currentTerm, { asked: m.term, currentTerm })) {
    sendRejection(null, s, m, ctx);
    return;
  }
  if (s.role === 'leader') {
    ctx.note('second leader in this term, which is only possible if a vote was lost from disk');
    return;
  }
  if (ctx.when('AE2', s.role !== 'follower', { role: s.role })) {
    becomeFollower(s, currentTerm, 'concedes', ctx);
  }

  ctx.rule('AE3', { isNews: termIsNew || s.leaderHint !== m.leader });
  if (s.leaderHint !== m.leader) setKnownLeader(s, m.leader, ctx);
  s.heardLeaderUs = ctx.now;
  resetElectionTimer(s, ctx);

  const { prevIndex, prevTerm } = m;
  const found = getLogTermAt(log, prevIndex);
  if (ctx.when('AE4', found !== prevTerm, { prevIndex, prevTerm, found })) {
    if (termIsNew) ctx.persist();
    sendRejection(Math.min(getLastLogIndex(log), prevIndex - 1), s, m, ctx);
    return;
  }

  const logChanged = m.entries.length > 0 && storeEntries(s, m, ctx);
  if (termIsNew || logChanged) ctx.persist();
  const lastNew = prevIndex + m.entries.length;
  const committed = Math.min(m.leaderCommit, lastNew);
  const { commitIndex } = s;
  if (ctx.when('AE7', committed > commitIndex, { index: committed, commitIndex })) {
    commitAndApplyUpTo(s, committed);
    compactLogIfNeeded(s, ctx);
  }
  sendReply(m, { term: currentTerm, success: true, matchIndex: lastNew, hint: null }, ctx);
}

/** Deletes conflicting entries and appends missing ones. Returns true if the log changed. */
function storeEntries(s: RaftState, m: AppendEntries, ctx: RaftMessageContext): boolean {
  const found = compareEntriesWithLog(s.stable.log, m.prevIndex, m.entries);
  if (found.missingFrom === m.entries.length) return false; // The message is old or a duplicate.
  const { conflictIndex: first } = found;
  const last = m.prevIndex + m.entries.length;
  ctx.when('AE5', first !== 0, { first, last });
  ctx.rule('AE6', { last });
  s.stable.log = mergeLeaderEntriesIntoLog(s.stable.log, m.entries, found);
  updateMembersFromLog(s, first, m.entries, ctx);
  return true;
}

/**
 * Replies to AppendEntries, repeating the leader's heartbeat round number if the request had one.
 */
function sendReply(
  { round }: AppendEntries,
  { term, success, matchIndex, hint }: Omit<AppendEntriesReply, 'type'>,
  ctx: RaftMessageContext,
): void {
  const type = 'AppendEntriesReply';
  if (round === undefined) ctx.reply({ type, term, success, matchIndex, hint });
  else ctx.reply({ type, term, success, matchIndex, hint, round });
}

function sendRejection(
  hint: number | null,
  s: RaftState,
  m: AppendEntries,
  ctx: RaftMessageContext,
): void {
  sendReply(m, { term: s.stable.currentTerm, success: false, matchIndex: 0, hint }, ctx);
}
