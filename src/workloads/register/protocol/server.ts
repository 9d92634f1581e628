/**
 * A register server. The leader serves reads and writes. With quorums, it first recovers the latest
 * value from a majority, and acknowledges a write only once a majority has stored it. Followers
 * redirect users to the leader, unless reads are local. Start reading at `onLeads`.
 */
import type {
  LeaderBeliefChange,
  NodeId,
  ProtocolLayer,
  WithWorkloadParams,
} from '../../../engine/protocol';
import { recordConditionForRules } from '../../../sdk/ruleConditionHelpers';
import {
  tryFollowLeader,
  storeValueIfNewer,
  onReplicateValue,
  onFollowLeaderRequest,
} from './replication';
import { REGISTER_SERVER_MESSAGE_SCHEMAS, REGISTER_USER_MESSAGE_SCHEMAS } from './messages';
import type {
  ReplicateValueReply,
  FollowLeaderReply,
  OperationAwaitingQuorum,
  RegisterReadRequest,
  RegisterParams,
  UserReadOrWriteRequest,
  RegisterServerContext,
  RegisterServerMessageContext,
  RegisterServerState,
  RegisterServerTimerName,
  RegisterServerMessages,
  RegisterWriteRequest,
} from './types';

/** Returns the number of acknowledgments required, including the leader's own. */
function getQuorumSize(ctx: RegisterServerContext): number {
  return ctx.params.workload.quorum ? Math.floor(ctx.all.length / 2) + 1 : 1;
}

function onLeads(
  s: RegisterServerState,
  { leader, mine, token }: LeaderBeliefChange,
  ctx: RegisterServerContext,
): void {
  s.leader = leader;
  s.mine = mine;
  s.ready = false;
  s.leaseEnd = null;
  s.pending = [];
  s.token = token ?? 0;
  // Start recovery from a zero-delay timer, because the step that elected this node may already be
  // writing to disk.
  if (mine) ctx.setTimer('follow', 0);
  else ctx.cancelTimer('follow');
}

/**
 * Asks all servers to follow this leader. The request repeats until a quorum agrees, and keeps
 * repeating if reads rely on a lease.
 */
function startFollowRound(s: RegisterServerState, ctx: RegisterServerContext): void {
  ctx.setTimer('follow', ctx.params.workload.waitUs);
  s.round += 1;
  s.askedUs = ctx.now;
  s.acks = tryFollowLeader(s, s.token, ctx) ? [ctx.self] : [];
  ctx.broadcast({ type: 'Follow', token: s.token, round: s.round });
  if (!completeFollowRound(s, ctx)) ctx.persist();
}

/** The leader counts toward its own quorum unless it has since promised a newer leader. */
function getSelfAck(s: RegisterServerState, ctx: RegisterServerContext): readonly NodeId[] {
  return ctx.params.workload.quorum && s.stable.promised > s.token ? [] : [ctx.self];
}

/**
 * If a quorum has agreed to follow this leader, extends its lease, counted from when the request
 * was sent. A new leader also replicates the value that it recovered. Returns true if it replicated
 * a value.
 */
function completeFollowRound(s: RegisterServerState, ctx: RegisterServerContext): boolean {
  const acks = s.acks.length;
  if (!ctx.given('RL2', acks >= getQuorumSize(ctx), { acks, needed: getQuorumSize(ctx) }))
    return false;
  s.leaseEnd = s.askedUs + ctx.params.workload.leaseUs;
  const isFirst = !s.ready && !s.pending.some(({ what }) => what === 'write');
  if (!ctx.when('RL2', isFirst, { isFirst })) return false;
  // The recovered value may not be on a majority yet, so the leader replicates it as its own first
  // write.
  const isSameOrder = !ctx.params.workload.quorum || s.stable.token === s.token;
  s.seq = isSameOrder ? s.stable.seq : 0;
  s.shownSeq = s.seq;
  replicateWrite(s, null, 0, s.stable.value, ctx);
  return true;
}

function onFollowDue(s: RegisterServerState, ctx: RegisterServerContext): void {
  if (!ctx.given('RL1', s.mine)) return;
  if (!s.ready) s.pending = [];
  const { reads } = ctx.params.workload;
  if (ctx.when('RL1', !s.ready || reads === 'lease', { reads })) startFollowRound(s, ctx);
}

