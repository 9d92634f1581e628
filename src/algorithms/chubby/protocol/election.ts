/**
 * Master election. A vote is a promise with an expiry, and the lease is measured from the time
 * votes were requested. The paper states these guarantees (section 2.1) but leaves the protocol to
 * its consensus layer; this is a minimal protocol that provides them.
 */
import type { NodeId, Micros, WorldView } from '../../../engine/protocol';
import { getMajoritySize } from '../../shared/quorum';
import { applyDriftMargin } from './params';
import type {
  Database,
  DurableState,
  Messages,
  Params,
  ReplicaContext,
  ReplicaMessageContext,
  ReplicaState,
} from './types';

/** True if `endUs` is set and has not been reached yet. */
export function isBeforeDeadline(now: Micros, endUs: Micros | null): boolean {
  return endUs !== null && now < endUs;
}

/** True if the replica has an unexpired promise to a node other than `to`. */
export function hasPromisedAnother(s: ReplicaState, to: NodeId | null, now: Micros): boolean {
  return isBeforeDeadline(now, s.promiseUntil) && s.promisedTo !== to;
}

/** Copies only the database fields, from a database or from a message that carries one. */
export function pickDatabase(source: Database): Database {
  const { epoch, lastSession, sessions, generation, holder, delayed, primary, writtenBy } = source;
  return { epoch, lastSession, sessions, generation, holder, delayed, primary, writtenBy };
}

/** Returns a ballot that is unique to this replica and higher than any it has seen. */
function computeNextBallot(s: ReplicaState, all: readonly NodeId[], self: NodeId): number {
  const highest = Math.max(s.heard, s.stable.promisedBallot);
  const rounds = Math.floor(highest / all.length) + 1;
  return rounds * all.length + all.indexOf(self);
}

/** On its first start a replica has made no promises, so it need not wait. */
export function onStart(s: ReplicaState, ctx: ReplicaContext): void {
  ctx.rule('ST1');
  s.role = 'replica';
  ctx.becomes('replica', 'started');
  startRandomBackoff(ctx);
}

/** Promises are lost in a crash, so a restarted replica waits a full lease period before voting. */
export function onRestart(s: ReplicaState, ctx: ReplicaContext): void {
  ctx.rule('ST2');
  s.role = 'waiting';
  s.heard = s.stable.promisedBallot;
  s.waitUntil = ctx.now + ctx.params.leaseUs;
  ctx.becomes('waiting', 'restarted');
  ctx.setTimer('wait', ctx.params.leaseUs);
}

/**
 * The restarted replica may vote again, because any promise that it made before the crash has now
 * expired.
 */
export function onWaitTimeout(s: ReplicaState, ctx: ReplicaContext): void {
  if (s.waitUntil === null) return;
  if (!ctx.when('ST3', ctx.now >= s.waitUntil, { now: ctx.now, waitUntil: s.waitUntil })) {
    ctx.setTimer('wait', s.waitUntil - ctx.now);
    return;
  }
  s.waitUntil = null;
  s.role = 'replica';
  ctx.becomes('replica', 'waited');
  if (!isBeforeDeadline(ctx.now, s.promiseUntil)) startRandomBackoff(ctx);
}

export function startRandomBackoff(ctx: ReplicaContext, extraUs: Micros = 0): void {
  const [lo, hi] = ctx.params.backoffUs;
  ctx.setTimer('backoff', extraUs + ctx.random.between(lo, hi));
}

/** Promises not to elect any other node for one lease period. */
export function makePromise(s: ReplicaState, to: NodeId, ctx: ReplicaContext): void {
  s.promisedTo = to;
  s.hasRefused = false;
  s.promiseUntil = ctx.now + ctx.params.leaseUs;
  ctx.cancelTimer('backoff');
  ctx.setTimer('promise', ctx.params.leaseUs);
}

/**
 * Two groups whose promises expire at different times refuse each other again and again, because a
 * backoff is shorter than a promise. Waiting one more lease lets the other group's promises expire.
 */
const SPLIT_VOTES_BEFORE_PAUSE = 3;

/** Runs when the replica's promise to support one node expires without being renewed. */
export function onPromiseTimeout(s: ReplicaState, ctx: ReplicaContext): void {
  const { role, promiseUntil } = s;
  if (promiseUntil === null || !ctx.given('PR1', role !== 'master', { role })) return;
  if (!ctx.when('PR1', ctx.now >= promiseUntil, { now: ctx.now, promiseUntil })) {
    ctx.setTimer('promise', promiseUntil - ctx.now);
    return;
  }
  s.promiseUntil = null;
  s.master = null;
  if (s.role === 'candidate') {
    s.role = 'replica';
    ctx.becomes('replica', 'noMajority');
  }
  ctx.believes(null, null);
  if (s.hasRefused) s.splitVotes += 1;
  const isStuck = s.splitVotes >= SPLIT_VOTES_BEFORE_PAUSE && ctx.params.pausesAfterSplitVotes;
  if (s.waitUntil === null) startRandomBackoff(ctx, isStuck ? ctx.params.leaseUs : 0);
}

