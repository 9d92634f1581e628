/**
 * The etcd server. It builds the database from the Raft log, and the Raft leader also renews and
 * expires leases (as etcd's "primary lessor"). Based on etcd-io/etcd server/lease/lessor.go
 * (leases, expiry, promotion) and server/etcdserver (proposals).
 */
import type { Micros } from '../../../engine/protocol';
import {
  STORE_REPLICA_ROLE_NAMES,
  takePendingRequest,
  proposeRaftCommand,
  applyRaftRoleChange,
} from '../../shared/raftStoreReplicaHelpers';
import {
  applyEtcdDatabaseCommand,
  getElectionQueueHead,
  getElectionQueue,
} from './replicatedStateMachine';
import type { EtcdCommandResult } from './replicatedStateMachine';
import type {
  EtcdLogCommand,
  EtcdDatabase,
  LeaseExpiry,
  LeaseKeepAliveRequest,
  ObservedLeader,
  EtcdServerContext,
  EtcdServerMessageContext,
  EtcdServerState,
  WatchRequest,
} from './types';

/** Only the Raft log survives a crash. All other state is rebuilt from it. */
export function createServerStartHandler(call: 'start' | 'restart') {
  return (_s: EtcdServerState, ctx: EtcdServerContext): void => {
    ctx.rule('SV1');
    ctx.becomes(STORE_REPLICA_ROLE_NAMES.follower, call);
    ctx.down({ call });
  };
}

/** Starts or stops tracking lease expiry, which only the Raft leader does. */
export function onEtcdRaftRoleChange(
  s: EtcdServerState,
  update: object,
  ctx: EtcdServerContext,
): void {
  const change = applyRaftRoleChange(s, update, ctx);
  if (change === 'won') {
    ctx.rule('SV2');
    // Only the previous Raft leader knew the last renewal times, so every lease gets its full TTL
    // again.
    s.expiries = s.database.leases.map(({ lease, ttlUs }) => createExpiry(lease, ttlUs, ctx.now));
    ctx.setTimer('expiry', ctx.params.checkUs);
  }
  if (change === 'lost') {
    ctx.rule('SV3');
    s.expiries = [];
    s.parked = [];
    ctx.cancelTimer('expiry');
  }
}

function createExpiry(lease: number, ttlUs: Micros, now: Micros): LeaseExpiry {
  return { lease, fromUs: now, endUs: now + ttlUs, revoking: false };
}

/**
 * Returns true if this server is the Raft leader. Otherwise it replies `NotLeader` and, if it can
 * name the leader, drops the client's watches.
 */
function ensureRaftLeader(s: EtcdServerState, ctx: EtcdServerMessageContext): boolean {
  if (!ctx.when('SV4', s.role !== 'leader')) return true;
  if (s.leader !== null) {
    s.observers = s.observers.filter((client) => client !== ctx.from);
    s.watchers = s.watchers.filter(({ client }) => client !== ctx.from);
  }
  ctx.reply({ type: 'NotLeader', leader: s.leader });
  return false;
}

/** Creates a handler that proposes a request to Raft and replies once it is applied. */
export function createReplicatedRequestHandler<M extends { readonly number: number }>(
  op: Exclude<EtcdLogCommand['op'], 'expire'>,
) {
  return (s: EtcdServerState, m: M, ctx: EtcdServerMessageContext): void => {
    if (!ensureRaftLeader(s, ctx)) return;
    ctx.rule('SV5');
    // A client that requests a new lease knows of no leader yet, which revision 0 indicates.
    registerObserver(s, op === 'grant' ? 0 : null, ctx);
    const { lease, rev, value, ttl } = m as Partial<{
      readonly lease: number;
      readonly rev: number;
      readonly value: string;
      readonly ttl: Micros;
    }>;
    const ttlUs = ttl === undefined ? undefined : Math.max(ttl, ctx.params.ttlLeastUs);
    const fields = { lease, rev, value, ttlUs };
    proposeRaftCommand(
      s,
      { op, from: ctx.from, number: m.number, ...fields } as EtcdLogCommand,
      ctx,
    );
  };
}

