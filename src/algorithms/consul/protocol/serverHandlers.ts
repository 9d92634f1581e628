/**
 * The Consul server. It builds the database from the Raft log, and the Raft leader also runs
 * session timers and blocking queries. Based on hashicorp/consul agent/consul/session_ttl.go,
 * kvs_endpoint.go and rpc.go.
 */
import {
  STORE_REPLICA_ROLE_NAMES,
  takePendingRequest,
  proposeRaftCommand as propose,
  applyRaftRoleChange,
} from '../../shared/raftStoreReplicaHelpers';
import { EMPTY_LOCK_KEY, applyConsulDatabaseCommand } from './replicatedStateMachine';
import type { DatabaseCommandOutcome } from './replicatedStateMachine';
import type {
  BlockingQuery,
  ConsulLogCommand,
  NumberedRequest,
  SessionRequest,
  LockQueryRequest,
  ConsulServerContext,
  ConsulServerMessageContext,
  ConsulServerState,
  SessionCreateRequest,
  UncommittedRequest,
} from './types';

/** Only the Raft log survives a crash. All other state is rebuilt from it. */
export function createServerStartHandler(call: 'start' | 'restart') {
  return (_s: ConsulServerState, ctx: ConsulServerContext): void => {
    ctx.rule('SV1', { call });
    ctx.becomes(STORE_REPLICA_ROLE_NAMES.follower, call);
    ctx.down({ call });
  };
}

/** Session timers run only on the Raft leader, so they start and stop with its leadership. */
export function onConsulRaftRoleChange(
  s: ConsulServerState,
  update: object,
  ctx: ConsulServerContext,
): void {
  const change = applyRaftRoleChange(s, update, ctx);
  if (change === 'won') establishLeadership(s, ctx);
  if (change === 'lost') stepDown(s, ctx);
}

/**
 * Starts serving once an entry of the current term is applied, which proves that the database is up
 * to date.
 */
function establishLeadership(s: ConsulServerState, ctx: ConsulServerContext): void {
  const { appliedTerm, term } = s;
  if (!ctx.when('SV2', appliedTerm === term, { appliedTerm, term })) return;
  s.ready = true;
  // Only the previous Raft leader knew the last renewal times, so every session timer starts over.
  s.timers = [];
  for (const { session } of s.database.sessions) resetSessionTimer(s, session, ctx);
}

/** Cancels the session timers and rejects pending blocking queries. */
function stepDown(s: ConsulServerState, ctx: ConsulServerContext): void {
  ctx.rule('SV3');
  s.ready = false;
  for (const { session } of s.timers) ctx.cancelTimer('session', String(session));
  s.timers = [];
  for (const one of s.blocked) {
    ctx.cancelTimer('block', getQueryTimerKey(one));
    ctx.send(one.client, { type: 'NotLeader', number: one.number, leader: s.leader });
  }
  s.blocked = [];
}

/** The server keeps a session for twice its TTL, because the TTL is only a lower bound. */
function resetSessionTimer(s: ConsulServerState, session: number, ctx: ConsulServerContext): void {
  const wholeUs = 2 * ctx.params.ttlUs;
  const others = s.timers.filter((one) => one.session !== session);
  const timer = { session, fromUs: ctx.now, endUs: ctx.now + wholeUs, ending: false };
  s.timers = [...others, timer];
  ctx.setTimer('session', wholeUs, String(session));
}

/** True for a Raft leader that has applied all entries committed in earlier terms. */
export function isReadyToServeRequests({ role, ready }: ConsulServerState): boolean {
  return role === 'leader' && ready;
}

/**
 * Returns true if this server can serve the request. Otherwise replies NotLeader and returns false.
 */
function ensureServing(
  s: ConsulServerState,
  { number }: NumberedRequest,
  ctx: ConsulServerMessageContext,
): boolean {
  const { role } = s;
  const leader = role === 'leader' ? null : s.leader;
  if (!ctx.when('SV4', !isReadyToServeRequests(s), { role, leader })) return true;
  ctx.reply({ type: 'NotLeader', number, leader });
  return false;
}

function proposeCommand(
  s: ConsulServerState,
  command: ConsulLogCommand,
  ctx: ConsulServerContext,
): void {
  propose(s, command as Partial<UncommittedRequest>, ctx);
}