/** No master or candidate was heard from during the backoff, so the replica starts an election. */
export function onBackoffTimeout(s: ReplicaState, ctx: ReplicaContext): void {
  if (!ctx.given('EL1', s.role !== 'master', { role: s.role })) return;
  if (canVote(s, ctx.self, 'EL1', ctx)) startElection(s, ctx);
}

/**
 * True unless the replica is still waiting after a restart, or has promised to support a different
 * node.
 */
function canVote(s: ReplicaState, candidate: NodeId, rule: string, ctx: ReplicaContext): boolean {
  const { waitUntil, promisedTo } = s;
  if (!ctx.given(rule, waitUntil === null, { waitUntil })) return false;
  const isPromised = hasPromisedAnother(s, candidate, ctx.now);
  return ctx.given(rule, !isPromised, isPromised ? { promisedTo } : undefined);
}

/** Requests votes from all replicas in a new ballot. */
export function startElection(s: ReplicaState, ctx: ReplicaContext): void {
  ctx.rule('EL1');
  const ballot = computeNextBallot(s, ctx.all, ctx.self);
  s.role = 'candidate';
  s.master = null;
  s.ballot = ballot;
  s.heard = ballot;
  s.sentUs = ctx.now;
  s.votes = [];
  s.newest = { ...s.stable };
  s.stable.promisedBallot = ballot;
  s.stable.acceptedMaster = ctx.self;
  makePromise(s, ctx.self, ctx);
  ctx.becomes('candidate', 'stands');
  ctx.believes(null, null);
  ctx.attempt(ballot);
  ctx.persist();
  ctx.send(ctx.self, createVoteMessage(s, ballot, true));
  ctx.broadcast({ type: 'VOTE_REQ', ballot, candidate: ctx.self, leaseLen: ctx.params.leaseUs });
}

function createVoteMessage(
  s: ReplicaState,
  ballot: number,
  granted: boolean,
): { readonly type: 'VOTE' } & Messages['VOTE'] {
  const { promisedBallot, acceptedBallot, version, database } = s.stable;
  return {
    type: 'VOTE',
    ballot,
    granted,
    promised: promisedBallot,
    writtenIn: acceptedBallot,
    version,
    ...pickDatabase(database),
  };
}

/** True if the replica may vote for this candidate in this ballot. */
function canGrantVote(
  s: ReplicaState,
  { ballot, candidate }: Messages['VOTE_REQ'],
  ctx: ReplicaContext,
): boolean {
  if (!canVote(s, candidate, 'VR2', ctx)) return false;
  const { promisedBallot, acceptedMaster } = s.stable;
  const isRepeated = ballot === promisedBallot && candidate === acceptedMaster;
  return ctx.given('VR2', ballot > promisedBallot || isRepeated, { ballot, promisedBallot });
}

export function onVoteRequest(
  s: ReplicaState,
  m: Messages['VOTE_REQ'],
  ctx: ReplicaMessageContext,
): void {
  s.heard = Math.max(s.heard, m.ballot);
  if (ctx.when('VR1', !canGrantVote(s, m, ctx))) {
    s.hasRefused = true;
    ctx.reply(createVoteMessage(s, m.ballot, false));
    return;
  }
  ctx.rule('VR2');
  if (s.role === 'candidate') {
    s.role = 'replica';
    ctx.becomes('replica', 'voted');
  }
  s.master = null;
  ctx.believes(null, null);
  s.stable.promisedBallot = m.ballot;
  s.stable.acceptedMaster = m.candidate;
  makePromise(s, m.candidate, ctx);
  ctx.persist();
  ctx.reply(createVoteMessage(s, m.ballot, true));
}

/**
 * True if `a` was written after `b`: in a later ballot, or with a higher version in the same
 * ballot.
 */
function isNewerDatabase(a: DurableState, b: DurableState): boolean {
  if (a.acceptedBallot !== b.acceptedBallot) return a.acceptedBallot > b.acceptedBallot;
  return a.version > b.version;
}

export function onVote(s: ReplicaState, m: Messages['VOTE'], ctx: ReplicaMessageContext): void {
  s.heard = Math.max(s.heard, m.promised);
  if (!ctx.given('VO1', s.role === 'candidate', { role: s.role })) return;
  if (!ctx.given('VO1', m.ballot === s.ballot, { b: m.ballot, ballot: s.ballot })) return;
  if (!ctx.when('VO1', m.granted)) {
    ctx.rule('VO2');
    if (!s.votes.some(({ node }) => node === ctx.from)) {
      s.votes = [...s.votes, { node: ctx.from, granted: false }];
    }
    return;
  }
  s.votes = addGrantedVote(s, ctx.from);
  const theirs = { ...s.newest, acceptedBallot: m.writtenIn, version: m.version };
  if (isNewerDatabase(theirs, s.newest)) s.newest = { ...theirs, database: pickDatabase(m) };
  const votes = s.votes.filter(({ granted }) => granted).length;
  const total = ctx.all.length;
  if (!ctx.given('VO3', votes >= getMajoritySize(total), { votes, total })) return;
  const leaseEnd = computeLeaseEnd(s.sentUs, ctx.params);
  if (ctx.when('VO3', ctx.now < leaseEnd, { now: ctx.now, leaseEnd }))
    becomeMaster(s, leaseEnd, ctx);
}

