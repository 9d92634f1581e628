/**
 * Handlers for normal operation under an active leader: client requests, pings, closed connections
 * and timeouts. Source: Leader.java (propose, ping), LearnerHandler.java, Learner.java.
 */
import type { ClientOperation } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { appendToList } from '../../../lib/collections/persistentList';
import { getMajoritySize } from '../../shared/quorum';
import { commitUpTo, isSyncedWithLeader, resetSyncLimitTimer } from './follower';
import { advanceCommitPoint, listFollowers, sendBacklogs } from './leaderActivation';
import {
  filterLearners,
  hasSynchronized,
  isLearnerResponsive,
  removeLearner,
  setLearner,
} from './learners';
import { startElection } from './startElection';
import type { Context, Learner, MessageContext, Messages, State } from './types';
import { getLastZxid, getNextZxid } from './zxid';

/** The number of times a follower tries to connect. Source: Learner.connectToLeader. */
const MAX_CONNECT_ATTEMPTS = 5;

/** Handles a client request. Only an active leader may turn it into a transaction. */
export function onRequest(s: State, op: ClientOperation, ctx: Context): void {
  const { state, zab } = s;
  if (ctx.when('RQ2', state !== 'LEADING' || zab !== 'BROADCAST', { state, zab })) {
    const knowsLeader = state === 'FOLLOWING' && s.synced;
    ctx.note(knowsLeader ? `refused: ask ${s.vote.leader}` : 'refused: no leader known');
    ctx.refuse(state === 'LEADING' ? 'notServing' : 'notLeader');
    return;
  }
  proposeTransactions(s, [JSON.stringify(op)], ctx);
}

/**
 * Appends the commands to the log and proposes them to every follower that was sent NEWLEADER (rule
 * RQ1).
 */
export function proposeTransactions(s: State, commands: readonly string[], ctx: Context): void {
  ctx.rule('RQ1');
  sendBacklogs(s, ctx);
  let zxid = getLastZxid(s.stable.log);
  for (const command of commands) {
    zxid = getNextZxid(s.stable.log, s.epoch);
    s.stable.log = appendToList(s.stable.log, { zxid, command });
    for (const peer of listFollowers(s, ctx, (one) => one.told))
      ctx.send(peer, { type: 'PROPOSAL', epoch: s.epoch, zxid, command });
  }
  // Followers write in parallel with the leader. The leader's copy counts toward the quorum only
  // after its own write completes.
  ctx.persist();
  ctx.send(ctx.self, { type: 'ACK', epoch: s.epoch, zxid });
}

/** Pings the followers, or steps down if fewer than a quorum are responsive. */
export function onPingTimer(s: State, ctx: Context): void {
  if (s.state !== 'LEADING' || s.zab !== 'BROADCAST') return;
  s.pings += 1;
  const self = getOwnProperty(s.learners, ctx.self);
  if (self !== undefined)
    s.learners = setLearner(s.learners, ctx.self, { ...self, heardAt: s.pings });
  const isResponsive = (one: Learner): boolean => isLearnerResponsive(one, s.pings, ctx.params);
  const count = filterLearners(s.learners, ctx.all, isResponsive).length;
  const quorum = getMajoritySize(ctx.all.length);
  if (ctx.when('PI2', count < quorum, { count, quorum })) {
    startElection(s, 'noQuorum', ctx);
    return;
  }
  ctx.rule('PI1');
  sendBacklogs(s, ctx);
  ctx.setTimer('ping', ctx.params.pingEveryUs);
  const zxid = getLastZxid(s.stable.log);
  for (const peer of listFollowers(s, ctx, hasSynchronized))
    ctx.send(peer, { type: 'PING', epoch: s.epoch, zxid, committed: s.committed });
}

export function onPing(s: State, m: Messages['PING'], ctx: MessageContext): void {
  if (s.state === 'LEADING') onPingFromFollower(s, m, ctx);
  else if (isSyncedWithLeader(s, ctx.from, m.epoch) && s.zab === 'BROADCAST')
    onPingFromLeader(s, m, ctx);
}

/** A follower replies to a ping, unless the ping reveals that a proposal was lost. */
function onPingFromLeader(s: State, m: Messages['PING'], ctx: MessageContext): void {
  const last = getLastZxid(s.stable.log);
  if (ctx.when('BR1', m.zxid > last, { its: m.zxid, last })) {
    startElection(s, 'gap', ctx);
    return;
  }
  ctx.rule('PG1');
  resetSyncLimitTimer(s, ctx);
  commitUpTo(s, m.committed);
  ctx.reply({ type: 'PING', epoch: m.epoch, zxid: last, committed: s.committed });
}

/** Handles a follower's ping reply, which reports the last zxid it has stored. */
function onPingFromFollower(s: State, m: Messages['PING'], ctx: MessageContext): void {
  const learner = getOwnProperty(s.learners, ctx.from);
  if (learner === undefined || learner.acked === null || m.epoch !== s.epoch) return;
  ctx.rule('PO1');
  const acked = Math.max(learner.acked, m.zxid);
  s.learners = setLearner(s.learners, ctx.from, { ...learner, acked, heardAt: s.pings });
  advanceCommitPoint(s, ctx);
}

/** Handles a connection that the peer closed or refused. */
export function onClose(s: State, _m: object, ctx: MessageContext): void {
  if (s.state === 'LEADING') {
    if (!ctx.when('CL1', getOwnProperty(s.learners, ctx.from) !== undefined)) return;
    s.learners = removeLearner(s.learners, ctx.all, ctx.from);
    return;
  }
  if (s.state !== 'FOLLOWING' || s.vote.leader !== ctx.from) return;
  const isRefused = ctx.given('CL2', s.zab === 'DISCOVERY', { zab: s.zab });
  const values = { tries: s.tries, most: MAX_CONNECT_ATTEMPTS };
  if (isRefused && ctx.when('CL2', s.tries < MAX_CONNECT_ATTEMPTS, values)) {
    ctx.setTimer('connect', ctx.params.connectUs);
    return;
  }
  ctx.rule('CL3');
  startElection(s, 'closed', ctx, ctx.from);
}

/** Starts a new election because a phase of leader activation timed out. */
export function onInitLimitTimeout(s: State, ctx: Context): void {
  if (s.state === 'LOOKING' || s.zab === 'BROADCAST') return;
  ctx.rule('IL1');
  startElection(s, 'tooLate', ctx);
}
