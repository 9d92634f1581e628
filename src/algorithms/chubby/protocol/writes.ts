/**
 * Master handlers that update the database: the new epoch, opening and ending sessions, the lock
 * and the file (sections 2.4 and 2.9). Each update is a write, and the reply is sent once a
 * majority has stored it.
 */
import type { NodeId } from '../../../engine/protocol';
import { replicate } from './replication';
import {
  LOCK_FREE_EVENT,
  admitClientCall,
  requireMasterOrRedirect,
  grantSessionLease,
  findSessionLease,
  resumeServiceIfAllAcked,
  notifyAllSessions,
} from './sessions';
import { isBeforeDeadline } from './election';
import type {
  Database,
  Messages,
  ReplicaContext,
  ReplicaMessageContext,
  ReplicaState,
  SequencedCall,
  SessionLease,
} from './types';

/**
 * A new master starts from the newest database that any voter reported, and first writes a new
 * epoch number to it.
 */
export function onTakeover(s: ReplicaState, ctx: ReplicaContext): void {
  if (!ctx.when('TK1', s.stage === 'elected', { stage: s.stage })) return;
  const { version, database } = s.newest;
  s.stage = 'epoch';
  s.stable.version = version;
  replicate(s, { ...database, epoch: database.epoch + 1 }, null, ctx);
}

export function onOpen(s: ReplicaState, m: Messages['OPEN'], ctx: ReplicaMessageContext): void {
  if (!requireMasterOrRedirect(s, m.number, ['SE8'], ctx)) return;
  if (!ctx.when('SE8', s.stage === 'open', { stage: s.stage })) return;
  const { database } = s.stable;
  const session = database.lastSession + 1;
  const client = ctx.from;
  grantSessionLease(s, { session, client }, true, ctx);
  const sessions = [...database.sessions, { session, client }];
  const { epoch } = database;
  const leaseLen = ctx.params.sessionLeaseUs;
  const message = { type: 'OPENED', number: m.number, session, epoch, leaseLen } as const;
  replicate(s, { ...database, lastSession: session, sessions }, { to: client, message }, ctx);
}

/** Ends a session whose lease has expired. If the session held the lock, the lock-delay starts. */
export function onSessionTimeout(s: ReplicaState, ctx: ReplicaContext, key: string): void {
  const lease = findSessionLease(s, Number(key));
  if (lease === undefined) return;
  if (!ctx.when('SE9', ctx.now >= lease.endUs, { now: ctx.now, endUs: lease.endUs })) {
    ctx.setTimer('session', lease.endUs - ctx.now, key);
    return;
  }
  endSession(s, lease, ctx);
}

function endSession(s: ReplicaState, { session, client }: SessionLease, ctx: ReplicaContext): void {
  const { database } = s.stable;
  s.leases = s.leases.filter((one) => one.session !== session);
  ctx.cancelTimer('hold', String(session));
  resumeServiceIfAllAcked(s, ctx);
  const sessions = database.sessions.filter((one) => one.session !== session);
  const message = { type: 'SESSION_EXPIRED', session } as const;
  const answer = { to: client, message };
  if (!ctx.when('LK6', database.holder === session, { holder: database.holder, session })) {
    replicate(s, { ...database, sessions }, answer, ctx);
    return;
  }
  const delayUs = ctx.params.lockDelayUs;
  s.freeAt = ctx.now + delayUs;
  ctx.setTimer('lockDelay', delayUs);
  const lost = { ...database, sessions, holder: null, delayed: true, primary: null };
  replicate(s, lost, answer, ctx);
}

/**
 * True while the lock cannot be granted because its holder's session expired recently (the
 * lock-delay).
 */
function isLockDelayActive(s: ReplicaState, now: number): boolean {
  return s.stable.database.delayed && isBeforeDeadline(now, s.freeAt);
}

/** True if the session already holds the lock, or the lock is free with no lock-delay. */
function canAcquire(s: ReplicaState, session: number, now: number): boolean {
  const { holder } = s.stable.database;
  return holder === session || (holder === null && !isLockDelayActive(s, now));
}

export function onAcquire(
  s: ReplicaState,
  m: Messages['ACQUIRE'],
  ctx: ReplicaMessageContext,
): void {
  if (!admitClientCall(s, m, ['LK1', 'LK2'], ctx)) return;
  const { database } = s.stable;
  const isAvailable = canAcquire(s, m.session, ctx.now);
  if (ctx.when('LK2', !isAvailable, { isAvailable })) {
    const holder = findSessionClient(database, database.holder);
    ctx.reply({ type: 'LOCK', generation: null, holder });
  }
  if (!ctx.when('LK1', isAvailable, { isAvailable })) return;
  const isHeld = database.holder === m.session;
  const generation = isHeld ? database.generation : database.generation + 1;
  s.freeAt = null;
  ctx.cancelTimer('lockDelay');
  const message = { type: 'LOCK', generation, holder: ctx.from } as const;
  const taken = { ...database, generation, holder: m.session, delayed: false };
  replicate(s, taken, { to: ctx.from, message }, ctx);
}

function findSessionClient(database: Database, session: number | null): NodeId | null {
  return database.sessions.find((one) => one.session === session)?.client ?? null;
}

/** True if the sequencer matches the lock's current generation and holder. */
function isSequencerValid({ holder, generation }: Database, m: SequencedCall): boolean {
  return holder === m.session && generation === m.generation;
}

export function onSetContents(s: ReplicaState, m: SequencedCall, ctx: ReplicaMessageContext): void {
  if (!admitClientCall(s, m, ['LK2', 'LK3'], ctx, false)) return;
  const { database } = s.stable;
  const { generation } = m;
  const valid = isSequencerValid(database, m);
  if (ctx.when('LK2', !valid, { valid })) {
    ctx.reply({ type: 'CONTENTS_SET', generation, done: false });
  }
  if (!ctx.when('LK3', valid, { valid })) return;
  const message = { type: 'CONTENTS_SET', generation, done: true } as const;
  const answer = { to: ctx.from, message };
  replicate(s, { ...database, primary: ctx.from, writtenBy: generation }, answer, ctx);
}

/** After an explicit release, the lock is available immediately, with no lock-delay. */
export function onRelease(s: ReplicaState, m: SequencedCall, ctx: ReplicaMessageContext): void {
  if (!admitClientCall(s, m, ['LK5'], ctx)) return;
  const valid = isSequencerValid(s.stable.database, m);
  if (!ctx.when('LK5', valid, { valid })) return;
  notifyAllSessions(s, LOCK_FREE_EVENT, ctx);
  replicate(s, { ...s.stable.database, holder: null, primary: null }, null, ctx);
}

/** When the lock-delay ends, notifies all sessions that they may request the lock again. */
export function onLockDelayTimeout(s: ReplicaState, ctx: ReplicaContext): void {
  if (s.freeAt === null) return;
  if (!ctx.when('LK7', ctx.now >= s.freeAt, { now: ctx.now, freeAt: s.freeAt })) {
    ctx.setTimer('lockDelay', s.freeAt - ctx.now);
    return;
  }
  s.freeAt = null;
  notifyAllSessions(s, LOCK_FREE_EVENT, ctx);
}
