/**
 * The etcd server. It builds the database from the Raft log, and the Raft leader acts as the
 * primary lessor. Based on etcd-io/etcd server/lease/lessor.go (leases, expiry, promotion) and
 * server/etcdserver (proposals).
 */
import type { Micros } from '../../../engine/protocol';
import { ROLE_NAMES, isAsked, propose, takeRole } from '../../shared/replicatedStore';
import { applied, head, queue } from './database';
import type { Result } from './database';
import type {
  Command,
  Database,
  Expiry,
  LeaseKeepAlive,
  Observed,
  StoreContext,
  StoreMessageContext,
  StoreState,
  Watch,
} from './types';

/** Only the Raft log survives a crash. All other state is rebuilt from it. */
export function onStoreStart(call: 'start' | 'restart') {
  return (_s: StoreState, ctx: StoreContext): void => {
    ctx.rule('SV1');
    ctx.becomes(ROLE_NAMES.follower, call);
    ctx.down({ call });
  };
}

// Raft leadership

/** Promotes or demotes the lessor, which is primary only on the Raft leader. */
export function onRole(s: StoreState, news: object, ctx: StoreContext): void {
  const turn = takeRole(s, news, ctx);
  if (turn === 'won') {
    ctx.rule('SV2');
    // Only the previous Raft leader knew the last renewal times, so every lease gets its full TTL
    // again.
    s.expiries = s.database.leases.map(({ lease, ttlUs }) => expiry(lease, ttlUs, ctx.now));
    ctx.setTimer('expiry', ctx.params.checkUs);
  }
  if (turn === 'lost') {
    ctx.rule('SV3');
    s.expiries = [];
    s.parked = [];
    ctx.cancelTimer('expiry');
  }
}

function expiry(lease: number, ttlUs: Micros, now: Micros): Expiry {
  return { lease, fromUs: now, endUs: now + ttlUs, revoking: false };
}

/**
 * Returns true on the Raft leader. Otherwise replies NotLeader, and drops the client's watches if
 * it is redirected to a known leader.
 */
function leads(s: StoreState, ctx: StoreMessageContext): boolean {
  if (!ctx.when('SV4', s.role !== 'leader')) return true;
  if (s.leader !== null) {
    s.observers = s.observers.filter((client) => client !== ctx.from);
    s.watchers = s.watchers.filter(({ client }) => client !== ctx.from);
  }
  ctx.reply({ type: 'NotLeader', leader: s.leader });
  return false;
}

/** Creates a handler that proposes a request to Raft and replies once it is applied. */
export function logged<M extends { readonly number: number }>(
  op: Exclude<Command['op'], 'expire'>,
) {
  return (s: StoreState, m: M, ctx: StoreMessageContext): void => {
    if (!leads(s, ctx)) return;
    ctx.rule('SV5');
    // A new session knows of no leader yet.
    observe(s, op === 'grant' ? 0 : null, ctx);
    const { lease, rev, value, ttl } = m as Partial<{
      readonly lease: number;
      readonly rev: number;
      readonly value: string;
      readonly ttl: Micros;
    }>;
    const ttlUs = ttl === undefined ? undefined : Math.max(ttl, ctx.params.ttlLeastUs);
    const fields = { lease, rev, value, ttlUs };
    propose(s, { op, from: ctx.from, number: m.number, ...fields } as Command, ctx);
  };
}

/**
 * Subscribes the sender to leader changes and sends the current leader if the sender's view
 * differs. `seen` is the revision of the leader it knows: 0 for none, null if not reported.
 */
function observe(s: StoreState, seen: number | null, ctx: StoreMessageContext): void {
  const isKnown = s.observers.includes(ctx.from);
  if (!isKnown) s.observers = [...s.observers, ctx.from];
  const rev = head(s.database)?.rev ?? 0;
  if (isKnown ? seen !== null && seen !== rev : seen !== rev) tell(s, [ctx.from], ctx);
}

function tell(s: StoreState, clients: readonly string[], ctx: StoreContext): void {
  const first = head(s.database);
  const news = { rev: first?.rev ?? 0, owner: first?.owner ?? null, value: first?.value ?? '' };
  for (const client of clients) ctx.send(client, { type: 'Leader', ...news });
}

// Applying log entries

/** Applies one committed Raft log entry. */
export function onApply(s: StoreState, entry: object, ctx: StoreContext): void {
  const { command: text } = entry as { readonly command: string | null };
  s.applied += 1;
  ctx.rule('AP1');
  if (text === null) return;
  const command = JSON.parse(text) as Command;
  const was = s.database;
  const { database, result } = applied(was, command);
  s.database = database;
  if (s.role === 'leader') {
    if (result.op === 'grant') {
      s.expiries = [...s.expiries, expiry(result.lease, result.ttlUs, ctx.now)];
    }
    if (isAsked(s, command)) answer(command, result, ctx);
  }
  if (ctx.when('LE2', database.leases.length < was.leases.length)) revoked(s, ctx);
  watching(s, was, ctx);
}

