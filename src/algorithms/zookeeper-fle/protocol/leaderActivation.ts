/**
 * The leader's side of leader activation: collecting followers, proposing the next epoch,
 * synchronizing logs, and serving once a quorum has synchronized. Source: Leader.java, lead, and
 * ZooKeeper Internals, Leader Activation.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { getMajoritySize } from '../../shared/quorum';
import {
  computeNextEpoch,
  filterLearners,
  getMissingEntries,
  getQuorumZxid,
  hasSynchronized,
  isLogAhead,
  removeLearner,
  setLearner,
} from './learners';
import type { Context, Learner, MessageContext, Messages, State } from './types';
import { getLastZxid } from './zxid';

/**
 * Called when this server wins the election (rule DE1). It becomes the active leader only after a
 * quorum joins it.
 */
export function startActivation(s: State, ctx: Context): void {
  s.state = 'LEADING';
  s.zab = 'DISCOVERY';
  s.epoch = 0;
  s.learners = {};
  s.pings = 0;
  ctx.becomes('elected', 'decided');
  ctx.setTimer('initLimit', ctx.params.initLimitUs);
  // The leader sends the handshake messages to itself, so it counts toward the quorum like any
  // follower.
  ctx.send(ctx.self, { type: 'FOLLOWERINFO', acceptedEpoch: s.stable.acceptedEpoch });
}

export function onFollowerInfo(s: State, m: Messages['FOLLOWERINFO'], ctx: MessageContext): void {
  if (ctx.when('FI1', s.state !== 'LEADING', { state: s.state })) {
    ctx.reply({ type: 'CLOSE' });
    return;
  }
  ctx.rule('FI2');
  s.learners = setLearner(s.learners, ctx.from, {
    acceptedEpoch: m.acceptedEpoch,
    zxid: null,
    counts: false,
    told: false,
    acked: null,
    heardAt: s.pings,
  });
  if (s.epoch > 0) {
    ctx.reply({ type: 'LEADERINFO', epoch: s.epoch });
    return;
  }
  if (!ctx.given('FI3', getOwnProperty(s.learners, ctx.self) !== undefined)) return;
  if (!checkQuorum('FI3', s, () => true, ctx)) return;
  ctx.setTimer('initLimit', ctx.params.initLimitUs);
  s.epoch = computeNextEpoch(s.learners, ctx.all);
  const { currentEpoch, log } = s.stable;
  s.stable.acceptedEpoch = s.epoch;
  ctx.persist();
  for (const peer of listFollowers(s, ctx, () => true))
    ctx.send(peer, { type: 'LEADERINFO', epoch: s.epoch });
  ctx.send(ctx.self, { type: 'ACKEPOCH', currentEpoch, zxid: getLastZxid(log) });
}

/**
 * True if the connected servers that match `predicate` form a quorum. Also records the result, so
 * that the UI can show why `rule` applied.
 */
function checkQuorum(
  rule: string,
  { learners }: State,
  predicate: (one: Learner) => boolean,
  ctx: Context,
): boolean {
  const count = filterLearners(learners, ctx.all, predicate).length;
  const quorum = getMajoritySize(ctx.all.length);
  return ctx.when(rule, count >= quorum, { count, quorum });
}

/** Returns the connected servers other than this one that match `predicate`, in node order. */
export function listFollowers(
  s: State,
  ctx: Context,
  predicate: (one: Learner) => boolean,
): readonly NodeId[] {
  return filterLearners(s.learners, ctx.peers, predicate);
}

export function onAckEpoch(s: State, m: Messages['ACKEPOCH'], ctx: MessageContext): void {
  const learner = getOwnProperty(s.learners, ctx.from);
  if (s.state !== 'LEADING' || s.epoch === 0 || learner === undefined) return;
  const isOpen = s.zab === 'DISCOVERY';
  if (ctx.given('AE2', isOpen) && isFollowerAhead(s, m, ctx)) {
    s.learners = removeLearner(s.learners, ctx.all, ctx.from);
    ctx.reply({ type: 'CLOSE' });
    return;
  }
  ctx.rule('AE1');
  const counts = m.currentEpoch !== null;
  const known = { ...learner, zxid: m.zxid, counts, heardAt: s.pings };
  s.learners = setLearner(s.learners, ctx.from, known);
  if (ctx.when('AE4', !isOpen)) {
    sendNewLeader(s, ctx.from, ctx);
    return;
  }
  if (!ctx.given('AE3', getOwnProperty(s.learners, ctx.self)?.counts === true)) return;
  if (!checkQuorum('AE3', s, (one) => one.counts, ctx)) return;
  ctx.setTimer('initLimit', ctx.params.initLimitUs);
  s.zab = 'SYNCHRONIZATION';
  s.stable.currentEpoch = s.epoch;
  ctx.persist();
  for (const peer of listFollowers(s, ctx, (one) => one.zxid !== null)) sendNewLeader(s, peer, ctx);
  ctx.send(ctx.self, { type: 'ACK', epoch: s.epoch, zxid: getLastZxid(s.stable.log) });
}

