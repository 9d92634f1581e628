/**
 * Log compaction (Raft thesis 5.1): a server replaces applied entries with a snapshot, and a
 * follower that lacks compacted entries receives the snapshot instead.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import {
  appendToList,
  getListItem,
  emptyList,
  discardListPrefix,
} from '../../../lib/persistentList';
import { getLogTermAt } from './log';
import { getFollowerDisplayRole, findLatestConfiguration } from './clusterConfiguration';
import {
  becomeFollower,
  setKnownLeader,
  resetElectionTimer,
  adoptHigherTerm,
} from './termHandling';
import type {
  AppendEntries,
  LogEntry,
  InstallSnapshot,
  RaftLog,
  KeyValueStore,
  ActiveClusterConfiguration,
  RaftHandlerContext,
  RaftMessageContext,
  RaftState,
  RaftSnapshot,
} from './types';

/**
 * Takes a snapshot and discards the applied entries once there are enough of them. The snapshot is
 * persisted with the next log write; a crash before then restores the entries.
 */
export function compactLogIfNeeded(s: RaftState, ctx: RaftHandlerContext): void {
  const { snapshotAfter } = ctx.params;
  if (snapshotAfter === null) return;
  const { lastApplied: index, machine, members, stable } = s;
  const first = stable.snapshot?.index ?? 0;
  // A snapshot must not include an uncommitted configuration.
  const isEnough = index - first >= snapshotAfter && members.index <= index;
  if (!ctx.when('SN1', isEnough, { count: index - first, snapshotAfter })) return;
  stable.snapshot = { index, machine, members };
  stable.log = discardListPrefix(stable.log, index - 1);
}

/**
 * Loads the state machine from the snapshot. Later entries are applied once they are known to be
 * committed.
 */
export function restoreFromSnapshot(s: RaftState): void {
  const { snapshot } = s.stable;
  if (snapshot === null) return;
  s.machine = snapshot.machine;
  s.commitIndex = snapshot.index;
  s.lastApplied = snapshot.index;
}

/**
 * True if the follower needs entries that this leader has compacted. `hint` is the highest index at
 * which their logs may match.
 */
export function doesFollowerNeedSnapshot(
  { stable, matchIndex }: RaftState,
  from: NodeId,
  hint: number,
): boolean {
  const first = stable.snapshot?.index ?? 0;
  return hint < first && (getOwnProperty(matchIndex, from) ?? 0) < first;
}

export function sendSnapshot(s: RaftState, to: NodeId, ctx: RaftHandlerContext): void {
  const { snapshot, log, currentTerm } = s.stable;
  if (snapshot === null) return;
  const { index, machine, members } = snapshot;
  ctx.rule('SN2', { index });
  ctx.send(to, {
    type: 'InstallSnapshot',
    term: currentTerm,
    leader: ctx.self,
    lastIndex: index,
    lastTerm: getLogTermAt(log, index),
    lastCommand: getListItem(log, index - 1)?.command ?? null,
    machine: JSON.stringify(machine),
    members: JSON.stringify(members),
  });
}

/**
 * Removes the entries that this server's snapshot already covers from a late AppendEntries. Those
 * entries are known to match.
 */
export function trimAppendEntriesToSnapshot(
  { stable }: RaftState,
  m: AppendEntries,
): AppendEntries {
  const { snapshot, log } = stable;
  if (snapshot === null || m.prevIndex >= snapshot.index) return m;
  const { index } = snapshot;
  const last = m.prevIndex + m.entries.length;
  const entries = last <= index ? [] : m.entries.slice(index - m.prevIndex);
  return { ...m, prevIndex: index, prevTerm: getLogTermAt(log, index), entries };
}

/**
 * Keeps the entries after the snapshot if the log contains the snapshot's last entry. Otherwise
 * discards the whole log.
 */
function getLogAfterSnapshot(log: RaftLog, index: number, last: LogEntry): RaftLog {
  if (getLogTermAt(log, index) === last.term) return discardListPrefix(log, index - 1);
  const placeholderLog: RaftLog = appendToList(
    emptyList<LogEntry>(),
    ...Array.from({ length: index }, () => last),
  );
  return discardListPrefix(placeholderLog, index - 1);
}

export function onInstallSnapshot(s: RaftState, m: InstallSnapshot, ctx: RaftMessageContext): void {
  const termIsNew = adoptHigherTerm(s, m.term, m.leader, ctx);
  const { currentTerm } = s.stable;
  const reply = { type: 'AppendEntriesReply', term: currentTerm, hint: null } as const;
  if (ctx.when('AE1', m.term < currentTerm, { asked: m.term, currentTerm })) {
    ctx.reply({ ...reply, success: false, matchIndex: 0 });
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

  const { lastIndex: index, lastTerm, lastCommand } = m;
  const { commitIndex } = s;
  const isNews = ctx.when('SN3', index > commitIndex, { index, commitIndex });
  if (isNews) {
    const machine = JSON.parse(m.machine) as KeyValueStore;
    const members = JSON.parse(m.members) as ActiveClusterConfiguration;
    installSnapshot(s, { index, machine, members }, { term: lastTerm, command: lastCommand }, ctx);
  }
  if (isNews || termIsNew) ctx.persist();
  ctx.reply({ ...reply, success: true, matchIndex: index });
}

function installSnapshot(
  s: RaftState,
  snapshot: RaftSnapshot,
  last: LogEntry,
  ctx: RaftHandlerContext,
): void {
  s.stable.log = getLogAfterSnapshot(s.stable.log, snapshot.index, last);
  s.stable.snapshot = snapshot;
  restoreFromSnapshot(s);
  const role = getFollowerDisplayRole(s.members, ctx.self);
  s.members = findLatestConfiguration(s.stable, s.stable.log.length, ctx);
  if (role !== getFollowerDisplayRole(s.members, ctx.self)) {
    ctx.becomes(getFollowerDisplayRole(s.members, ctx.self), 'members');
  }
}