function answer(command: Command, result: Result, ctx: StoreContext): void {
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
function revoked(s: StoreState, ctx: StoreContext): void {
  const isGone = (lease: number): boolean => !s.database.leases.some((one) => one.lease === lease);
  s.expiries = s.expiries.filter(({ lease }) => !isGone(lease));
  for (const { from, lease } of s.parked.filter((one) => isGone(one.lease))) {
    ctx.send(from, { type: 'LeaseKeepAliveReply', lease, ttl: 0 });
  }
  s.parked = s.parked.filter((one) => !isGone(one.lease));
}

/** Notifies the watchers of deleted keys, and all observers if the first key changed. */
function watching(s: StoreState, was: Database, ctx: StoreContext): void {
  const woken = s.watchers.filter(({ rev }) => isGone(s.database, rev));
  if (ctx.when('WA2', woken.length > 0)) {
    s.watchers = s.watchers.filter(({ rev }) => !isGone(s.database, rev));
    for (const { client, rev } of woken) ctx.send(client, { type: 'Deleted', rev });
  }
  if (!isNews(head(was), head(s.database))) return;
  if (ctx.when('OB1', s.observers.length > 0)) tell(s, s.observers, ctx);
}

/** True if no election key has this create revision. */
function isGone(database: Database, rev: number): boolean {
  return !queue(database).some(({ createRev }) => createRev === rev);
}

/** True if the election leader or its value changed. */
function isNews(was: Observed | null, is: Observed | null): boolean {
  return was?.rev !== is?.rev || was?.value !== is?.value;
}

// Leases

/** Only the primary lessor renews leases, because expiry is measured on its clock. */
export function onLeaseKeepAlive(s: StoreState, m: LeaseKeepAlive, ctx: StoreMessageContext): void {
  if (!leads(s, ctx)) return;
  const { lease } = m;
  observe(s, m.seen, ctx);
  if (m.waits !== null) watch(s, m.waits, ctx);
  const known = s.expiries.find((one) => one.lease === lease);
  if (ctx.when('LK1', known === undefined, { lease }) || known === undefined) {
    ctx.reply({ type: 'LeaseKeepAliveReply', lease, ttl: 0 });
    return;
  }
  // A lease that has expired on the primary lessor's clock can no longer be renewed.
  const isOver = known.revoking || ctx.now >= known.endUs;
  if (ctx.when('LK2', isOver, { leftMs: Math.max(0, known.endUs - ctx.now) / 1000 })) {
    const others = s.parked.filter((one) => one.lease !== lease);
    s.parked = [...others, { from: ctx.from, lease }];
    return;
  }
  ctx.rule('LK3', { lease });
  const ttl = s.database.leases.find((one) => one.lease === lease)?.ttlUs ?? 0;
  s.expiries = s.expiries.map((one) => (one === known ? expiry(lease, ttl, ctx.now) : one));
  ctx.reply({ type: 'LeaseKeepAliveReply', lease, ttl });
}

/** Runs every 500 ms and proposes revoking all expired leases in a single revision. */
export function onExpiry(s: StoreState, ctx: StoreContext): void {
  if (s.role !== 'leader') return;
  ctx.setTimer('expiry', ctx.params.checkUs);
  const over = s.expiries.filter((one) => !one.revoking && ctx.now >= one.endUs);
  if (!ctx.when('LE1', over.length > 0, { count: over.length })) return;
  s.expiries = s.expiries.map((one) => (over.includes(one) ? { ...one, revoking: true } : one));
  propose(s, { op: 'expire', leases: over.map(({ lease }) => lease) } as Command, ctx);
}

// Watches

/** Any server can serve a watch from the entries it has applied. */
export function onWatch(s: StoreState, m: Watch, ctx: StoreMessageContext): void {
  observe(s, null, ctx);
  watch(s, m.rev, ctx);
}

/** Watches a key for deletion. Replies immediately if the key is already gone. */
function watch(s: StoreState, rev: number, ctx: StoreMessageContext): void {
  s.watchers = s.watchers.filter(({ client }) => client !== ctx.from);
  if (ctx.when('WA1', isGone(s.database, rev), { rev })) ctx.reply({ type: 'Deleted', rev });
  else s.watchers = [...s.watchers, { client: ctx.from, rev }];
}