function onFollowReply(
  s: RegisterServerState,
  m: FollowLeaderReply,
  ctx: RegisterServerMessageContext,
): void {
  const { quorum } = ctx.params.workload;
  const { mine } = s;
  const follows = m.done && m.asked === s.token;
  const isNew = follows && m.round === s.round && !s.acks.includes(ctx.from);
  if (ctx.given('RL2', mine, { mine }) && ctx.given('RL2', isNew, { isNew })) {
    // During recovery, adopt the newest value among the replies.
    if (!s.ready && s.pending.length === 0) storeValueIfNewer(s, m, quorum);
    s.acks = [...s.acks, ctx.from];
    completeFollowRound(s, ctx);
  }
  if (!ctx.given('RL6', mine, { mine }) || !ctx.given('RL6', follows, { follows })) return;
  recordAck(s, 'RL6', (one) => one.what === 'read' && one.round === m.round, ctx);
}

/** Counts the sender's reply toward the pending operation that it answers. */
function recordAck(
  s: RegisterServerState,
  rule: 'RL4' | 'RL6',
  matches: (one: OperationAwaitingQuorum) => boolean,
  ctx: RegisterServerMessageContext,
): void {
  const operation = s.pending.find(matches);
  const isAwaited = operation !== undefined;
  if (!ctx.given(rule, isAwaited, { isAwaited }) || !isAwaited) return;
  const acks = operation.acks.includes(ctx.from) ? operation.acks : [...operation.acks, ctx.from];
  const confirmed = { ...operation, acks };
  s.pending = s.pending.map((one) => (one === operation ? confirmed : one));
  completeIfQuorum(s, confirmed, ctx);
}

/** Completes a pending operation if a quorum has acknowledged it. */
function completeIfQuorum(
  s: RegisterServerState,
  one: OperationAwaitingQuorum,
  ctx: RegisterServerContext,
): void {
  const rule = one.what === 'read' ? 'RL6' : 'RL4';
  const acks = one.acks.length;
  if (!ctx.when(rule, acks >= getQuorumSize(ctx), { acks, needed: getQuorumSize(ctx) })) return;
  s.pending = s.pending.filter((other) => other !== one);
  if (one.what === 'read') {
    replyToRead(s, one.user, one.op, ctx);
    return;
  }
  s.ready = true;
  // Concurrent writes can complete out of order, so an older write must not replace a newer value.
  if (one.seq > s.shownSeq) {
    s.shown = one.value;
    s.shownSeq = one.seq;
  }
  if (one.user !== null) ctx.send(one.user, { type: 'WriteReply', op: one.op });
}

function replyToRead(
  s: RegisterServerState,
  user: NodeId,
  op: number,
  ctx: RegisterServerContext,
): void {
  ctx.send(user, { type: 'ReadReply', op, value: s.shown });
}

/** Stores and persists a new value, and sends it to all other servers. */
function replicateWrite(
  s: RegisterServerState,
  user: NodeId | null,
  op: number,
  value: number,
  ctx: RegisterServerContext,
): void {
  s.seq += 1;
  const { token, seq } = s;
  storeValueIfNewer(s, { token, seq, value }, ctx.params.workload.quorum);
  const pending: OperationAwaitingQuorum = {
    what: 'write',
    user,
    op,
    seq,
    value,
    acks: getSelfAck(s, ctx),
  };
  s.pending = [...s.pending, pending];
  ctx.persist();
  ctx.broadcast({ type: 'Copy', token, seq, value });
  completeIfQuorum(s, pending, ctx);
}

function onWrite(
  s: RegisterServerState,
  { op, value }: RegisterWriteRequest,
  ctx: RegisterServerMessageContext,
): void {
  acceptRequest(s, { user: ctx.from, op, value }, ctx);
}

function onRead(
  s: RegisterServerState,
  { op }: RegisterReadRequest,
  ctx: RegisterServerMessageContext,
): void {
  acceptRequest(s, { user: ctx.from, op, value: null }, ctx);
}

/** True if this server answers the request itself instead of redirecting it. */
function canServe(
  s: RegisterServerState,
  { value }: UserReadOrWriteRequest,
  { reads }: RegisterParams,
): boolean {
  return (value === null && reads === 'local') || (s.mine && s.ready);
}

/** Queues a request that takes time to process. Redirects are sent immediately. */
function acceptRequest(
  s: RegisterServerState,
  request: UserReadOrWriteRequest,
  ctx: RegisterServerContext,
): void {
  const { workload } = ctx.params;
  const { workUs } = workload;
  const isQueued = workUs > 0 && canServe(s, request, workload);
  if (!ctx.when('RL8', isQueued, { workUs, before: s.queue.length })) {
    serve(s, request, ctx);
    return;
  }
  s.queue = [...s.queue, request];
  if (s.queue.length === 1) ctx.setTimer('work', workUs);
}

