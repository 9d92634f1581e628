/**
 * The master's side of sessions: who is master, KeepAlives that are held, what a new master lets through
 * and when (2.8, 2.9). Nothing here changes the database; that is `changing.ts`.
 */
import type { NodeId, Micros } from '../../../engine/protocol';
import { givenAll } from '../../../sdk/conditions';
import { isBefore } from './voting';
import type {
  Call,
  ChubbyParams,
  KeepAlive,
  Lease,
  Parked,
  ReplicaContext,
  ReplicaMessageContext,
  ReplicaState,
  WhoIsMaster,
} from './types';

/** What a session is told of the fail-over; it flushes its cache and says so. */
export const FAILOVER = 'failover';
/** Everything is served again. */
export const OPEN_AGAIN = 'open';
/** The lock can be had. */
export const LOCK_FREE = 'lockFree';

export function onWhoIsMaster(s: ReplicaState, m: WhoIsMaster, ctx: ReplicaMessageContext): void {
  ctx.rule('SE1');
  ctx.reply({ type: 'MASTER', master: s.master, number: m.number });
}

// Each check answers a call that fails it, and records its result as a condition of `rules`.

/** Only the master serves calls. Any other replica redirects the caller. */
export function checkMaster(
  s: ReplicaState,
  number: number | null,
  rules: readonly string[],
  ctx: ReplicaMessageContext,
): boolean {
  const { role, master } = s;
  if (ctx.when('SE2', role !== 'master', { role })) ctx.reply({ type: 'MASTER', master, number });
  return givenAll(ctx, rules, role === 'master', { role });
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
  return givenAll(ctx, rules, callerEpoch === epoch, { callerEpoch, epoch });
}

/** Returns the session's lease, if the session is known. */
function checkSession(
  s: ReplicaState,
  client: NodeId,
  session: number,
  rules: readonly string[],
  ctx: ReplicaContext,
): Lease | undefined {
  const lease = leaseOf(s, session);
  if (ctx.when('SE4', lease === undefined, { session })) {
    ctx.send(client, { type: 'SESSION_EXPIRED', session });
  }
  givenAll(ctx, rules, lease !== undefined, { session });
  return lease;
}

export function leaseOf(s: ReplicaState, session: number): Lease | undefined {
  return s.leases.find((lease) => lease.session === session);
}

/** Puts a changed lease in the place of the old one. */
function put(s: ReplicaState, lease: Lease): void {
  s.leases = s.leases.map((one) => (one.session === lease.session ? lease : one));
}

/** A lease that begins now. */
export function grantLease(
  s: ReplicaState,
  { session, client }: { readonly session: number; readonly client: NodeId },
  acknowledged: boolean,
  ctx: ReplicaContext,
): void {
  const { sessionLeaseUs } = ctx.params;
  const endUs = ctx.now + sessionLeaseUs;
  const events = acknowledged ? [] : [FAILOVER];
  s.leases = [
    ...s.leases,
    { session, client, endUs, fromUs: ctx.now, acknowledged, kept: null, events },
  ];
  ctx.setTimer('session', sessionLeaseUs, String(session));
}

export function onKeepAlive(s: ReplicaState, m: KeepAlive, ctx: ReplicaMessageContext): void {
  if (!checkMaster(s, m.number, ['SE3', 'SE4', 'SE5', 'SE6'], ctx)) return;
  const { stage } = s;
  const isEarly = stage === 'elected' || stage === 'epoch';
  givenAll(ctx, ['SE4', 'SE5', 'SE6'], !isEarly, { stage });
  if (ctx.when('SE3', isEarly, { stage })) {
    const { session, epoch, number } = m;
    const others = s.parked.filter(({ client }) => client !== ctx.from);
    s.parked = [...others, { client: ctx.from, session, epoch, number }];
    return;
  }
  take(s, { client: ctx.from, ...m }, m.acks, ctx);
}

