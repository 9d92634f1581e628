/**
 * A candidate, modeled on client-go's LeaderElector. It runs `tryAcquireOrRenew` in a loop, with
 * one request per step, and measures lease expiry on its own clock from when it last saw the record
 * change.
 */
import type { Env, Micros } from '../../../engine/protocol';
import { JITTER_TENTHS, SERVER, longestRetry } from './params';
import { recordOf } from './server';
import type {
  CandidateContext,
  CandidateMessageContext,
  CandidateState,
  GetReply,
  KubernetesParams,
  LeaseRecord,
  Pending,
  Reset,
  Written,
} from './types';

/** A process identity has the form `<node>_<random number>`. */
export function nodeOf(identity: string): string {
  return identity.split('_', 1)[0] ?? '';
}

export function initCandidate(env: Env<KubernetesParams>): CandidateState {
  return {
    stable: { id: env.self },
    identity: env.self,
    leading: false,
    deadline: null,
    observed: null,
    version: 0,
    observedTime: null,
    number: 0,
    pending: null,
    triedUs: 0,
  };
}

export function copyCandidate(s: CandidateState): CandidateState {
  return { ...s, stable: { ...s.stable } };
}

/**
 * Each start creates a new process with a fresh identity, which immediately tries to acquire the
 * lease.
 */
export function onStart(s: CandidateState, ctx: CandidateContext): void {
  ctx.rule('CA0');
  const drawn = ctx.random.between(10_000, 99_999);
  s.identity = `${ctx.self}_${drawn}`;
  // Request numbers start at a random offset so that replies meant for an earlier process do not
  // match.
  s.number = drawn * 100;
  ctx.becomes('standby', 'started');
  begin(s, ctx);
}

/** True if the last observed record names this process as the holder. */
export function isMine({ observed, identity }: CandidateState): boolean {
  return observed !== null && observed.holder === identity;
}

/**
 * Returns the local time at which the observed lease expires, or 0 if no record has been observed.
 */
function leaseEnd({ observedTime }: CandidateState, { leaseUs }: KubernetesParams): Micros {
  return observedTime === null ? 0 : observedTime + leaseUs;
}

/**
 * Runs before every handler, so a leader that missed its renew deadline steps down before doing
 * anything else.
 */
export function stopIfOverdue(s: CandidateState, ctx: CandidateContext): void {
  const { leading, deadline } = s;
  if (!ctx.given('RD1', leading && deadline !== null) || deadline === null) return;
  const { now } = ctx;
  if (!ctx.when('RD1', now >= deadline, { now, deadline })) return;
  stop(s, 'deadline', ctx);
  ctx.setTimer('retry', 0);
}

function stop(s: CandidateState, why: string, ctx: CandidateContext): void {
  s.leading = false;
  s.deadline = null;
  s.pending = null;
  ctx.cancelTimer('renewDeadline');
  ctx.cancelTimer('call');
  ctx.becomes('standby', why);
  ctx.believes(null, null);
}

// tryAcquireOrRenew

export function onRetry(s: CandidateState, ctx: CandidateContext): void {
  if (s.pending === null) begin(s, ctx);
}

function begin(s: CandidateState, ctx: CandidateContext): void {
  s.triedUs = ctx.now;
  ctx.cancelTimer('retry');
  const { now } = ctx;
  const end = leaseEnd(s, ctx.params);
  if (ctx.given('TR1', isMine(s)) && ctx.when('TR1', now < end, { now, end })) {
    write(s, 'fast', renewed(s, ctx), ctx);
    return;
  }
  read(s, ctx);
}

function read(s: CandidateState, ctx: CandidateContext): void {
  ctx.rule('TR2');
  const number = ask(s, 'read', null, ctx);
  ctx.send(SERVER, { type: 'Get', number });
}

/** Records a pending request, starts its timeout and returns the request number. */
function ask(
  s: CandidateState,
  what: Pending['what'],
  record: LeaseRecord | null,
  ctx: CandidateContext,
): number {
  s.number += 1;
  s.pending = { number: s.number, what, sentUs: ctx.now, record };
  ctx.setTimer('call', ctx.params.callUs);
  return s.number;
}

