/**
 * The leader's side of log replication: becoming the leader, heartbeats, AppendEntries replies and
 * client requests (Raft §5.3).
 */
import type { ClientOperation } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { appendToList } from '../../../lib/persistentList';
import { continueMembershipChange, isMembershipChangePending } from './membershipChanges';
import { advanceCommitIndex } from './commitRule';
import { startQuorumTracking, recordFollowerReply } from './checkQuorumAndLease';
import { getLastLogIndex } from './log';
import { isClusterMember, getOtherMembers } from './clusterConfiguration';
import { mayAckPredatePeerRemoval, recordLogAppendTime } from './peerProgressOnReconfig';
import { serveReadyReads, onClientRead, canReadBypassLog, enqueueRead } from './clientReads';
import {
  MAX_ENTRIES_PER_MESSAGE,
  isPeerMissingEntries,
  sendMissingEntries,
  broadcastAppendEntries,
} from './sendAppendEntries';
import { doesFollowerNeedSnapshot, sendSnapshot } from './snapshots';
import {
  EMPTY_PEER_FLAG_MAP,
  EMPTY_PEER_NUMBER_MAP,
  EMPTY_PENDING_READS,
  EMPTY_HEARTBEAT_ROUNDS,
  EMPTY_VOTE_MAP,
} from './state';
import { setKnownLeader, adoptHigherTerm } from './termHandling';
import { setRaftTimer } from './timers';
import { sendTimeoutNow, isTransferTargetCaughtUp } from './leadershipTransfer';
import type {
  AppendEntriesReply,
  NumberByPeer,
  LogEntry,
  RaftHandlerContext,
  RaftMessageContext,
  RaftState,
} from './types';

/** Makes the election winner the leader and announces it immediately with AppendEntries. */
export function becomeLeader(s: RaftState, why: string, ctx: RaftHandlerContext): void {
  ctx.rule('L1');
  s.role = 'leader';
  s.votes = EMPTY_VOTE_MAP;
  ctx.becomes('leader', why);
  setKnownLeader(s, ctx.self, ctx);
  ctx.cancelTimer('election');
  s.electionTimeoutUs = 0;
  initLeaderState(s, ctx);

  const needsEntry =
    ctx.when('L2', ctx.params.noop) || ctx.when('MC10', isMembershipChangePending(s));
  if (needsEntry) {
    s.stable.log = appendToList(s.stable.log, { term: s.stable.currentTerm, command: null });
  }
  setRaftTimer(s, 'heartbeat', ctx.params.heartbeatUs, ctx);
  broadcastAppendEntries(s, MAX_ENTRIES_PER_MESSAGE, ctx);
  if (needsEntry) {
    ctx.persist();
    advanceCommitIndex(s, ctx);
  }
}

/**
 * A new leader optimistically assumes that every peer has its whole log (`nextIndex`), but has
 * confirmed none of it (`matchIndex`).
 */
export function initLeaderState(s: RaftState, ctx: RaftHandlerContext): void {
  const next: { [node: string]: number } = {};
  const match: { [node: string]: number } = {};
  for (const peer of ctx.peers) {
    next[peer] = getLastLogIndex(s.stable.log) + 1;
    match[peer] = 0;
  }
  s.nextIndex = next;
  s.matchIndex = match;
  s.overdue = EMPTY_PEER_FLAG_MAP;
  s.active = EMPTY_PEER_FLAG_MAP;
  s.answeredRound = EMPTY_PEER_NUMBER_MAP;
  s.openRounds = EMPTY_HEARTBEAT_ROUNDS;
  s.transferee = null;
  s.wanted = null;
  s.reading = EMPTY_PENDING_READS;
  startQuorumTracking(s, ctx);
}

/**
 * Heartbeats carry no entries, because entries are sent when they are appended. This avoids
 * resending the log to a crashed server on every heartbeat.
 */
export function onHeartbeatTimer(s: RaftState, ctx: RaftHandlerContext): void {
  if (s.role !== 'leader') return; // The timer was fired manually on a server that is not the leader.
  ctx.rule('L3');
  setRaftTimer(s, 'heartbeat', ctx.params.heartbeatUs, ctx);
  broadcastAppendEntries(s, 0, ctx);

  const overdue: { [peer: string]: boolean } = {};
  for (const peer of getOtherMembers(s, ctx))
    if (isPeerMissingEntries(s, peer)) overdue[peer] = true;
  s.overdue = overdue;
  continueMembershipChange(s, ctx);
}