/**
 * True if a server that accepted the epoch has a more recent log, so this server should not have
 * been elected.
 */
function isFollowerAhead(s: State, m: Messages['ACKEPOCH'], ctx: Context): boolean {
  if (!ctx.given('AE2', m.currentEpoch !== null) || m.currentEpoch === null) return false;
  const its = { epoch: m.currentEpoch, last: m.zxid };
  const own = { epoch: s.stable.currentEpoch, last: getLastZxid(s.stable.log) };
  const values = { its: its.epoch, itsLast: its.last, own: own.epoch, ownLast: own.last };
  return ctx.when('AE2', isLogAhead(its, own), values);
}

/** Sends NEWLEADER with the transactions that the follower is missing. */
function sendNewLeader(s: State, peer: NodeId, ctx: Context): void {
  const learner = getOwnProperty(s.learners, peer);
  if (learner === undefined || learner.zxid === null) return;
  s.learners = setLearner(s.learners, peer, { ...learner, told: true });
  const missingEntries = getMissingEntries(s.stable.log, learner.zxid);
  ctx.send(peer, { type: 'NEWLEADER', epoch: s.epoch, ...missingEntries });
}

/**
 * Sends lagging followers the log entries that they lacked at the start of the run. This waits
 * until the leader's first broadcast, so that a scenario that crashes the leader early still has
 * the logs that it specified.
 */
export function sendBacklogs(s: State, ctx: Context): void {
  for (const peer of ctx.peers) {
    const learner = getOwnProperty(s.learners, peer);
    if (learner?.hasBacklog !== true) continue;
    s.learners = setLearner(s.learners, peer, { ...learner, hasBacklog: false });
    if (learner.acked === null) {
      sendNewLeader(s, peer, ctx);
      continue;
    }
    for (const entry of getMissingEntries(s.stable.log, learner.acked).entries) {
      ctx.send(peer, { type: 'PROPOSAL', epoch: s.epoch, ...entry });
    }
  }
}

/**
 * True if the ACK is for this leader's epoch and comes from the leader itself or a follower that
 * was sent NEWLEADER.
 */
function isAwaitedAck(s: State, m: Messages['ACK'], from: NodeId, self: NodeId): boolean {
  const learner = getOwnProperty(s.learners, from);
  const isOpen = s.zab === 'SYNCHRONIZATION' || s.zab === 'BROADCAST';
  if (s.state !== 'LEADING' || !isOpen || m.epoch !== s.epoch || learner === undefined)
    return false;
  return learner.told || from === self;
}

export function onAck(s: State, m: Messages['ACK'], ctx: MessageContext): void {
  const learner = getOwnProperty(s.learners, ctx.from);
  if (learner === undefined || !isAwaitedAck(s, m, ctx.from, ctx.self)) return;
  ctx.rule('AK1');
  const isFirst = learner.acked === null;
  const acked = Math.max(learner.acked ?? 0, m.zxid);
  s.learners = setLearner(s.learners, ctx.from, { ...learner, acked, heardAt: s.pings });
  if (s.zab === 'SYNCHRONIZATION') {
    if (checkQuorum('AK2', s, hasSynchronized, ctx)) activate(s, ctx);
    return;
  }
  if (ctx.when('AK3', isFirst && ctx.from !== ctx.self)) {
    ctx.reply({ type: 'UPTODATE', epoch: s.epoch, committed: s.committed });
  }
  advanceCommitPoint(s, ctx);
}

/** Starts serving as leader, because a quorum has stored this server's log and epoch (rule AK2). */
function activate(s: State, ctx: Context): void {
  s.zab = 'BROADCAST';
  s.vote = { ...s.vote, peerEpoch: s.epoch };
  s.committed = Math.max(s.committed, getQuorumZxid(s.learners, ctx.all));
  ctx.becomes('leading', 'quorum');
  ctx.believes(ctx.self, s.epoch);
  ctx.cancelTimer('initLimit');
  ctx.setTimer('ping', ctx.params.pingEveryUs);
  for (const peer of listFollowers(s, ctx, hasSynchronized))
    ctx.send(peer, { type: 'UPTODATE', epoch: s.epoch, committed: s.committed });
}

/**
 * Commits the transactions that a quorum has stored, and sends COMMIT to every follower that was
 * sent NEWLEADER (rule CO1).
 */
export function advanceCommitPoint(s: State, ctx: Context): void {
  const stored = getQuorumZxid(s.learners, ctx.all);
  if (!ctx.when('CO1', stored > s.committed, { stored, known: s.committed })) return;
  s.committed = stored;
  sendBacklogs(s, ctx);
  for (const peer of listFollowers(s, ctx, (one) => one.told))
    ctx.send(peer, { type: 'COMMIT', epoch: s.epoch, zxid: stored });
}
