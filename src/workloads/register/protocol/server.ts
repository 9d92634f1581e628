/**
 * A register server. The leader serves reads and writes, and followers redirect users to it unless
 * reads are local. With quorums, a server promises to reject earlier leaders. The leader first
 * recovers the latest value from a majority, and acknowledges a write only once a majority has
 * stored it. Without quorums, the newest value wins, regardless of its writer. Start reading at
 * `onLeads`.
 */
import type {
  Context,
  LeaderBeliefChange,
  MessageContext,
  Micros,
  NodeEnv,
  NodeId,
  WithWorkloadParams,
} from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import { recordConditionForRules } from '../../../sdk/ruleConditionHelpers';
import { SERVER_MESSAGES, USER_MESSAGES } from './messages';
import type { Messages, Params, PendingOperation, ServerState, UserRequest } from './types';

type Timer = 'follow' | 'work';
type ServerContext = Context<Messages, Timer, WithWorkloadParams<Params>>;
type ServerMessageContext = MessageContext<Messages, Timer, WithWorkloadParams<Params>>;

/** Returns the number of acknowledgments required, including the leader's own. */
function getQuorumSize(ctx: ServerContext): number {
  return ctx.params.workload.quorum ? Math.floor(ctx.all.length / 2) + 1 : 1;
}