/**
 * Subscribes the client to leader changes, and sends it the current leader if it knows a different
 * one. `seen` is the revision of the leader that the client knows: 0 for none, or null if not
 * reported.
 */
function registerObserver(
  s: EtcdServerState,
  seen: number | null,
  ctx: EtcdServerMessageContext,
): void {
  const isKnown = s.observers.includes(ctx.from);
  if (!isKnown) s.observers = [...s.observers, ctx.from];
  const rev = getElectionQueueHead(s.database)?.rev ?? 0;
  if (isKnown ? seen !== null && seen !== rev : seen !== rev) sendLeaderUpdate(s, [ctx.from], ctx);
}

function sendLeaderUpdate(
  s: EtcdServerState,
  clients: readonly string[],
  ctx: EtcdServerContext,
): void {
  const first = getElectionQueueHead(s.database);
  const update = { rev: first?.rev ?? 0, owner: first?.owner ?? null, value: first?.value ?? '' };
  for (const client of clients) ctx.send(client, { type: 'Leader', ...update });
}

/** Applies one committed Raft log entry. */
export function onEtcdApplyLogEntry(
  s: EtcdServerState,
  entry: object,
  ctx: EtcdServerContext,
): void {
  const { command: text } = entry as { readonly command: string | null };
  s.applied += 1;
  ctx.rule('AP1');
  if (text === null) return;
  const command = JSON.parse(text) as EtcdLogCommand;
  const previous = s.database;
  const { database, result } = applyEtcdDatabaseCommand(previous, command);
  s.database = database;
  if (s.role === 'leader') {
    if (result.op === 'grant') {
      s.expiries = [...s.expiries, createExpiry(result.lease, result.ttlUs, ctx.now)];
    }
    if (takePendingRequest(s, command)) replyToCommand(command, result, ctx);
  }
  if (ctx.when('LE2', database.leases.length < previous.leases.length)) handleRevokedLeases(s, ctx);
  notifyWatchers(s, previous, ctx);
}

function replyToCommand(
  command: EtcdLogCommand,
  result: EtcdCommandResult,
  ctx: EtcdServerContext,
): void {
  if (command.op === 'expire') return;
  const { from: to, number } = command;
  switch (result.op) {
    case 'grant':
      ctx.send(to, { type: 'LeaseGrantReply', number, lease: result.lease, ttl: result.ttlUs });
      return;
    case 'create':
      ctx.send(to, { type: 'CampaignReply', number, rev: result.rev, value: result.value });
      return;
    case 'range': {
      const { before, mine } = result;
      const owner = before?.owner ?? null;
      ctx.send(to, { type: 'RangeReply', number, before: before?.createRev ?? 0, owner, mine });
      return;
    }
    case 'proclaim':
      ctx.send(to, { type: 'ProclaimReply', number, done: result.done, rev: result.rev });
      return;
    case 'resign':
      ctx.send(to, { type: 'ResignReply', number, done: result.done, rev: result.rev });
      return;
    case 'close':
      ctx.send(to, { type: 'LeaseRevokeReply', number });
      return;
    case 'expire':
      return;
  }
}

/**
 * Stops tracking revoked leases and rejects the keep-alives that were waiting for the revocation.
 */
function handleRevokedLeases(s: EtcdServerState, ctx: EtcdServerContext): void {
  const isGone = (lease: number): boolean => !s.database.leases.some((one) => one.lease === lease);
  s.expiries = s.expiries.filter(({ lease }) => !isGone(lease));
  for (const { from, lease } of s.parked.filter((one) => isGone(one.lease))) {
    ctx.send(from, { type: 'LeaseKeepAliveReply', lease, ttl: 0 });
  }
  s.parked = s.parked.filter((one) => !isGone(one.lease));
}

/**
 * Notifies the clients that watch a deleted key. If the first key in the election queue changed,
 * also notifies all clients that observe the leader.
 */
