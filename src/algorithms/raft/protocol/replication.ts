/**
 * The leader's side of log replication: becoming the leader, heartbeats, AppendEntries replies and
 * client requests (Raft §5.3).
 */
import type { Op } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { append } from '../../../lib/list';
import { goOn, isChanging } from './changing';
import { advanceCommit } from './committing';
import { beginContact, noteContact } from './contact';
import { lastIndex } from './log';
import { belongs, others } from './members';
import { mayPredateRemoval, recordAppend } from './progress';
import { answerReads, onRead, readsAside, take } from './reads';
import { MAX_ENTRIES, lacksEntries, sendEntries, sendToAll } from './sending';
import { lacksSnapshot, sendSnapshot } from './snapshots';
import { NO_FLAGS, NO_PEERS, NO_READS, NO_ROUNDS, NO_VOTES } from './state';
import { believe, updateTerm } from './terms';
import { setTimer } from './timing';
import { handOver, isCaughtUp } from './transfer';
import type {
  AppendEntriesReply,
  ByPeer,
  Entry,
  RaftContext,
  RaftMessageContext,
  RaftState,
} from './types';

/** Makes the election winner the leader and announces it immediately with AppendEntries. */
export function becomeLeader(s: RaftState, why: string, ctx: RaftContext): void {
  ctx.rule('L1');
  s.role = 'leader';
  s.votes = NO_VOTES;
  ctx.becomes('leader', why);
  believe(s, ctx.self, ctx);
  ctx.cancelTimer('election');
  s.electionTimeoutUs = 0;
  takeOffice(s, ctx);

  const needsEntry = ctx.when('L2', ctx.params.noop) || ctx.when('MC10', isChanging(s));
  if (needsEntry) {
    s.stable.log = append(s.stable.log, { term: s.stable.currentTerm, command: null });
  }
  setTimer(s, 'heartbeat', ctx.params.heartbeatUs, ctx);
  sendToAll(s, MAX_ENTRIES, ctx);
  if (needsEntry) {
    ctx.persist();
    advanceCommit(s, ctx);
  }
}

/**
 * A new leader optimistically assumes that every peer has its whole log (`nextIndex`), but has
 * confirmed none of it (`matchIndex`).
 */
export function takeOffice(s: RaftState, ctx: RaftContext): void {
  const next: { [node: string]: number } = {};
  const match: { [node: string]: number } = {};
  for (const peer of ctx.peers) {
    next[peer] = lastIndex(s.stable.log) + 1;
    match[peer] = 0;
  }
  s.nextIndex = next;
  s.matchIndex = match;
  s.overdue = NO_FLAGS;
  s.active = NO_FLAGS;
  s.answeredRound = NO_PEERS;
  s.openRounds = NO_ROUNDS;
  s.transferee = null;
  s.wanted = null;
  s.reading = NO_READS;
  beginContact(s, ctx);
}

/**
 * Heartbeats carry no entries, because entries are sent when they are appended. This avoids
 * resending the log to a crashed server on every heartbeat.
 */
export function onHeartbeat(s: RaftState, ctx: RaftContext): void {
  if (s.role !== 'leader') return; // The timer was fired manually on a server that is not the leader.
  ctx.rule('L3');
  setTimer(s, 'heartbeat', ctx.params.heartbeatUs, ctx);
  sendToAll(s, 0, ctx);

  const overdue: { [peer: string]: boolean } = {};
  for (const peer of others(s, ctx)) if (lacksEntries(s, peer)) overdue[peer] = true;
  s.overdue = overdue;
  goOn(s, ctx);
}

export function onAppendEntriesReply(
  s: RaftState,
  m: AppendEntriesReply,
  ctx: RaftMessageContext,
): void {
  if (updateTerm(s, m.term, null, ctx)) {
    ctx.persist();
    return;
  }
  const { role } = s;
  const { currentTerm } = s.stable;
  const isIgnored = role !== 'leader' || m.term < currentTerm || !belongs(s.members, ctx.from);
  if (ctx.when('AER1', isIgnored, { role, asked: m.term, currentTerm })) return;
  noteContact(s, ctx.from, m.round ?? 0, ctx);
  if (ctx.when('AER2', m.success)) onStored(s, m.matchIndex, ctx);
  else onRefused(s, m.hint ?? 0, ctx); // The hint is null only for a stale term, which is handled above.
  answerReads(s, ctx);
  goOn(s, ctx);
}