function onLeads(
  s: ServerState,
  { leader, mine, token }: LeaderBeliefChange,
  ctx: ServerContext,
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
function startFollowRound(s: ServerState, ctx: ServerContext): void {
  ctx.setTimer('follow', ctx.params.workload.waitUs);
  s.round += 1;
  s.askedUs = ctx.now;
  s.acks = tryFollowLeader(s, s.token, ctx) ? [ctx.self] : [];
  ctx.broadcast({ type: 'Follow', token: s.token, round: s.round });
  if (!completeFollowRound(s, ctx)) ctx.persist();
}

/** The leader counts toward its own quorum unless it has since promised a newer leader. */
function getSelfAck(s: ServerState, ctx: ServerContext): readonly NodeId[] {
  return ctx.params.workload.quorum && s.stable.promised > s.token ? [] : [ctx.self];
}

/**
 * If a quorum has agreed to follow this leader, extends its lease, counted from when the request
 * was sent. A new leader also replicates the value that it recovered. Returns true if it replicated
 * a value.
 */
function completeFollowRound(s: ServerState, ctx: ServerContext): boolean {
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

function onFollowDue(s: ServerState, ctx: ServerContext): void {
  if (!ctx.given('RL1', s.mine)) return;
  if (!s.ready) s.pending = [];
  const { reads } = ctx.params.workload;
  if (ctx.when('RL1', !s.ready || reads === 'lease', { reads })) startFollowRound(s, ctx);
}

function onFollowReply(
  s: ServerState,
  m: Messages['FollowReply'],
  ctx: ServerMessageContext,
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
  s: ServerState,
  rule: 'RL4' | 'RL6',
  matches: (one: PendingOperation) => boolean,
  ctx: ServerMessageContext,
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
function completeIfQuorum(s: ServerState, one: PendingOperation, ctx: ServerContext): void {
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

function replyToRead(s: ServerState, user: NodeId, op: number, ctx: ServerContext): void {
  ctx.send(user, { type: 'ReadReply', op, value: s.shown });
}

/** Stores and persists a new value, and sends it to all other servers. */
function replicateWrite(
  s: ServerState,
  user: NodeId | null,
  op: number,
  value: number,
  ctx: ServerContext,
): void {
  s.seq += 1;
  const { token, seq } = s;
  storeValueIfNewer(s, { token, seq, value }, ctx.params.workload.quorum);
  const acks = getSelfAck(s, ctx);
  const pending: PendingOperation = { what: 'write', user, op, seq, value, acks };
  s.pending = [...s.pending, pending];
  ctx.persist();
  ctx.broadcast({ type: 'Copy', token, seq, value });
  completeIfQuorum(s, pending, ctx);
}

/** True if this server answers the request itself instead of redirecting it. */
function canServe(s: ServerState, { value }: UserRequest, { reads }: Params): boolean {
  return (value === null && reads === 'local') || (s.mine && s.ready);
}

/** Queues a request that takes time to process. Redirects are sent immediately. */
function acceptRequest(s: ServerState, request: UserRequest, ctx: ServerContext): void {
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
function onWorkDone(s: ServerState, ctx: ServerContext): void {
  const [request, ...rest] = s.queue;
  s.queue = rest;
  if (rest.length > 0) ctx.setTimer('work', ctx.params.workload.workUs);
  if (request !== undefined) serve(s, request, ctx);
}

/** Redirects the user unless this server is a leader that has recovered the latest value. */
function checkReady(
  s: ServerState,
  { user, op }: UserRequest,
  rules: readonly string[],
  ctx: ServerContext,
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

function serve(s: ServerState, request: UserRequest, ctx: ServerContext): void {
  const { user, op, value } = request;
  if (value === null) serveRead(s, request, ctx);
  else if (checkReady(s, request, ['RL3'], ctx)) {
    ctx.rule('RL3');
    replicateWrite(s, user, op, value, ctx);
  }
}

const LEADER_READS = ['RL5', 'RL6'];

function serveRead(s: ServerState, request: UserRequest, ctx: ServerContext): void {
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
  const pending: PendingOperation = { what: 'read', user, op, round, acks: getSelfAck(s, ctx) };
  s.pending = [...s.pending, pending];
  ctx.broadcast({ type: 'Follow', token, round });
  completeIfQuorum(s, pending, ctx);
}

function onCopyReply(s: ServerState, m: Messages['CopyReply'], ctx: ServerMessageContext): void {
  const { mine } = s;
  const accepted = m.done && m.token === s.token;
  if (!ctx.given('RL4', mine, { mine }) || !ctx.given('RL4', accepted, { accepted })) return;
  recordAck(s, 'RL4', (one) => one.what === 'write' && one.seq === m.seq, ctx);
}

/**
 * True if the server may follow this leader: it has seen no newer leader, and has granted no
 * unexpired lease to a different one.
 */
function canFollow(s: ServerState, token: number, now: Micros, { quorum, reads }: Params): boolean {
  const { promised } = s.stable;
  if (!quorum) return true;
  if (token < promised) return false;
  const isBound = s.boundUntil !== null && now < s.boundUntil;
  return token === promised || !isBound || reads !== 'lease';
}

/**
 * Promises to follow the leader that has this fencing token, if the server may. The caller must
 * persist the state.
 */
function tryFollowLeader(s: ServerState, token: number, ctx: ServerContext): boolean {
  if (!canFollow(s, token, ctx.now, ctx.params.workload)) return false;
  s.stable.promised = Math.max(s.stable.promised, token);
  s.boundUntil = ctx.now + ctx.params.workload.leaseUs;
  return true;
}

function onFollow(s: ServerState, m: Messages['Follow'], ctx: ServerMessageContext): void {
  const { promised } = s.stable;
  const done = tryFollowLeader(s, m.token, ctx);
  ctx.when('RC1', done, { token: m.token, promised });
  ctx.when('RC2', !done, { token: m.token, promised });
  const { token, seq, value } = s.stable;
  if (done) ctx.persist();
  const { round, token: asked } = m;
  ctx.reply({ type: 'FollowReply', round, asked, done, token, seq, value });
}

/** True if the value that the leader sent is newer than the value that this server has stored. */
function isNewerCopy(s: ServerState, { token, seq }: Messages['Copy'], quorum: boolean): boolean {
  const { stable } = s;
  if (quorum) return token > stable.token || (token === stable.token && seq > stable.seq);
  return seq > stable.seq || (seq === stable.seq && token > stable.token);
}

/**
 * Stores the leader's copy if it is newer than the stored value. The caller must persist the state.
 */
function storeValueIfNewer(s: ServerState, copy: Messages['Copy'], quorum: boolean): void {
  if (!isNewerCopy(s, copy, quorum)) return;
  const { promised } = s.stable;
  const { token, seq, value } = copy;
  s.stable = { promised, token, seq, value };
}

function onCopy(s: ServerState, m: Messages['Copy'], ctx: ServerMessageContext): void {
  const { quorum } = ctx.params.workload;
  const { promised } = s.stable;
  const isStale = quorum && m.token < promised;
  if (ctx.when('RC2', isStale, { token: m.token, promised })) {
    ctx.reply({ type: 'CopyReply', token: m.token, seq: m.seq, done: false });
  }
  if (!ctx.when('RC3', !isStale, { token: m.token, promised })) return;
  s.stable.promised = Math.max(s.stable.promised, m.token);
  storeValueIfNewer(s, m, quorum);
  ctx.persist();
  ctx.reply({ type: 'CopyReply', token: m.token, seq: m.seq, done: true });
}

/**
 * The server may have granted a lease before it crashed, so it follows no other leader for a full
 * lease period.
 */
function onRestart(s: ServerState, ctx: ServerContext): void {
  s.boundUntil = ctx.now + ctx.params.workload.leaseUs;
}

export const server = defineLayer({
  manualStatus: true,
  ordered: true,
  messages: SERVER_MESSAGES,
  sends: USER_MESSAGES,
  initialState: (_env: NodeEnv<WithWorkloadParams<Params>>): ServerState => ({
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
  onRestart,
  onLeads,
  onMessage: {
    Write: (s, { op, value }, ctx) => acceptRequest(s, { user: ctx.from, op, value }, ctx),
    Read: (s, { op }, ctx) => acceptRequest(s, { user: ctx.from, op, value: null }, ctx),
    Follow: onFollow,
    FollowReply: onFollowReply,
    Copy: onCopy,
    CopyReply: onCopyReply,
  },
  onTimer: { follow: onFollowDue, work: onWorkDone },
});