export function onSessionCreate(
  s: ConsulServerState,
  m: SessionCreateRequest,
  ctx: ConsulServerMessageContext,
): void {
  if (!ensureServing(s, m, ctx)) return;
  ctx.rule('SV5');
  const behavior = m.behavior === 'delete' ? 'delete' : 'release';
  const fields = { from: ctx.from, number: m.number, ttlUs: m.ttl, behavior } as const;
  proposeCommand(s, { op: 'create', ...fields }, ctx);
}

/** Creates a handler that appends a session's request to the log and replies once it is applied. */
export function createReplicatedRequestHandler(op: 'release' | 'destroy') {
  return (s: ConsulServerState, m: SessionRequest, ctx: ConsulServerMessageContext): void => {
    if (!ensureServing(s, m, ctx)) return;
    ctx.rule('SV5');
    proposeSessionCommand(s, op, m, ctx);
  };
}

function proposeSessionCommand(
  s: ConsulServerState,
  op: 'acquire' | 'release' | 'destroy',
  { number, session }: SessionRequest,
  ctx: ConsulServerMessageContext,
): void {
  proposeCommand(s, { op, from: ctx.from, number, session }, ctx);
}

/**
 * The lock-delay is checked before the request is logged, so that applying the log never depends on
 * a clock.
 */
export function onConsulAcquireLock(
  s: ConsulServerState,
  m: SessionRequest,
  ctx: ConsulServerMessageContext,
): void {
  if (!ensureServing(s, m, ctx)) return;
  const { now } = ctx;
  const { freeAt } = s;
  if (ctx.when('LD1', freeAt !== null && now < freeAt, { now, freeAt })) {
    const { number, session } = m;
    ctx.reply({ type: 'AcquireReply', number, session, done: false, ...getKeyFields(s) });
    return;
  }
  ctx.rule('SV5');
  proposeSessionCommand(s, 'acquire', m, ctx);
}

function getKeyFields({ database }: ConsulServerState) {
  const { lockIndex, lockedAt } = database.key ?? EMPTY_LOCK_KEY;
  return { lockIndex, lockedAt, modifyIndex: database.modifyIndex };
}

/** Applies one committed Raft log entry. */
export function onConsulApplyLogEntry(
  s: ConsulServerState,
  entry: object,
  ctx: ConsulServerContext,
): void {
  const { command: text, term } = entry as {
    readonly command: string | null;
    readonly term: number;
  };
  s.applied += 1;
  s.appliedTerm = term;
  if (text === null) ctx.rule('AP1');
  else execute(s, text, ctx);
  if (s.role === 'leader' && !s.ready) establishLeadership(s, ctx);
}

/** Every server applies the command. Only the serving Raft leader replies. */
function execute(s: ConsulServerState, text: string, ctx: ConsulServerContext): void {
  const command = JSON.parse(text) as ConsulLogCommand;
  const previous = s.database;
  const outcome = applyConsulDatabaseCommand(previous, command);
  s.database = outcome.database;
  const { holder, lockIndex } = outcome.database.key ?? EMPTY_LOCK_KEY;
  ctx.rule('AP1', { held: previous.key?.holder ?? null, holder, lockIndex, lost: outcome.lost });
  if (ctx.when('LD2', outcome.lost)) {
    s.freeAt = ctx.now + ctx.params.lockDelayUs;
  } else if (command.op === 'acquire' && outcome.done) {
    s.freeAt = null;
  }
  if (!isReadyToServeRequests(s)) return;
  pruneSessionTimers(s, ctx);
  if (command.op === 'create') resetSessionTimer(s, outcome.session, ctx);
  if (takePendingRequest(s, command)) replyToCommand(s, command, outcome, ctx);
  if (ctx.given('BQ3', s.database.modifyIndex !== previous.modifyIndex))
    notifyBlockedQueries(s, ctx);
}

/** Cancels the timers of sessions that no longer exist. */
function pruneSessionTimers(s: ConsulServerState, ctx: ConsulServerContext): void {
  const gone = s.timers.filter(
    ({ session }) => !s.database.sessions.some((one) => one.session === session),
  );
  if (!ctx.when('SE3', gone.length > 0)) return;
  for (const { session } of gone) ctx.cancelTimer('session', String(session));
  s.timers = s.timers.filter((one) => !gone.includes(one));
}

