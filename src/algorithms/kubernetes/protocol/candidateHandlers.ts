/**
 * A candidate, modeled on client-go's LeaderElector. It runs `tryAcquireOrRenew` in a loop, with
 * one request per step, and measures lease expiry on its own clock from when it last saw the record
 * change.
 */
import type { NodeEnv, Micros } from '../../../engine/protocol';
import { MAX_RETRY_JITTER_TENTHS, API_SERVER_ID, getMaxRetryInterval } from './params';
import { pickLeaseRecordFields } from './apiServer';
import type {
  KubernetesCandidateContext,
  KubernetesCandidateMessageContext,
  KubernetesCandidateState,
  GetLeaseReply,
  KubernetesParams,
  LeaseRecord,
  PendingLeaseRequest,
  ConnectionResetMessage,
  LeaseWriteReply,
} from './types';

/** A process identity has the form `<node>_<random number>`. */
export function getNodeIdFromHolderIdentity(identity: string): string {
  return identity.split('_', 1)[0] ?? '';
}

export function createKubernetesCandidateState(
  env: NodeEnv<KubernetesParams>,
): KubernetesCandidateState {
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

export function copyKubernetesCandidateState(
  s: KubernetesCandidateState,
): KubernetesCandidateState {
  return { ...s, stable: { ...s.stable } };
}

/**
 * Each start creates a new process with a fresh identity, which immediately tries to acquire the
 * lease.
 */
export function onKubernetesCandidateStart(
  s: KubernetesCandidateState,
  ctx: KubernetesCandidateContext,
): void {
  ctx.rule('CA0');
  const randomSuffix = ctx.random.between(10_000, 99_999);
  s.identity = `${ctx.self}_${randomSuffix}`;
  // Request numbers start at a random offset so that replies meant for an earlier process do not
  // match.
  s.number = randomSuffix * 100;
  ctx.becomes('standby', 'started');
  tryAcquireOrRenew(s, ctx);
}

/** True if the last observed record names this process as the holder. */
export function isLeaseHolder({ observed, identity }: KubernetesCandidateState): boolean {
  return observed !== null && observed.holder === identity;
}

/**
 * Returns the local time at which the observed lease expires, or 0 if no record has been observed.
 */
function getLeaseExpiry(
  { observedTime }: KubernetesCandidateState,
  { leaseUs }: KubernetesParams,
): Micros {
  return observedTime === null ? 0 : observedTime + leaseUs;
}

/**
 * Runs before every handler, so a leader that missed its renew deadline steps down before doing
 * anything else.
 */
export function stepDownIfRenewalOverdue(
  s: KubernetesCandidateState,
  ctx: KubernetesCandidateContext,
): void {
  const { leading, deadline } = s;
  if (!ctx.given('RD1', leading && deadline !== null) || deadline === null) return;
  const { now } = ctx;
  if (!ctx.when('RD1', now >= deadline, { now, deadline })) return;
  stepDown(s, 'deadline', ctx);
  ctx.setTimer('retry', 0);
}

function stepDown(s: KubernetesCandidateState, why: string, ctx: KubernetesCandidateContext): void {
  s.leading = false;
  s.deadline = null;
  s.pending = null;
  ctx.cancelTimer('renewDeadline');
  ctx.cancelTimer('call');
  ctx.becomes('standby', why);
  ctx.believes(null, null);
}

// Starts the next attempt to acquire or renew the lease, unless a request is still pending.

export function onLeaseRetryTimer(
  s: KubernetesCandidateState,
  ctx: KubernetesCandidateContext,
): void {
  if (s.pending === null) tryAcquireOrRenew(s, ctx);
}

function tryAcquireOrRenew(s: KubernetesCandidateState, ctx: KubernetesCandidateContext): void {
  s.triedUs = ctx.now;
  ctx.cancelTimer('retry');
  const { now } = ctx;
  const end = getLeaseExpiry(s, ctx.params);
  if (ctx.given('TR1', isLeaseHolder(s)) && ctx.when('TR1', now < end, { now, end })) {
    sendUpdate(s, 'fast', buildRenewedRecord(s, ctx), ctx);
    return;
  }
  sendGet(s, ctx);
}

function sendGet(s: KubernetesCandidateState, ctx: KubernetesCandidateContext): void {
  ctx.rule('TR2');
  const number = startRequest(s, 'read', null, ctx);
  ctx.send(API_SERVER_ID, { type: 'Get', number });
}

/** Records a pending request, starts its timeout and returns the request number. */
function startRequest(
  s: KubernetesCandidateState,
  what: PendingLeaseRequest['what'],
  record: LeaseRecord | null,
  ctx: KubernetesCandidateContext,
): number {
  s.number += 1;
  s.pending = { number: s.number, what, sentUs: ctx.now, record };
  ctx.setTimer('call', ctx.params.callUs);
  return s.number;
}

function sendUpdate(
  s: KubernetesCandidateState,
  what: 'fast' | 'write',
  record: LeaseRecord,
  ctx: KubernetesCandidateContext,
): void {
  const number = startRequest(s, what, record, ctx);
  ctx.send(API_SERVER_ID, { type: 'Update', number, resourceVersion: s.version, ...record });
}

/** A renewal updates `renewTime` but keeps `acquireTime` and `leaderTransitions`. */
function buildRenewedRecord(
  s: KubernetesCandidateState,
  ctx: KubernetesCandidateContext,
): LeaseRecord {
  const fresh = { holder: s.identity, leaseDuration: ctx.params.leaseUs, renewTime: ctx.wallTime };
  const { acquireTime = ctx.wallTime, leaderTransitions = 0 } = s.observed ?? {};
  return { ...fresh, acquireTime, leaderTransitions };
}

function isSameRecord(a: LeaseRecord | null, b: LeaseRecord): boolean {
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
  s: KubernetesCandidateState,
  record: LeaseRecord,
  version: number,
  ctx: KubernetesCandidateContext,
): void {
  s.version = version;
  if (isSameRecord(s.observed, record)) return;
  s.observed = record;
  s.observedTime = ctx.now;
}

/** True if `number` identifies the pending request. */
function isAwaited({ pending }: KubernetesCandidateState, number: number): boolean {
  return pending !== null && pending.number === number;
}

export function onGetLeaseReply(
  s: KubernetesCandidateState,
  m: GetLeaseReply,
  ctx: KubernetesCandidateMessageContext,
): void {
  if (!isAwaited(s, m.number)) return;
  if (ctx.when('TR3', !m.found)) {
    ctx.attempt(0);
    const [acquireTime, renewTime] = [ctx.wallTime, ctx.wallTime];
    const times = { leaseDuration: ctx.params.leaseUs, acquireTime, renewTime };
    const record: LeaseRecord = { holder: s.identity, ...times, leaderTransitions: 0 };
    const number = startRequest(s, 'create', record, ctx);
    ctx.send(API_SERVER_ID, { type: 'Create', number, ...record });
    return;
  }
  observe(s, pickLeaseRecordFields(m), m.resourceVersion, ctx);
  const { holder } = m;
  const end = getLeaseExpiry(s, ctx.params);
  // Lease expiry is checked against the time at which the attempt started.
  const { triedUs: began } = s;
  const isHeldByOther = ctx.given('TR4', holder !== null && !isLeaseHolder(s), { holder });
  if (isHeldByOther && ctx.when('TR4', began < end, { began, end })) {
    const holderNode = getNodeIdFromHolderIdentity(s.observed?.holder ?? '');
    // If the lease record names an earlier process on this same node, that process has exited, so
    // there is no leader.
    const isGone = holderNode === ctx.self;
    if (!s.leading) ctx.believes(isGone ? null : holderNode, isGone ? null : m.leaderTransitions);
    handleAttemptFailure(s, ctx);
    return;
  }
  if (ctx.when('TR5', isLeaseHolder(s), { holder })) {
    sendUpdate(s, 'write', buildRenewedRecord(s, ctx), ctx);
    return;
  }
  const leaderTransitions = m.leaderTransitions + 1;
  ctx.rule('TR6', { holder, transitions: leaderTransitions });
  ctx.attempt(leaderTransitions);
  sendUpdate(
    s,
    'write',
    { ...buildRenewedRecord(s, ctx), acquireTime: ctx.wallTime, leaderTransitions },
    ctx,
  );
}

export function onLeaseWriteReply(
  s: KubernetesCandidateState,
  m: LeaseWriteReply,
  ctx: KubernetesCandidateMessageContext,
): void {
  const { pending } = s;
  if (pending === null || !isAwaited(s, m.number) || pending.record === null) return;
  if (ctx.when('RC3', pending.what === 'release')) {
    finishRelease(s, ctx);
    return;
  }
  if (ctx.when('TR7', !m.done)) {
    if (pending.what === 'fast') sendGet(s, ctx);
    else handleAttemptFailure(s, ctx);
    return;
  }
  observe(s, pending.record, m.resourceVersion, ctx);
  handleAttemptSuccess(s, pending, ctx);
}

export function onLeaseRequestTimeout(
  s: KubernetesCandidateState,
  ctx: KubernetesCandidateContext,
): void {
  if (s.pending === null) return;
  ctx.rule('TR8');
  abandonRequest(s, s.pending, ctx);
}

export function onConnectionReset(
  s: KubernetesCandidateState,
  m: ConnectionResetMessage,
  ctx: KubernetesCandidateMessageContext,
): void {
  const { pending } = s;
  const isPending = pending !== null && (m.number === undefined || m.number === pending.number);
  if (ctx.when('TR9', isPending) && pending !== null) abandonRequest(s, pending, ctx);
}

function abandonRequest(
  s: KubernetesCandidateState,
  { what }: PendingLeaseRequest,
  ctx: KubernetesCandidateContext,
): void {
  if (what === 'release') finishRelease(s, ctx);
  else if (what === 'fast') sendGet(s, ctx);
  else handleAttemptFailure(s, ctx);
}

/**
 * Schedules the next attempt. A leader retries at a fixed rate, measured from the start of the
 * failed attempt. A standby waits one retry period plus jitter.
 */
function handleAttemptFailure(s: KubernetesCandidateState, ctx: KubernetesCandidateContext): void {
  s.pending = null;
  ctx.cancelTimer('call');
  const { retryUs } = ctx.params;
  const waitUs = s.leading
    ? Math.max(0, s.triedUs + retryUs - ctx.now)
    : retryUs + ctx.random.between(0, Math.floor((retryUs * MAX_RETRY_JITTER_TENTHS) / 10));
  ctx.setTimer('retry', waitUs);
}

function handleAttemptSuccess(
  s: KubernetesCandidateState,
  { sentUs, record }: PendingLeaseRequest,
  ctx: KubernetesCandidateContext,
): void {
  s.pending = null;
  ctx.cancelTimer('call');
  ctx.setTimer('retry', ctx.params.retryUs);
  const { now } = ctx;
  const deadline = sentUs + ctx.params.actUs;
  const transitions = record?.leaderTransitions ?? 0;
  // A reply that arrives after the renew deadline does not make this candidate the leader. Its next
  // attempt will renew the lease that it just wrote.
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
 * Sets the deadline timer again in case it fired early. `stepDownIfRenewalOverdue` has already
 * handled an expired deadline.
 */
export function onRenewDeadline(
  s: KubernetesCandidateState,
  ctx: KubernetesCandidateContext,
): void {
  if (s.deadline !== null) ctx.setTimer('renewDeadline', s.deadline - ctx.now);
}

/**
 * Releases the lease when the user shuts the program down (client-go's ReleaseOnCancel). client-go
 * reports the loss of leadership only after the release completes. With the `careful` parameter on,
 * the leader stops its work first.
 */
export function releaseLease(
  s: KubernetesCandidateState,
  _args: unknown,
  ctx: KubernetesCandidateContext,
): void {
  const { observed } = s;
  if (!ctx.given('RC1', s.leading) || !ctx.given('RC1', isLeaseHolder(s)) || observed === null)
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
  const number = startRequest(s, 'release', record, ctx);
  if (isCareful) finishRelease(s, ctx);
  ctx.send(API_SERVER_ID, { type: 'Update', number, resourceVersion, ...record });
}

/**
 * Ends the simulated program after it releases the lease. The program restarts after the longest
 * retry interval, so that the other candidates poll first.
 */
function finishRelease(s: KubernetesCandidateState, ctx: KubernetesCandidateContext): void {
  stepDown(s, 'released', ctx);
  s.observed = null;
  s.observedTime = null;
  ctx.setTimer('retry', getMaxRetryInterval(ctx.params));
}
