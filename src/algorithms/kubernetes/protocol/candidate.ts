/**
 * A candidate, modeled on client-go's LeaderElector. It runs `tryAcquireOrRenew` in a loop, with
 * one request per step, and measures lease expiry on its own clock from when it last saw the record
 * change.
 */
import type { Context, Micros, NodeEnv, NodeId, WorldView } from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import { API_SERVER_ID, pickRecord } from './apiServer';
import { REPLIES, REQUESTS } from './messages';
import { MAX_RETRY_JITTER_TENTHS, getMaxRetryInterval } from './params';
import type {
  CandidateState,
  GetReply,
  LeaseRecord,
  Messages,
  Params,
  PendingRequest,
  Store,
  WriteReply,
} from './types';

/** `retry` starts the next attempt, `call` is the request timeout, and `renewDeadline` makes the leader step down. */
type CandidateContext = Context<Messages, 'retry' | 'call' | 'renewDeadline', Params>;

/** A process identity has the form `<node>_<random number>`. */
export function getNodeOfIdentity(identity: string): string {
  return identity.split('_', 1)[0] ?? '';
}

function initialState(env: NodeEnv<Params>): CandidateState {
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

/**
 * Each start creates a new process with a fresh identity, which immediately tries to acquire the
 * lease.
 */
function onStart(s: CandidateState, ctx: CandidateContext): void {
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
export function isLeaseHolder({ observed, identity }: CandidateState): boolean {
  return observed !== null && observed.holder === identity;
}

/**
 * Returns the local time at which the observed lease expires, or 0 if no record has been observed.
 */
function getLeaseExpiry({ observedTime }: CandidateState, { leaseUs }: Params): Micros {
  return observedTime === null ? 0 : observedTime + leaseUs;
}

/**
 * Runs before every handler, so a leader that missed its renew deadline steps down before doing
 * anything else.
 */
function stepDownIfOverdue(s: CandidateState, ctx: CandidateContext): void {
  const { leading, deadline } = s;
  if (!ctx.given('RD1', leading && deadline !== null) || deadline === null) return;
  const { now } = ctx;
  if (!ctx.when('RD1', now >= deadline, { now, deadline })) return;
  stepDown(s, 'deadline', ctx);
  ctx.setTimer('retry', 0);
}

function stepDown(s: CandidateState, why: string, ctx: CandidateContext): void {
  s.leading = false;
  s.deadline = null;
  s.pending = null;
  ctx.cancelTimer('renewDeadline');
  ctx.cancelTimer('call');
  ctx.becomes('standby', why);
  ctx.believes(null, null);
}

function onRetryTimer(s: CandidateState, ctx: CandidateContext): void {
  if (s.pending === null) tryAcquireOrRenew(s, ctx);
}

function tryAcquireOrRenew(s: CandidateState, ctx: CandidateContext): void {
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

function sendGet(s: CandidateState, ctx: CandidateContext): void {
  ctx.rule('TR2');
  const number = startRequest(s, 'read', null, ctx);
  ctx.send(API_SERVER_ID, { type: 'Get', number });
}

/** Records a pending request, starts its timeout and returns the request number. */
function startRequest(
  s: CandidateState,
  what: PendingRequest['what'],
  record: LeaseRecord | null,
  ctx: CandidateContext,
): number {
  s.number += 1;
  s.pending = { number: s.number, what, sentUs: ctx.now, record };
  ctx.setTimer('call', ctx.params.callUs);
  return s.number;
}

function sendUpdate(
  s: CandidateState,
  what: 'fast' | 'write',
  record: LeaseRecord,
  ctx: CandidateContext,
): void {
  const number = startRequest(s, what, record, ctx);
  ctx.send(API_SERVER_ID, { type: 'Update', number, resourceVersion: s.version, ...record });
}

/** A renewal updates `renewTime` but keeps `acquireTime` and `leaderTransitions`. */
function buildRenewedRecord(s: CandidateState, ctx: CandidateContext): LeaseRecord {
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
  s: CandidateState,
  record: LeaseRecord,
  version: number,
  ctx: CandidateContext,
): void {
  s.version = version;
  if (isSameRecord(s.observed, record)) return;
  s.observed = record;
  s.observedTime = ctx.now;
}

/** True if `number` identifies the pending request. */
function isAwaited({ pending }: CandidateState, number: number): boolean {
  return pending !== null && pending.number === number;
}

function onGetReply(s: CandidateState, m: GetReply, ctx: CandidateContext): void {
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
  observe(s, pickRecord(m), m.resourceVersion, ctx);
  const { holder } = m;
  const end = getLeaseExpiry(s, ctx.params);
  // Lease expiry is checked against the time at which the attempt started.
  const { triedUs: began } = s;
  const isHeldByOther = ctx.given('TR4', holder !== null && !isLeaseHolder(s), { holder });
  if (isHeldByOther && ctx.when('TR4', began < end, { began, end })) {
    const holderNode = getNodeOfIdentity(s.observed?.holder ?? '');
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

function onWriteReply(s: CandidateState, m: WriteReply, ctx: CandidateContext): void {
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

function onCallTimeout(s: CandidateState, ctx: CandidateContext): void {
  if (s.pending === null) return;
  ctx.rule('TR8');
  abandonRequest(s, s.pending, ctx);
}

function onReset(s: CandidateState, m: Messages['Reset'], ctx: CandidateContext): void {
  const { pending } = s;
  const isPending = pending !== null && (m.number === undefined || m.number === pending.number);
  if (ctx.when('TR9', isPending) && pending !== null) abandonRequest(s, pending, ctx);
}

function abandonRequest(s: CandidateState, { what }: PendingRequest, ctx: CandidateContext): void {
  if (what === 'release') finishRelease(s, ctx);
  else if (what === 'fast') sendGet(s, ctx);
  else handleAttemptFailure(s, ctx);
}

/**
 * Schedules the next attempt. A leader retries at a fixed rate, measured from the start of the
 * failed attempt. A standby waits one retry period plus jitter.
 */
function handleAttemptFailure(s: CandidateState, ctx: CandidateContext): void {
  s.pending = null;
  ctx.cancelTimer('call');
  const { retryPeriodUs } = ctx.params;
  const waitUs = s.leading
    ? Math.max(0, s.triedUs + retryPeriodUs - ctx.now)
    : retryPeriodUs +
      ctx.random.between(0, Math.floor((retryPeriodUs * MAX_RETRY_JITTER_TENTHS) / 10));
  ctx.setTimer('retry', waitUs);
}

function handleAttemptSuccess(
  s: CandidateState,
  { sentUs, record }: PendingRequest,
  ctx: CandidateContext,
): void {
  s.pending = null;
  ctx.cancelTimer('call');
  ctx.setTimer('retry', ctx.params.retryPeriodUs);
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
 * Sets the deadline timer again in case it fired early. `stepDownIfOverdue` has already
 * handled an expired deadline.
 */
function onRenewDeadline(s: CandidateState, ctx: CandidateContext): void {
  if (s.deadline !== null) ctx.setTimer('renewDeadline', s.deadline - ctx.now);
}

/**
 * Releases the lease when the user shuts the program down (client-go's ReleaseOnCancel). client-go
 * reports the loss of leadership only after the release completes. With the `careful` parameter on,
 * the leader stops its work first.
 */
function releaseLease(s: CandidateState, ctx: CandidateContext): void {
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
function finishRelease(s: CandidateState, ctx: CandidateContext): void {
  stepDown(s, 'released', ctx);
  s.observed = null;
  s.observedTime = null;
  ctx.setTimer('retry', getMaxRetryInterval(ctx.params));
}

/** Wraps a message handler so that a leader checks its renew deadline first. */
function checked<M>(
  handle: (s: CandidateState, m: M, ctx: CandidateContext) => void,
): typeof handle {
  return (s, m, ctx) => {
    stepDownIfOverdue(s, ctx);
    handle(s, m, ctx);
  };
}

function checkedTimer(handle: typeof stepDownIfOverdue): typeof handle {
  return (s, ctx) => {
    stepDownIfOverdue(s, ctx);
    handle(s, ctx);
  };
}

export const candidate = defineLayer({
  manualStatus: true,
  messages: REPLIES,
  sends: REQUESTS,
  connection: {
    closed: 'Reset',
    isOpen: (s, other) => other === API_SERVER_ID && s.pending !== null,
  },
  initialState,
  onStart,
  onMessage: {
    GetReply: checked(onGetReply),
    CreateReply: checked(onWriteReply),
    UpdateReply: checked(onWriteReply),
    Reset: checked(onReset),
  },
  onTimer: {
    retry: checkedTimer(onRetryTimer),
    call: checkedTimer(onCallTimeout),
    renewDeadline: checkedTimer(onRenewDeadline),
  },
  actions: { release: checked((s, _args, ctx) => releaseLease(s, ctx)) },
});

/**
 * Returns the holder according to the stored record, which the next writer must have read, and the
 * transition count. Null if there is no holder, or if its process no longer exists.
 */
export function findLeaseHolder(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  const { record } = world.node(API_SERVER_ID).durable as Store;
  if (record === null || record.holder === null) return null;
  const leader = getNodeOfIdentity(record.holder);
  if (!world.candidates.includes(leader)) return null;
  const { up, state } = world.node(leader);
  if (!up || (state as CandidateState).identity !== record.holder) return null;
  return { leader, token: record.leaderTransitions };
}