function replyToCommand(
  s: ConsulServerState,
  command: ConsulLogCommand,
  outcome: DatabaseCommandOutcome,
  ctx: ConsulServerContext,
): void {
  if (command.op === 'expire') return;
  const { from: to, number } = command;
  const { session, done } = outcome;
  switch (command.op) {
    case 'create':
      ctx.send(to, { type: 'SessionCreateReply', number, session, done });
      return;
    case 'destroy':
      ctx.send(to, { type: 'SessionDestroyReply', number, session, done });
      return;
    case 'release':
      ctx.send(to, { type: 'ReleaseReply', number, session, done });
      return;
    case 'acquire':
      ctx.send(to, { type: 'AcquireReply', number, session, done, ...getKeyFields(s) });
      return;
  }
}

/** A renewal changes only the Raft leader's memory and is not logged. */
export function onSessionRenew(
  s: ConsulServerState,
  m: SessionRequest,
  ctx: ConsulServerMessageContext,
): void {
  if (!ensureServing(s, m, ctx)) return;
  const { number, session } = m;
  // The renewal succeeds if the session exists and has not expired.
  const done = s.timers.some((one) => one.session === session && !one.ending);
  if (ctx.when('SE1', done, { session })) resetSessionTimer(s, session, ctx);
  else ctx.rule('SE2', { session });
  ctx.reply({ type: 'SessionRenewReply', number, session, done });
}

/** Proposes invalidating a session that has not been renewed for twice its TTL. */
export function onSessionExpiryTimer(
  s: ConsulServerState,
  ctx: ConsulServerContext,
  key: string,
): void {
  if (!isReadyToServeRequests(s)) return;
  const timer = s.timers.find((one) => String(one.session) === key && !one.ending);
  if (timer === undefined) return;
  const { now } = ctx;
  const { endUs } = timer;
  if (!ctx.when('SE4', now >= endUs, { now, endUs })) {
    ctx.setTimer('session', endUs - now, key);
    return;
  }
  s.timers = s.timers.map((one) => (one === timer ? { ...one, ending: true } : one));
  proposeCommand(s, { op: 'expire', sessions: [timer.session] }, ctx);
}

function getQueryTimerKey({ client, number }: Pick<BlockingQuery, 'client' | 'number'>): string {
  return `${client}.${number}`;
}

export function onBlockingQuery(
  s: ConsulServerState,
  m: LockQueryRequest,
  ctx: ConsulServerMessageContext,
): void {
  if (!ensureServing(s, m, ctx)) return;
  const { number, index, wait } = m;
  const { modifyIndex } = s.database;
  if (ctx.when('BQ1', index === 0 || modifyIndex !== index, { index, modifyIndex })) {
    sendQueryReply(s, { client: ctx.from, number }, ctx);
    return;
  }
  ctx.rule('BQ2');
  // A client has one query at a time, so this one replaces any earlier query.
  for (const one of s.blocked) {
    if (one.client === ctx.from) ctx.cancelTimer('block', getQueryTimerKey(one));
  }
  const blocked = { client: ctx.from, number, index, untilUs: ctx.now + wait };
  s.blocked = [...s.blocked.filter(({ client }) => client !== ctx.from), blocked];
  ctx.setTimer('block', wait, getQueryTimerKey(blocked));
}

function sendQueryReply(
  s: ConsulServerState,
  { client, number }: { readonly client: string; readonly number: number },
  ctx: ConsulServerContext,
): void {
  const { session, holder } = s.database.key ?? EMPTY_LOCK_KEY;
  ctx.send(client, { type: 'QueryReply', number, session, holder, ...getKeyFields(s) });
}

/** Answers all blocking queries after the key has changed. */
function notifyBlockedQueries(s: ConsulServerState, ctx: ConsulServerContext): void {
  if (!ctx.when('BQ3', s.blocked.length > 0)) return;
  for (const one of s.blocked) {
    ctx.cancelTimer('block', getQueryTimerKey(one));
    sendQueryReply(s, one, ctx);
  }
  s.blocked = [];
}

/** Answers a timed-out blocking query with the unchanged key. */
export function onBlockingQueryTimeout(
  s: ConsulServerState,
  ctx: ConsulServerContext,
  key: string,
): void {
  const one = s.blocked.find((query) => getQueryTimerKey(query) === key);
  if (!ctx.when('BQ4', one !== undefined) || one === undefined) return;
  s.blocked = s.blocked.filter((query) => query !== one);
  sendQueryReply(s, one, ctx);
}