/** A KeepAlive that the master may look at. */
function take(
  s: ReplicaState,
  { client, session, epoch, number }: Parked,
  acks: readonly string[],
  ctx: ReplicaContext,
): void {
  const lease = checkSession(s, client, session, ['SE5', 'SE6'], ctx);
  if (lease === undefined || !checkEpoch(s, client, epoch, ['SE6'], ctx)) return;
  ctx.rule('SE6');
  const acknowledged = lease.acknowledged || acks.includes(FAILOVER);
  put(s, { ...lease, acknowledged, kept: { number, sinceUs: ctx.now } });
  const due = isDue(leaseOf(s, session), ctx.now, ctx.params);
  if (ctx.given('SE7', due, { due })) answerKept(s, session, ctx);
  else ctx.setTimer('hold', lease.fromUs + ctx.params.holdUs - ctx.now, String(session));
  openIfAllKnow(s, ctx);
}

/** True if a held KeepAlive is to be answered now: the lease is nearly over, or there is something to say. */
function isDue(lease: Lease | undefined, now: Micros, { holdUs }: ChubbyParams): boolean {
  if (lease === undefined || lease.kept === null) return false;
  return lease.events.length > 0 || !isBefore(now, lease.fromUs + holdUs);
}

/** Lets a KeepAlive return, with a new lease. */
function answerKept(s: ReplicaState, session: number, ctx: ReplicaContext): void {
  const lease = leaseOf(s, session);
  const isHeld = lease !== undefined && lease.kept !== null;
  if (!ctx.when('SE7', isHeld, { isHeld }) || !lease?.kept) return;
  const { sessionLeaseUs } = ctx.params;
  const { kept, client, events } = lease;
  put(s, {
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

export function onHoldOver(s: ReplicaState, ctx: ReplicaContext, key: string): void {
  const lease = leaseOf(s, Number(key));
  if (lease === undefined || lease.kept === null) return;
  const due = isDue(lease, ctx.now, ctx.params);
  if (ctx.given('SE7', due, { due })) answerKept(s, lease.session, ctx);
  else ctx.setTimer('hold', lease.fromUs + ctx.params.holdUs - ctx.now, key);
}

/** Something that every session should hear of: those that wait are answered at once. */
export function tellAll(s: ReplicaState, event: string, ctx: ReplicaContext): void {
  s.leases = s.leases.map((lease) =>
    lease.events.includes(event) ? lease : { ...lease, events: [...lease.events, event] },
  );
  for (const { session } of s.leases) answerKept(s, session, ctx);
}

/** The epoch is written by a majority: sessions go on from here. */
export function onWritten(s: ReplicaState, ctx: ReplicaContext): void {
  if (!ctx.when('TK2', s.stage === 'epoch', { stage: s.stage })) return;
  s.stage = 'keepalives';
  // As long as the old master may have granted: counted from now, which is later.
  for (const session of s.stable.database.sessions) grantLease(s, session, false, ctx);
  if (s.stable.database.delayed) {
    s.freeAt = ctx.now + ctx.params.lockDelayUs;
    ctx.setTimer('lockDelay', ctx.params.lockDelayUs);
  }
  const { parked } = s;
  s.parked = [];
  for (const one of parked) take(s, one, [], ctx);
  openIfAllKnow(s, ctx);
}

/** Every session has acknowledged the fail-over or is gone. */
export function openIfAllKnow(s: ReplicaState, ctx: ReplicaContext): void {
  if (!ctx.given('TK3', s.stage === 'keepalives', { stage: s.stage })) return;
  const count = s.leases.filter(({ acknowledged }) => acknowledged).length;
  if (!ctx.when('TK3', count === s.leases.length, { count, total: s.leases.length })) return;
  s.stage = 'open';
  tellAll(s, OPEN_AGAIN, ctx);
}

/**
 * True for a call that may go on: to a master that serves everything, of a session it knows, in its epoch.
 * Everything else is answered here. What carries a sequencer needs no session: that speaks for itself.
 */
export function admits(
  s: ReplicaState,
  m: Call,
  rules: readonly string[],
  ctx: ReplicaMessageContext,
  needsSession = true,
): boolean {
  const afterEpoch = needsSession ? ['SE4', ...rules] : rules;
  const all = ['SE5', ...afterEpoch];
  return (
    checkMaster(s, null, all, ctx) &&
    givenAll(ctx, all, s.stage === 'open', { stage: s.stage }) &&
    checkEpoch(s, ctx.from, m.epoch, afterEpoch, ctx) &&
    (!needsSession || checkSession(s, ctx.from, m.session, rules, ctx) !== undefined)
  );
}
