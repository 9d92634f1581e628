/**
 * The master's side of sessions: master lookup, held KeepAlives, and which calls a new master
 * accepts at each stage of failover (sections 2.8 and 2.9). Nothing here changes the database.
 */
import type { NodeId, Micros } from '../../../engine/protocol';
import { recordConditionForRules } from '../../../sdk/ruleConditionHelpers';
import { isBeforeDeadline } from './election';
import type {
  DeferredKeepAlive,
  Messages,
  Params,
  ReplicaContext,
  ReplicaMessageContext,
  ReplicaState,
  SessionLease,
  SessionRecord,
} from './types';

/** Notifies a session of a failover. The client flushes its cache and acknowledges the event. */
export const FAILOVER_EVENT = 'failover';
/** Notifies a session that the master serves all requests again. */
const SERVICE_RESUMED_EVENT = 'open';
/** Notifies a session that the lock is available. */
export const LOCK_FREE_EVENT = 'lockFree';

export function onWhoIsMaster(
  s: ReplicaState,
  m: Messages['WHO_IS_MASTER'],
  ctx: ReplicaMessageContext,
): void {
  ctx.rule('SE1');
  ctx.reply({ type: 'MASTER', master: s.master, number: m.number });
}

// Each check below sends an error reply if the client's request fails it. Each also records its
// result, so that the UI can show why a pseudocode rule applied.

/** Only the master serves calls. Any other replica redirects the caller. */
export function requireMasterOrRedirect(
  s: ReplicaState,
  number: number | null,
  rules: readonly string[],
  ctx: ReplicaMessageContext,
): boolean {
  const { role, master } = s;
  if (ctx.when('SE2', role !== 'master', { role })) ctx.reply({ type: 'MASTER', master, number });
  return recordConditionForRules(ctx, rules, role === 'master', { role });
}

function checkEpoch(
  s: ReplicaState,
  client: NodeId,
  callerEpoch: number,
  rules: readonly string[],
  ctx: ReplicaContext,
): boolean {
  const { epoch } = s.stable.database;
  if (ctx.when('SE5', callerEpoch !== epoch, { callerEpoch, epoch })) {
    ctx.send(client, { type: 'WRONG_EPOCH', epoch });
  }
  return recordConditionForRules(ctx, rules, callerEpoch === epoch, { callerEpoch, epoch });
}

/** Returns the session's lease, if the session is known. */
function checkSession(
  s: ReplicaState,
  client: NodeId,
  session: number,
  rules: readonly string[],
  ctx: ReplicaContext,
): SessionLease | undefined {
  const lease = findSessionLease(s, session);
  if (ctx.when('SE4', lease === undefined, { session })) {
    ctx.send(client, { type: 'SESSION_EXPIRED', session });
  }
  recordConditionForRules(ctx, rules, lease !== undefined, { session });
  return lease;
}

export function findSessionLease(s: ReplicaState, session: number): SessionLease | undefined {
  return s.leases.find((lease) => lease.session === session);
}

function replaceLease(s: ReplicaState, lease: SessionLease): void {
  s.leases = s.leases.map((one) => (one.session === lease.session ? lease : one));
}

/** Grants a full session lease, starting now. */
export function grantSessionLease(
  s: ReplicaState,
  { session, client }: SessionRecord,
  acknowledged: boolean,
  ctx: ReplicaContext,
): void {
  const { sessionLeaseUs } = ctx.params;
  const endUs = ctx.now + sessionLeaseUs;
  const events = acknowledged ? [] : [FAILOVER_EVENT];
  s.leases = [
    ...s.leases,
    { session, client, endUs, fromUs: ctx.now, acknowledged, kept: null, events },
  ];
  ctx.setTimer('session', sessionLeaseUs, String(session));
}

export function onKeepAlive(
  s: ReplicaState,
  m: Messages['KEEPALIVE'],
  ctx: ReplicaMessageContext,
): void {
  if (!requireMasterOrRedirect(s, m.number, ['SE3', 'SE4', 'SE5', 'SE6'], ctx)) return;
  const { stage } = s;
  const isEarly = stage === 'elected' || stage === 'epoch';
  recordConditionForRules(ctx, ['SE4', 'SE5', 'SE6'], !isEarly, { stage });
  if (ctx.when('SE3', isEarly, { stage })) {
    const { session, epoch, number } = m;
    const others = s.parked.filter(({ client }) => client !== ctx.from);
    s.parked = [...others, { client: ctx.from, session, epoch, number }];
    return;
  }
  acceptKeepAlive(s, { client: ctx.from, ...m }, m.acks, ctx);
}

/**
 * Validates a KeepAlive request, then either replies at once or delays the reply until the lease is
 * about to expire.
 */