export function onAppendEntriesReply(
  s: RaftState,
  m: AppendEntriesReply,
  ctx: RaftMessageContext,
): void {
  if (adoptHigherTerm(s, m.term, null, ctx)) {
    ctx.persist();
    return;
  }
  const { role } = s;
  const { currentTerm } = s.stable;
  const isIgnored =
    role !== 'leader' || m.term < currentTerm || !isClusterMember(s.members, ctx.from);
  if (ctx.when('AER1', isIgnored, { role, asked: m.term, currentTerm })) return;
  recordFollowerReply(s, ctx.from, m.round ?? 0, ctx);
  if (ctx.when('AER2', m.success)) onAppendSuccess(s, m.matchIndex, ctx);
  else onAppendRejected(s, m.hint ?? 0, ctx); // `hint` is never null here. A rejection has no hint only if it is for a stale term, which is handled above.
  serveReadyReads(s, ctx);
  continueMembershipChange(s, ctx);
}

/** The follower has acknowledged the leader's log up to index `stored`. */
function onAppendSuccess(s: RaftState, stored: number, ctx: RaftMessageContext): void {
  const match = getOwnProperty(s.matchIndex, ctx.from) ?? 0;
  const next = getOwnProperty(s.nextIndex, ctx.from) ?? 1;
  const isAhead = stored > match && !mayAckPredatePeerRemoval(s, ctx.from, stored);
  if (isAhead) s.matchIndex = withPeerValue(s.matchIndex, ctx.from, stored);
  if (stored >= next) s.nextIndex = withPeerValue(s.nextIndex, ctx.from, stored + 1);
  // TimeoutNow is sent only once. If it is lost, the transfer fails.
  const isTransfereeAhead = isAhead && s.transferee === ctx.from;
  if (isTransfereeAhead && isTransferTargetCaughtUp(s, ctx.from)) sendTimeoutNow(s, ctx.from, ctx);
  if (isAhead && advanceCommitIndex(s, ctx)) {
    broadcastAppendEntries(s, MAX_ENTRIES_PER_MESSAGE, ctx); // Followers learn of the commit without waiting for a heartbeat.
    return;
  }
  if (!isPeerMissingEntries(s, ctx.from)) return;
  // The missing entries are already in flight, unless they did not fit in the last message or were
  // lost.
  const wasLeftBehind =
    stored >= next && getLastLogIndex(s.stable.log) >= next + MAX_ENTRIES_PER_MESSAGE;
  if (!wasLeftBehind && getOwnProperty(s.overdue, ctx.from) !== true) return;
  s.overdue = { ...s.overdue, [ctx.from]: false };
  sendMissingEntries(s, ctx.from, ctx);
}

/** The follower failed the consistency check, so retry from an earlier index. */
function onAppendRejected(s: RaftState, hint: number, ctx: RaftMessageContext): void {
  ctx.rule('AER3');
  if (doesFollowerNeedSnapshot(s, ctx.from, hint)) {
    sendSnapshot(s, ctx.from, ctx);
    return;
  }
  const lowest = (getOwnProperty(s.matchIndex, ctx.from) ?? 0) + 1;
  const lowered = Math.max(lowest, hint + 1);
  if (lowered >= (getOwnProperty(s.nextIndex, ctx.from) ?? 1)) return; // The rejection is late or a duplicate.
  s.nextIndex = withPeerValue(s.nextIndex, ctx.from, lowered);
  if (isPeerMissingEntries(s, ctx.from)) sendMissingEntries(s, ctx.from, ctx);
}

/** Handles a client request. Only the leader may append to its log. */
export function onClientRequest(s: RaftState, op: ClientOperation, ctx: RaftHandlerContext): void {
  const { leaderHint: leader } = s;
  const isLocalRead = 'get' in op && ctx.params.reads === 'local';
  if (!isLocalRead && ctx.when('CR2', s.role !== 'leader', { leader })) {
    ctx.note(leader === null ? 'rejected: leader unknown' : `rejected: redirected to ${leader}`);
    ctx.refuse('notLeader');
    return;
  }
  if ('get' in op && canReadBypassLog(ctx.params)) {
    onClientRead(s, op.get, ctx);
    return;
  }
  if (ctx.when('CR3', s.transferee !== null, { target: s.transferee })) {
    ctx.note(`rejected: transferring leadership to ${s.transferee}`);
    ctx.refuse('transferPending');
    return;
  }
  ctx.rule('CR1', { index: getLastLogIndex(s.stable.log) + 1 });
  const entry: LogEntry = { term: s.stable.currentTerm, command: JSON.stringify(op) };
  s.stable.log = appendToList(s.stable.log, entry);
  recordLogAppendTime(s, ctx);
  if ('get' in op) enqueueRead(s, op.get, { round: null, index: getLastLogIndex(s.stable.log) });
  broadcastAppendEntries(s, MAX_ENTRIES_PER_MESSAGE, ctx);
  // Followers can store the entry in parallel with this write. The leader's own copy counts once
  // the write completes.
  ctx.persist();
  if (advanceCommitIndex(s, ctx)) serveReadyReads(s, ctx);
}

function withPeerValue(map: NumberByPeer, node: string, value: number): NumberByPeer {
  return { ...map, [node]: value };
}
