/**
 * Log compaction: a server writes down what its entries come to and drops them, and a follower that lacks dropped
 * entries is sent that instead. Raft thesis 5.1.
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
 * Drops entries that have been applied, when there are enough of them. It is on disk with the next write of the log;
 * before that a crash brings back the entries.
 */
export function compact(s: RaftState, ctx: RaftContext): void {
  const { snapshotAfter } = ctx.params;
  if (snapshotAfter === null) return;
  const { lastApplied: index, machine, members, stable } = s;
  const first = stable.snapshot?.index ?? 0;
  // A configuration that is not committed belongs to the log alone.
  const isEnough = index - first >= snapshotAfter && members.index <= index;
  if (!ctx.when('SN1', isEnough, { count: index - first, snapshotAfter })) return;
  stable.snapshot = { index, machine, members };
  stable.log = forget(stable.log, index - 1);
}

/** After a restart the table is what the snapshot says; later entries are applied when they are known to be committed. */
export function restore(s: RaftState): void {
  const { snapshot } = s.stable;
  if (snapshot === null) return;
  s.machine = snapshot.machine;
  s.commitIndex = snapshot.index;
  s.lastApplied = snapshot.index;
}

// ---------------------------------------------------------------------------------- the leader

/** True if a follower whose log agrees up to `hint` at most lacks entries that are dropped here. */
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

// -------------------------------------------------------------------------------- the follower

/** Entries that the own snapshot stands for are known to agree: a late message may still bring them. */
export function withoutKnown({ stable }: RaftState, m: AppendEntries): AppendEntries {
  const { snapshot, log } = stable;
  if (snapshot === null || m.prevIndex >= snapshot.index) return m;
  const { index } = snapshot;
  const last = m.prevIndex + m.entries.length;
  const entries = last <= index ? [] : m.entries.slice(index - m.prevIndex);
  return { ...m, prevIndex: index, prevTerm: termAt(log, index), entries };
}

/** The log after a snapshot: what follows its last entry stays if that is there, else nothing does. */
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