function acceptKeepAlive(
  s: ReplicaState,
  { client, session, epoch, number }: DeferredKeepAlive,
  acks: readonly string[],
  ctx: ReplicaContext,
): void {
  const lease = checkSession(s, client, session, ['SE5', 'SE6'], ctx);
  if (lease === undefined || !checkEpoch(s, client, epoch, ['SE6'], ctx)) return;
  ctx.rule('SE6');
  const acknowledged = lease.acknowledged || acks.includes(FAILOVER_EVENT);
  replaceLease(s, { ...lease, acknowledged, kept: { number, sinceUs: ctx.now } });
  const due = isReplyDue(findSessionLease(s, session), ctx.now, ctx.params);
  if (ctx.given('SE7', due, { due })) replyToHeldKeepAlive(s, session, ctx);
  else ctx.setTimer('hold', lease.fromUs + ctx.params.holdUs - ctx.now, String(session));
  resumeServiceIfAllAcked(s, ctx);
}

/**
 * True if the master must now answer the KeepAlive that it has been delaying: the lease is about to
 * expire, or an event is waiting to be sent.
 */
function isReplyDue(lease: SessionLease | undefined, now: Micros, { holdUs }: Params): boolean {
  if (lease === undefined || lease.kept === null) return false;
  return lease.events.length > 0 || !isBeforeDeadline(now, lease.fromUs + holdUs);
}

/** Replies to the held KeepAlive and extends the session lease. */
function replyToHeldKeepAlive(s: ReplicaState, session: number, ctx: ReplicaContext): void {
  const lease = findSessionLease(s, session);
  const isHeld = lease !== undefined && lease.kept !== null;
  if (!ctx.when('SE7', isHeld, { isHeld }) || !lease?.kept) return;
  const { sessionLeaseUs } = ctx.params;
  const { kept, client, events } = lease;
  replaceLease(s, {
    ...lease,
    endUs: ctx.now + sessionLeaseUs,
    fromUs: ctx.now,
    kept: null,
    events: [],
  });
  ctx.cancelTimer('hold', String(session));
  ctx.setTimer('session', sessionLeaseUs, String(session));
  ctx.send(client, {
    type: 'KEEPALIVE_REPLY',
    number: kept.number,
    leaseLen: sessionLeaseUs,
    held: ctx.now - kept.sinceUs,
    events,
    primary: s.stable.database.primary,
  });
}

export function onHoldTimeout(s: ReplicaState, ctx: ReplicaContext, key: string): void {
  const lease = findSessionLease(s, Number(key));
  if (lease === undefined || lease.kept === null) return;
  const due = isReplyDue(lease, ctx.now, ctx.params);
  if (ctx.given('SE7', due, { due })) replyToHeldKeepAlive(s, lease.session, ctx);
  else ctx.setTimer('hold', lease.fromUs + ctx.params.holdUs - ctx.now, key);
}

/**
 * Queues an event for every session, and delivers it at once to clients that are waiting for a
 * KeepAlive reply.
 */
export function notifyAllSessions(s: ReplicaState, event: string, ctx: ReplicaContext): void {
  s.leases = s.leases.map((lease) =>
    lease.events.includes(event) ? lease : { ...lease, events: [...lease.events, event] },
  );
  for (const { session } of s.leases) replyToHeldKeepAlive(s, session, ctx);
}

/** Restores the sessions once a majority has stored the new epoch. */
export function restoreSessions(s: ReplicaState, ctx: ReplicaContext): void {
  if (!ctx.when('TK2', s.stage === 'epoch', { stage: s.stage })) return;
  s.stage = 'keepalives';
  // Grant full leases starting now, so that they outlast any lease from the old master.
  for (const session of s.stable.database.sessions) grantSessionLease(s, session, false, ctx);
  if (s.stable.database.delayed) {
    s.freeAt = ctx.now + ctx.params.lockDelayUs;
    ctx.setTimer('lockDelay', ctx.params.lockDelayUs);
  }
  const { parked } = s;
  s.parked = [];
  for (const one of parked) acceptKeepAlive(s, one, [], ctx);
  resumeServiceIfAllAcked(s, ctx);
}

/** Starts serving all requests once every session has acknowledged the failover or expired. */
export function resumeServiceIfAllAcked(s: ReplicaState, ctx: ReplicaContext): void {
  if (!ctx.given('TK3', s.stage === 'keepalives', { stage: s.stage })) return;
  const count = s.leases.filter(({ acknowledged }) => acknowledged).length;
  if (!ctx.when('TK3', count === s.leases.length, { count, total: s.leases.length })) return;
  s.stage = 'open';
  notifyAllSessions(s, SERVICE_RESUMED_EVENT, ctx);
}

/**
 * True if this replica is a fully recovered master, the request's epoch is current and its session
 * is known. Otherwise sends any error reply that is due. A request with a lock sequencer skips the
 * session check, because the sequencer is validated instead.
 */
export function admitClientCall(
  s: ReplicaState,
  m: Messages['ACQUIRE'],
  rules: readonly string[],
  ctx: ReplicaMessageContext,
  needsSession = true,
): boolean {
  const afterEpoch = needsSession ? ['SE4', ...rules] : rules;
  const all = ['SE5', ...afterEpoch];
  return (
    requireMasterOrRedirect(s, null, all, ctx) &&
    recordConditionForRules(ctx, all, s.stage === 'open', { stage: s.stage }) &&
    checkEpoch(s, ctx.from, m.epoch, afterEpoch, ctx) &&
    (!needsSession || checkSession(s, ctx.from, m.session, rules, ctx) !== undefined)
  );
}