function notifyWatchers(s: EtcdServerState, previous: EtcdDatabase, ctx: EtcdServerContext): void {
  const woken = s.watchers.filter(({ rev }) => isGone(s.database, rev));
  if (ctx.when('WA2', woken.length > 0)) {
    s.watchers = s.watchers.filter(({ rev }) => !isGone(s.database, rev));
    for (const { client, rev } of woken) ctx.send(client, { type: 'Deleted', rev });
  }
  if (!hasLeaderChanged(getElectionQueueHead(previous), getElectionQueueHead(s.database))) return;
  if (ctx.when('OB1', s.observers.length > 0)) sendLeaderUpdate(s, s.observers, ctx);
}

/** True if no election key has this create revision. */
function isGone(database: EtcdDatabase, rev: number): boolean {
  return !getElectionQueue(database).some(({ createRev }) => createRev === rev);
}

/** True if the election leader or its value changed. */
function hasLeaderChanged(
  previous: ObservedLeader | null,
  current: ObservedLeader | null,
): boolean {
  return previous?.rev !== current?.rev || previous?.value !== current?.value;
}

/** Only the Raft leader renews leases, because expiry is measured on its clock. */
export function onLeaseKeepAlive(
  s: EtcdServerState,
  m: LeaseKeepAliveRequest,
  ctx: EtcdServerMessageContext,
): void {
  if (!ensureRaftLeader(s, ctx)) return;
  const { lease } = m;
  registerObserver(s, m.seen, ctx);
  if (m.waits !== null) registerWatch(s, m.waits, ctx);
  const known = s.expiries.find((one) => one.lease === lease);
  if (ctx.when('LK1', known === undefined, { lease }) || known === undefined) {
    ctx.reply({ type: 'LeaseKeepAliveReply', lease, ttl: 0 });
    return;
  }
  // A lease that has expired on the Raft leader's clock can no longer be renewed.
  const isExpired = known.revoking || ctx.now >= known.endUs;
  if (ctx.when('LK2', isExpired, { leftMs: Math.max(0, known.endUs - ctx.now) / 1000 })) {
    const others = s.parked.filter((one) => one.lease !== lease);
    s.parked = [...others, { from: ctx.from, lease }];
    return;
  }
  ctx.rule('LK3', { lease });
  const ttl = s.database.leases.find((one) => one.lease === lease)?.ttlUs ?? 0;
  s.expiries = s.expiries.map((one) => (one === known ? createExpiry(lease, ttl, ctx.now) : one));
  ctx.reply({ type: 'LeaseKeepAliveReply', lease, ttl });
}

/** Runs every 500 ms and proposes revoking all expired leases in a single revision. */
export function onLeaseExpiryCheck(s: EtcdServerState, ctx: EtcdServerContext): void {
  if (s.role !== 'leader') return;
  ctx.setTimer('expiry', ctx.params.checkUs);
  const expired = s.expiries.filter((one) => !one.revoking && ctx.now >= one.endUs);
  if (!ctx.when('LE1', expired.length > 0, { count: expired.length })) return;
  s.expiries = s.expiries.map((one) => (expired.includes(one) ? { ...one, revoking: true } : one));
  proposeRaftCommand(
    s,
    { op: 'expire', leases: expired.map(({ lease }) => lease) } as EtcdLogCommand,
    ctx,
  );
}

/** Any server can serve a watch from the entries it has applied. */
export function onWatchRequest(
  s: EtcdServerState,
  m: WatchRequest,
  ctx: EtcdServerMessageContext,
): void {
  registerObserver(s, null, ctx);
  registerWatch(s, m.rev, ctx);
}

/** Watches a key for deletion. Replies immediately if the key is already gone. */
function registerWatch(s: EtcdServerState, rev: number, ctx: EtcdServerMessageContext): void {
  s.watchers = s.watchers.filter(({ client }) => client !== ctx.from);
  if (ctx.when('WA1', isGone(s.database, rev), { rev })) ctx.reply({ type: 'Deleted', rev });
  else s.watchers = [...s.watchers, { client: ctx.from, rev }];
}
