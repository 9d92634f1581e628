/**
 * Log compaction (Raft thesis 5.1): a server replaces applied entries with a snapshot, and a
 * follower that lacks compacted entries receives the snapshot instead.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { append, at, empty, forget } from '../../../lib/list';
import { termAt } from './log';
import { followerRole, membersIn } from './members';
import { becomeFollower, believe, resetElectionTimer, updateTerm } from './terms';
import type {
  AppendEntries,
  Entry,
  InstallSnapshot,
  Log,
  Machine,
  Members,
  RaftContext,
  RaftMessageContext,
  RaftState,
  Snapshot,
} from './types';

/**
 * Takes a snapshot and discards the applied entries once there are enough of them. The snapshot is
 * persisted with the next log write; a crash before then restores the entries.
 */
export function compact(s: RaftState, ctx: RaftContext): void {
  const { snapshotAfter } = ctx.params;
  if (snapshotAfter === null) return;
  const { lastApplied: index, machine, members, stable } = s;
  const first = stable.snapshot?.index ?? 0;
  // A snapshot must not include an uncommitted configuration.
  const isEnough = index - first >= snapshotAfter && members.index <= index;
  if (!ctx.when('SN1', isEnough, { count: index - first, snapshotAfter })) return;
  stable.snapshot = { index, machine, members };
  stable.log = forget(stable.log, index - 1);
}

/**
 * Loads the state machine from the snapshot. Later entries are applied once they are known to be
 * committed.
 */
export function restore(s: RaftState): void {
  const { snapshot } = s.stable;
  if (snapshot === null) return;
  s.machine = snapshot.machine;
  s.commitIndex = snapshot.index;
  s.lastApplied = snapshot.index;
}

// Leader

/**
 * True if a follower whose log matches at most up to `hint` needs entries that this server has
 * compacted.
 */
export function lacksSnapshot(
  { stable, matchIndex }: RaftState,
  from: NodeId,
  hint: number,
): boolean {
  const first = stable.snapshot?.index ?? 0;
  return hint < first && (getOwn(matchIndex, from) ?? 0) < first;
}

export function sendSnapshot(s: RaftState, to: NodeId, ctx: RaftContext): void {
  const { snapshot, log, currentTerm } = s.stable;
  if (snapshot === null) return;
  const { index, machine, members } = snapshot;
  ctx.rule('SN2', { index });
  ctx.send(to, {
    type: 'InstallSnapshot',
    term: currentTerm,
    leader: ctx.self,
    lastIndex: index,
    lastTerm: termAt(log, index),
    lastCommand: at(log, index - 1)?.command ?? null,
    machine: JSON.stringify(machine),
    members: JSON.stringify(members),
  });
}

// Follower

/**
 * A late message may contain entries that this server's snapshot already covers. They are known to
 * match, so they are removed.
 */
export function withoutKnown({ stable }: RaftState, m: AppendEntries): AppendEntries {
  const { snapshot, log } = stable;
  if (snapshot === null || m.prevIndex >= snapshot.index) return m;
  const { index } = snapshot;
  const last = m.prevIndex + m.entries.length;
  const entries = last <= index ? [] : m.entries.slice(index - m.prevIndex);
  return { ...m, prevIndex: index, prevTerm: termAt(log, index), entries };
}

/**
 * Keeps the entries after the snapshot if the log contains the snapshot's last entry. Otherwise
 * discards the whole log.
 */
function logAfter(log: Log, index: number, last: Entry): Log {
  if (termAt(log, index) === last.term) return forget(log, index - 1);
  const gone: Log = append(empty<Entry>(), ...Array.from({ length: index }, () => last));
  return forget(gone, index - 1);
}

export function onInstallSnapshot(s: RaftState, m: InstallSnapshot, ctx: RaftMessageContext): void {
  const termIsNew = updateTerm(s, m.term, m.leader, ctx);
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
  if (s.leaderHint !== m.leader) believe(s, m.leader, ctx);
  s.heardLeaderUs = ctx.now;
  resetElectionTimer(s, ctx);

  const { lastIndex: index, lastTerm, lastCommand } = m;
  const { commitIndex } = s;
  const isNews = ctx.when('SN3', index > commitIndex, { index, commitIndex });
  if (isNews) {
    const machine = JSON.parse(m.machine) as Machine;
    const members = JSON.parse(m.members) as Members;
    install(s, { index, machine, members }, { term: lastTerm, command: lastCommand }, ctx);
  }
  if (isNews || termIsNew) ctx.persist();
  ctx.reply({ ...reply, success: true, matchIndex: index });
}

function install(s: RaftState, snapshot: Snapshot, last: Entry, ctx: RaftContext): void {
  s.stable.log = logAfter(s.stable.log, snapshot.index, last);
  s.stable.snapshot = snapshot;
  restore(s);
  const role = followerRole(s.members, ctx.self);
  s.members = membersIn(s.stable, s.stable.log.length, ctx);
  if (role !== followerRole(s.members, ctx.self)) {
    ctx.becomes(followerRole(s.members, ctx.self), 'members');
  }
}