/** The follower has acknowledged the leader's log up to index `stored`. */
function onStored(s: RaftState, stored: number, ctx: RaftMessageContext): void {
  const match = getOwn(s.matchIndex, ctx.from) ?? 0;
  const next = getOwn(s.nextIndex, ctx.from) ?? 1;
  const isAhead = stored > match && !mayPredateRemoval(s, ctx.from, stored);
  if (isAhead) s.matchIndex = put(s.matchIndex, ctx.from, stored);
  if (stored >= next) s.nextIndex = put(s.nextIndex, ctx.from, stored + 1);
  // TimeoutNow is sent only once. If it is lost, the transfer fails.
  const isNews = isAhead && s.transferee === ctx.from;
  if (isNews && isCaughtUp(s, ctx.from)) handOver(s, ctx.from, ctx);
  if (isAhead && advanceCommit(s, ctx)) {
    sendToAll(s, MAX_ENTRIES, ctx); // Followers learn of the commit without waiting for a heartbeat.
    return;
  }
  if (!lacksEntries(s, ctx.from)) return;
  // The missing entries are already in flight, unless they did not fit in the last message or were
  // lost.
  const wasLeftBehind = stored >= next && lastIndex(s.stable.log) >= next + MAX_ENTRIES;
  if (!wasLeftBehind && getOwn(s.overdue, ctx.from) !== true) return;
  s.overdue = { ...s.overdue, [ctx.from]: false };
  sendEntries(s, ctx.from, ctx);
}

/** The follower failed the consistency check, so retry from an earlier index. */
function onRefused(s: RaftState, hint: number, ctx: RaftMessageContext): void {
  ctx.rule('AER3');
  if (lacksSnapshot(s, ctx.from, hint)) {
    sendSnapshot(s, ctx.from, ctx);
    return;
  }
  const lowest = (getOwn(s.matchIndex, ctx.from) ?? 0) + 1;
  const lowered = Math.max(lowest, hint + 1);
  if (lowered >= (getOwn(s.nextIndex, ctx.from) ?? 1)) return; // The rejection is late or a duplicate.
  s.nextIndex = put(s.nextIndex, ctx.from, lowered);
  if (lacksEntries(s, ctx.from)) sendEntries(s, ctx.from, ctx);
}

/** Handles a client request. Only the leader may append to its log. */
export function onRequest(s: RaftState, op: Op, ctx: RaftContext): void {
  const { leaderHint: leader } = s;
  const isAnybodys = 'get' in op && ctx.params.reads === 'local';
  if (!isAnybodys && ctx.when('CR2', s.role !== 'leader', { leader })) {
    ctx.note(leader === null ? 'rejected: leader unknown' : `rejected: redirected to ${leader}`);
    ctx.refuse('notLeader');
    return;
  }
  if ('get' in op && readsAside(ctx.params)) {
    onRead(s, op.get, ctx);
    return;
  }
  if (ctx.when('CR3', s.transferee !== null, { target: s.transferee })) {
    ctx.note(`rejected: transferring leadership to ${s.transferee}`);
    ctx.refuse('transferPending');
    return;
  }
  ctx.rule('CR1', { index: lastIndex(s.stable.log) + 1 });
  const entry: Entry = { term: s.stable.currentTerm, command: JSON.stringify(op) };
  s.stable.log = append(s.stable.log, entry);
  recordAppend(s, ctx);
  if ('get' in op) take(s, op.get, { round: null, index: lastIndex(s.stable.log) });
  sendToAll(s, MAX_ENTRIES, ctx);
  // Followers can store the entry in parallel with this write. The leader's own copy counts once
  // the write completes.
  ctx.persist();
  if (advanceCommit(s, ctx)) answerReads(s, ctx);
}

function put(map: ByPeer, node: string, value: number): ByPeer {
  return { ...map, [node]: value };
}