function write(
  s: CandidateState,
  what: 'fast' | 'write',
  record: LeaseRecord,
  ctx: CandidateContext,
): void {
  const number = ask(s, what, record, ctx);
  ctx.send(SERVER, { type: 'Update', number, resourceVersion: s.version, ...record });
}

/** A renewal updates `renewTime` but keeps `acquireTime` and `leaderTransitions`. */
function renewed(s: CandidateState, ctx: CandidateContext): LeaseRecord {
  const fresh = { holder: s.identity, leaseDuration: ctx.params.leaseUs, renewTime: ctx.wallTime };
  const { acquireTime = ctx.wallTime, leaderTransitions = 0 } = s.observed ?? {};
  return { ...fresh, acquireTime, leaderTransitions };
}

function isSame(a: LeaseRecord | null, b: LeaseRecord): boolean {
  if (a === null) return false;
  return (
    a.holder === b.holder &&
    a.renewTime === b.renewTime &&
    a.acquireTime === b.acquireTime &&
    a.leaderTransitions === b.leaderTransitions &&
    a.leaseDuration === b.leaseDuration
  );
}

function observe(
  s: CandidateState,
  record: LeaseRecord,
  version: number,
  ctx: CandidateContext,
): void {
  s.version = version;
  if (isSame(s.observed, record)) return;
  s.observed = record;
  s.observedTime = ctx.now;
}

/** True if `number` identifies the pending request. */
function isAwaited({ pending }: CandidateState, number: number): boolean {
  return pending !== null && pending.number === number;
}

export function onGetReply(s: CandidateState, m: GetReply, ctx: CandidateMessageContext): void {
  if (!isAwaited(s, m.number)) return;
  if (ctx.when('TR3', !m.found)) {
    ctx.attempt(0);
    const [acquireTime, renewTime] = [ctx.wallTime, ctx.wallTime];
    const times = { leaseDuration: ctx.params.leaseUs, acquireTime, renewTime };
    const record: LeaseRecord = { holder: s.identity, ...times, leaderTransitions: 0 };
    const number = ask(s, 'create', record, ctx);
    ctx.send(SERVER, { type: 'Create', number, ...record });
    return;
  }
  observe(s, recordOf(m), m.resourceVersion, ctx);
  const { holder } = m;
  const end = leaseEnd(s, ctx.params);
  // Lease expiry is checked against the time at which the attempt started.
  const { triedUs: began } = s;
  const isAnothers = ctx.given('TR4', holder !== null && !isMine(s), { holder });
  if (isAnothers && ctx.when('TR4', began < end, { began, end })) {
    const named = nodeOf(s.observed?.holder ?? '');
    // The record may name an earlier process on this node. That process is gone, so there is no
    // leader.
    const isGone = named === ctx.self;
    if (!s.leading) ctx.believes(isGone ? null : named, isGone ? null : m.leaderTransitions);
    failed(s, ctx);
    return;
  }
  if (ctx.when('TR5', isMine(s), { holder })) {
    write(s, 'write', renewed(s, ctx), ctx);
    return;
  }
  const leaderTransitions = m.leaderTransitions + 1;
  ctx.rule('TR6', { holder, transitions: leaderTransitions });
  ctx.attempt(leaderTransitions);
  write(s, 'write', { ...renewed(s, ctx), acquireTime: ctx.wallTime, leaderTransitions }, ctx);
}

export function onWritten(s: CandidateState, m: Written, ctx: CandidateMessageContext): void {
  const { pending } = s;
  if (pending === null || !isAwaited(s, m.number) || pending.record === null) return;
  if (ctx.when('RC3', pending.what === 'release')) {
    ended(s, ctx);
    return;
  }
  if (ctx.when('TR7', !m.done)) {
    if (pending.what === 'fast') read(s, ctx);
    else failed(s, ctx);
    return;
  }
  observe(s, pending.record, m.resourceVersion, ctx);
  succeeded(s, pending, ctx);
}