/** Answers the request at the head of the queue and starts on the next. */
function onWorkDone(s: RegisterServerState, ctx: RegisterServerContext): void {
  const [request, ...rest] = s.queue;
  s.queue = rest;
  if (rest.length > 0) ctx.setTimer('work', ctx.params.workload.workUs);
  if (request !== undefined) serve(s, request, ctx);
}

/** Redirects the user unless this server is a leader that has recovered the latest value. */
function checkReady(
  s: RegisterServerState,
  { user, op }: UserReadOrWriteRequest,
  rules: readonly string[],
  ctx: RegisterServerContext,
): boolean {
  const { mine, ready } = s;
  if (
    recordConditionForRules(ctx, rules, mine, { mine }) &&
    recordConditionForRules(ctx, rules, ready, { ready })
  )
    return true;
  ctx.send(user, { type: 'Redirect', op, leader: mine ? null : s.leader });
  return false;
}

function serve(
  s: RegisterServerState,
  request: UserReadOrWriteRequest,
  ctx: RegisterServerContext,
): void {
  const { user, op, value } = request;
  if (value === null) serveRead(s, request, ctx);
  else if (checkReady(s, request, ['RL3'], ctx)) {
    ctx.rule('RL3');
    replicateWrite(s, user, op, value, ctx);
  }
}

const LEADER_READS = ['RL5', 'RL6'];

function serveRead(
  s: RegisterServerState,
  request: UserReadOrWriteRequest,
  ctx: RegisterServerContext,
): void {
  const { reads, quorum } = ctx.params.workload;
  const { user, op } = request;
  if (ctx.when('RL7', reads === 'local', { reads })) {
    ctx.send(user, { type: 'ReadReply', op, value: s.stable.value });
  }
  if (!recordConditionForRules(ctx, LEADER_READS, reads !== 'local', { reads })) return;
  if (!checkReady(s, request, LEADER_READS, ctx)) return;
  const { now } = ctx;
  const { leaseEnd } = s;
  const isLeased = leaseEnd !== null && now < leaseEnd;
  const isSure = !quorum || reads === 'leader' || (reads === 'lease' && isLeased);
  if (!ctx.when('RL5', !isSure, { isSure, now, leaseEnd })) {
    ctx.when('RL6', isSure, { isSure, now, leaseEnd });
    replyToRead(s, user, op, ctx);
    return;
  }
  s.round += 1;
  const { round, token } = s;
  const pending: OperationAwaitingQuorum = {
    what: 'read',
    user,
    op,
    round,
    acks: getSelfAck(s, ctx),
  };
  s.pending = [...s.pending, pending];
  ctx.broadcast({ type: 'Follow', token, round });
  completeIfQuorum(s, pending, ctx);
}

function onCopyReply(
  s: RegisterServerState,
  m: ReplicateValueReply,
  ctx: RegisterServerMessageContext,
): void {
  const { mine } = s;
  const accepted = m.done && m.token === s.token;
  if (!ctx.given('RL4', mine, { mine }) || !ctx.given('RL4', accepted, { accepted })) return;
  recordAck(s, 'RL4', (one) => one.what === 'write' && one.seq === m.seq, ctx);
}

/**
 * The server may have granted a lease before it crashed, so it follows no other leader for a full
 * lease period.
 */
function onRestart(s: RegisterServerState, ctx: RegisterServerContext): void {
  s.boundUntil = ctx.now + ctx.params.workload.leaseUs;
}

export const registerServerLayer: ProtocolLayer<
  RegisterServerState,
  RegisterServerMessages,
  RegisterServerTimerName,
  WithWorkloadParams<RegisterParams>
> = {
  plain: true,
  ordered: true,
  messages: REGISTER_SERVER_MESSAGE_SCHEMAS,
  sends: REGISTER_USER_MESSAGE_SCHEMAS,
  timers: ['follow', 'work'],
  suspect: '',
  init: () => ({
    stable: { promised: 0, token: 0, seq: 0, value: 0 },
    leader: null,
    mine: false,
    token: 0,
    ready: false,
    round: 0,
    askedUs: 0,
    acks: [],
    leaseEnd: null,
    boundUntil: null,
    seq: 0,
    shown: 0,
    shownSeq: 0,
    pending: [],
    queue: [],
  }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: () => undefined,
  onRestart,
  onLeads,
  on: {
    Write: onWrite,
    Read: onRead,
    Follow: onFollowLeaderRequest,
    FollowReply: onFollowReply,
    Copy: onReplicateValue,
    CopyReply: onCopyReply,
  },
  timeouts: { follow: onFollowDue, work: onWorkDone },
};
