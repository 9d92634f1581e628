/**
 * Log compaction (Raft thesis 5.1): a server replaces applied entries with a snapshot, and a
 * follower that lacks compacted entries receives the snapshot instead.
 */
import {
  appendToList,
  discardListPrefix,
  emptyList,
} from '../../../lib/collections/persistentList';
import { adoptConfiguration, findLatestConfiguration } from './configuration';
import { getEntry, getTermAt } from './log';
import type {
  ActiveConfiguration,
  AppendEntries,
  Ctx,
  InstallSnapshot,
  KeyValueStore,
  Log,
  LogEntry,
  MessageCtx,
  RaftState,
  Snapshot,
} from './types';

/**
 * Takes a snapshot and discards the applied entries once there are enough of them. The snapshot is
 * persisted with the next log write; a crash before then restores the entries.
 */
export function compactLogIfNeeded(s: RaftState, ctx: Ctx): void {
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

/** Answers a follower that needs entries that this leader has compacted. */
export function sendSnapshot(s: RaftState, snapshot: Snapshot, ctx: MessageCtx): void {
  const { log, currentTerm } = s.stable;
  const { index, machine, members } = snapshot;
  ctx.rule('SN2', { index });
  ctx.send(ctx.from, {
    type: 'InstallSnapshot',
    term: currentTerm,
    leader: ctx.self,
    lastIndex: index,
    lastTerm: getTermAt(log, index),
    lastCommand: getEntry(log, index)?.command ?? null,
    machine: JSON.stringify(machine),
    members: JSON.stringify(members),
  });
}

export function installSnapshot(s: RaftState, m: InstallSnapshot, ctx: Ctx): void {
  const { lastIndex: index, lastTerm: term, lastCommand: command } = m;
  s.stable.log = getLogAfterSnapshot(s.stable.log, index, { term, command });
  s.stable.snapshot = {
    index,
    machine: JSON.parse(m.machine) as KeyValueStore,
    members: JSON.parse(m.members) as ActiveConfiguration,
  };
  restoreFromSnapshot(s);
  adoptConfiguration(s, findLatestConfiguration(s.stable, s.stable.log.length, ctx), ctx);
}

/**
 * Keeps the entries after the snapshot if the log contains the snapshot's last entry. Otherwise
 * discards the whole log.
 */
function getLogAfterSnapshot(log: Log, index: number, last: LogEntry): Log {
  if (getTermAt(log, index) === last.term) return discardListPrefix(log, index - 1);
  const placeholders = Array.from({ length: index }, () => last);
  return discardListPrefix(appendToList(emptyList(), ...placeholders), index - 1);
}

/**
 * Removes the entries that this server's snapshot already covers from a late AppendEntries. Those
 * entries are known to match.
 */
export function trimToSnapshot({ stable }: RaftState, m: AppendEntries): AppendEntries {
  const { snapshot, log } = stable;
  if (snapshot === null || m.prevIndex >= snapshot.index) return m;
  const { index } = snapshot;
  const last = m.prevIndex + m.entries.length;
  const entries = last <= index ? [] : m.entries.slice(index - m.prevIndex);
  return { ...m, prevIndex: index, prevTerm: getTermAt(log, index), entries };
}