/**
 * Returns the list of votes with this node recorded as voting yes, replacing any earlier no from
 * it.
 */
function addGrantedVote(s: ReplicaState, from: NodeId): ReplicaState['votes'] {
  const others = s.votes.filter(({ node }) => node !== from);
  return [...others, { node: from, granted: true }];
}

/**
 * A majority has promised to elect no other node, so this replica is the master until its lease
 * ends.
 */
function becomeMaster(s: ReplicaState, leaseEnd: Micros, ctx: ReplicaContext): void {
  s.role = 'master';
  s.master = ctx.self;
  s.splitVotes = 0;
  s.stage = 'elected';
  s.leaseEnd = leaseEnd;
  s.round = 0;
  s.rounds = [];
  s.synced = [];
  s.beyond = [];
  s.committed = 0;
  s.answers = [];
  s.leases = [];
  s.parked = [];
  s.freeAt = null;
  ctx.becomes('master', 'votes');
  ctx.believes(ctx.self, s.ballot);
  ctx.setTimer('lease', leaseEnd - ctx.now);
  ctx.setTimer('takeOver', 0);
  ctx.cancelTimer('promise');
  broadcastRenewal(s, ctx);
}

/** Starts a renewal round, which announces the master and asks every replica to extend its promise. */
export function broadcastRenewal(s: ReplicaState, ctx: ReplicaContext): void {
  s.round += 1;
  // Keep only the eight most recent rounds.
  s.rounds = [...s.rounds.slice(-7), { round: s.round, sentUs: ctx.now, acks: [ctx.self] }];
  // The master renews its own promise along with the others.
  s.promisedTo = ctx.self;
  s.promiseUntil = ctx.now + ctx.params.leaseUs;
  ctx.broadcast({ type: 'RENEW', ballot: s.ballot, round: s.round, leaseLen: ctx.params.leaseUs });
  ctx.setTimer('renew', ctx.params.renewEveryUs);
}

/**
 * Runs before every handler, so that a master whose lease has expired steps down even if its timer
 * is late.
 */
export function stepDownIfLeaseExpired(s: ReplicaState, ctx: ReplicaContext): void {
  const { role, leaseEnd } = s;
  if (!ctx.given('LE1', role === 'master', { role })) return;
  if (!ctx.when('LE1', !isBeforeDeadline(ctx.now, leaseEnd), { now: ctx.now, leaseEnd })) return;
  clearMasterState(s, ctx);
  ctx.becomes('replica', 'leaseOver');
  ctx.believes(null, null);
  const left = (s.promiseUntil ?? ctx.now) - ctx.now;
  ctx.setTimer('promise', Math.max(0, left));
}

/** Drops all master-only state and timers. */
export function clearMasterState(s: ReplicaState, ctx: ReplicaContext): void {
  s.role = 'replica';
  s.master = null;
  s.stage = null;
  s.leaseEnd = null;
  s.rounds = [];
  s.answers = [];
  s.parked = [];
  s.freeAt = null;
  for (const name of ['lease', 'renew', 'takeOver', 'lockDelay'] as const) ctx.cancelTimer(name);
  for (const { session } of s.leases) {
    ctx.cancelTimer('hold', String(session));
    ctx.cancelTimer('session', String(session));
  }
  s.leases = [];
}

/**
 * Sets the lease timer again if it fired early. If the lease has expired, `stepDownIfLeaseExpired`
 * has already made the master step down.
 */
export function onLeaseTimeout(s: ReplicaState, ctx: ReplicaContext): void {
  if (s.role !== 'master' || s.leaseEnd === null) return;
  ctx.setTimer('lease', s.leaseEnd - ctx.now);
}

/**
 * Computes when the master's lease ends. The lease is shortened by a safety margin for clock drift,
 * as client leases are.
 */
export function computeLeaseEnd(sentUs: Micros, params: Params): Micros {
  return sentUs + applyDriftMargin(params.leaseUs, params);
}

/**
 * Returns the actual master and its ballot: the replica whose lease is valid by its own clock.
 * There is at most one while clock drift stays in bounds. If there are several, the highest ballot
 * wins, because only that master can still write.
 */
export function findActiveMaster(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  let best: { readonly leader: NodeId; readonly token: number } | null = null;
  for (const id of world.candidates) {
    if (!holdsLease(world, id)) continue;
    const { ballot } = world.node(id).state as ReplicaState;
    if (best === null || ballot > best.token) best = { leader: id, token: ballot };
  }
  return best;
}

export function holdsLease(world: WorldView, id: NodeId): boolean {
  const node = world.node(id);
  if (!node.up) return false;
  const { role, leaseEnd } = node.state as ReplicaState;
  return role === 'master' && leaseEnd !== null && node.clock.localUs < leaseEnd;
}