export function onCall(s: CandidateState, ctx: CandidateContext): void {
  if (s.pending === null) return;
  ctx.rule('TR8');
  abandonRequest(s, s.pending, ctx);
}

export function onReset(s: CandidateState, m: Reset, ctx: CandidateMessageContext): void {
  const { pending } = s;
  const isPending = pending !== null && (m.number === undefined || m.number === pending.number);
  if (ctx.when('TR9', isPending) && pending !== null) abandonRequest(s, pending, ctx);
}

function abandonRequest(s: CandidateState, { what }: Pending, ctx: CandidateContext): void {
  if (what === 'release') ended(s, ctx);
  else if (what === 'fast') read(s, ctx);
  else failed(s, ctx);
}

/**
 * Schedules the next attempt. A leader retries at a fixed rate, measured from the start of the
 * failed attempt. A standby waits one retry period plus jitter.
 */
function failed(s: CandidateState, ctx: CandidateContext): void {
  s.pending = null;
  ctx.cancelTimer('call');
  const { retryUs } = ctx.params;
  const waitUs = s.leading
    ? Math.max(0, s.triedUs + retryUs - ctx.now)
    : retryUs + ctx.random.between(0, Math.floor((retryUs * JITTER_TENTHS) / 10));
  ctx.setTimer('retry', waitUs);
}

function succeeded(s: CandidateState, { sentUs, record }: Pending, ctx: CandidateContext): void {
  s.pending = null;
  ctx.cancelTimer('call');
  ctx.setTimer('retry', ctx.params.retryUs);
  const { now } = ctx;
  const deadline = sentUs + ctx.params.actUs;
  const transitions = record?.leaderTransitions ?? 0;
  // A reply that arrives after the deadline does not grant leadership. The next attempt renews the
  // stored record.
  if (!ctx.given('LE1', now < deadline, { now, deadline })) return;
  const isNew = ctx.when('LE1', !s.leading, { transitions });
  if (!isNew) ctx.rule('LE2');
  s.deadline = deadline;
  ctx.setTimer('renewDeadline', deadline - now);
  if (!isNew) return;
  s.leading = true;
  ctx.becomes('leader', 'acquired');
  ctx.believes(ctx.self, transitions);
}

/**
 * `stepDownIfOverdue` has already handled an expired deadline. If the timer fired early, set it
 * again.
 */
export function onRenewDeadline(s: CandidateState, ctx: CandidateContext): void {
  if (s.deadline !== null) ctx.setTimer('renewDeadline', s.deadline - ctx.now);
}

/**
 * Releases the lease when the user shuts the program down (ReleaseOnCancel). client-go reports the
 * loss of leadership only after the release completes; with `careful`, the leader stops its work
 * first.
 */
export function release(s: CandidateState, _args: unknown, ctx: CandidateContext): void {
  const { observed } = s;
  if (!ctx.given('RC1', s.leading) || !ctx.given('RC1', isMine(s)) || observed === null)
    return ctx.refuse('nothingHeld');
  const isCareful = ctx.when('RC1', ctx.params.careful);
  if (!isCareful) ctx.rule('RC2');
  const { version: resourceVersion } = s;
  const record: LeaseRecord = {
    holder: null,
    leaseDuration: ctx.params.leaseUs,
    acquireTime: ctx.wallTime,
    renewTime: ctx.wallTime,
    leaderTransitions: observed.leaderTransitions,
  };
  ctx.cancelTimer('retry');
  const number = ask(s, 'release', record, ctx);
  if (isCareful) ended(s, ctx);
  ctx.send(SERVER, { type: 'Update', number, resourceVersion, ...record });
}

/**
 * Ends the program. It runs again after the longest retry interval, so the other candidates get to
 * poll first.
 */
function ended(s: CandidateState, ctx: CandidateContext): void {
  stop(s, 'released', ctx);
  s.observed = null;
  s.observedTime = null;
  ctx.setTimer('retry', longestRetry(ctx.params));
}
