/**
 * The follower's side of leader activation and broadcast: connecting, accepting an epoch from one
 * leader, synchronizing the log and storing proposals. Source: Learner.java, Follower.java, and
 * ZooKeeper Internals, Leader Activation.
 */
import type { NodeId } from '../../../engine/protocol';
import { appendToList } from '../../../lib/collections/persistentList';
import { startElection } from './startElection';
import type { Context, Log, MessageContext, Messages, State } from './types';
import {
  countEntriesUpToZxid,
  getLastZxid,
  getNextZxid,
  getZxidEpoch,
  replaceLogSuffix,
} from './zxid';

/** Connects to the elected server, after another server won the election (rule DE2). */
export function startFollowing(s: State, ctx: Context): void {
  ctx.rule('DE2');
  s.state = 'FOLLOWING';
  s.zab = 'DISCOVERY';
  s.tries = 1;
  ctx.becomes('joining', 'decided');
  sendFollowerInfo(s, ctx);
}

/**
 * Opens a connection to the leader. ZooKeeper's `initLimit` timeout applies to connecting and to
 * each reply of the handshake.
 */
function sendFollowerInfo(s: State, ctx: Context): void {
  ctx.setTimer('initLimit', ctx.params.initLimitUs);
  const { acceptedEpoch } = s.stable;
  ctx.send(s.vote.leader, { type: 'FOLLOWERINFO', acceptedEpoch });
}

/** Retries a refused connection after the retry delay. */
export function onConnectTimer(s: State, ctx: Context): void {
  if (s.state !== 'FOLLOWING' || s.zab !== 'DISCOVERY') return;
  ctx.rule('CN1');
  s.tries += 1;
  sendFollowerInfo(s, ctx);
}

/** True if `from` is this follower's leader and the follower is in the given Zab phase. */
function isFromLeaderInPhase(s: State, from: NodeId, zab: State['zab']): boolean {
  return s.state === 'FOLLOWING' && s.vote.leader === from && s.zab === zab;
}

export function onLeaderInfo(s: State, m: Messages['LEADERINFO'], ctx: MessageContext): void {
  if (!isFromLeaderInPhase(s, ctx.from, 'DISCOVERY')) return;
  const { acceptedEpoch, currentEpoch, log } = s.stable;
  if (ctx.when('BR1', m.epoch < acceptedEpoch, { epoch: m.epoch, acceptedEpoch })) {
    startElection(s, 'oldEpoch', ctx);
    return;
  }
  s.zab = 'SYNCHRONIZATION';
  ctx.cancelTimer('connect');
  ctx.setTimer('initLimit', ctx.params.initLimitUs);
  const zxid = getLastZxid(log);
  if (ctx.when('LI2', m.epoch === acceptedEpoch, { epoch: m.epoch, acceptedEpoch })) {
    ctx.reply({ type: 'ACKEPOCH', currentEpoch: null, zxid });
    return;
  }
  ctx.rule('LI1');
  s.stable.acceptedEpoch = m.epoch;
  ctx.persist();
  ctx.reply({ type: 'ACKEPOCH', currentEpoch, zxid });
}

/**
 * True if this NEWLEADER message is stale, because it would remove log entries that the same leader
 * sent later. TCP would not reorder messages, but the user can delay one in the simulator.
 */
function isOutdated(log: Log, m: Messages['NEWLEADER']): boolean {
  const after = replaceLogSuffix(log, m.after, m.entries);
  return after !== null && getZxidEpoch(getLastZxid(log)) === m.epoch && after.length < log.length;
}

export function onNewLeader(s: State, m: Messages['NEWLEADER'], ctx: MessageContext): void {
  if (!isFromLeaderInPhase(s, ctx.from, 'SYNCHRONIZATION') || m.epoch !== s.stable.acceptedEpoch)
    return;
  if (isOutdated(s.stable.log, m)) return;
  const log = replaceLogSuffix(s.stable.log, m.after, m.entries);
  if (ctx.when('BR1', log === null, { after: m.after }) || log === null) {
    startElection(s, 'gap', ctx);
    return;
  }
  ctx.rule('NL1');
  s.stable.log = log;
  s.stable.currentEpoch = m.epoch;
  s.synced = true;
  ctx.setTimer('initLimit', ctx.params.initLimitUs);
  ctx.persist();
  ctx.believes(ctx.from, m.epoch);
  ctx.reply({ type: 'ACK', epoch: m.epoch, zxid: getLastZxid(log) });
}

export function onUpToDate(s: State, m: Messages['UPTODATE'], ctx: MessageContext): void {
  if (!isFromLeaderInPhase(s, ctx.from, 'SYNCHRONIZATION') || !s.synced) return;
  if (m.epoch !== s.stable.currentEpoch) return;
  ctx.rule('UD1');
  s.zab = 'BROADCAST';
  // Store the new epoch in the vote, so that all followers report an identical vote to servers that
  // join later.
  s.vote = { ...s.vote, peerEpoch: m.epoch };
  commitUpTo(s, m.committed);
  ctx.cancelTimer('initLimit');
  ctx.setTimer('syncLimit', ctx.params.syncLimitUs);
  ctx.becomes('following', 'upToDate');
}

/** True if this follower has synchronized its log with `from` in the given epoch. */
export function isSyncedWithLeader(s: State, from: NodeId, epoch: number): boolean {
  const isJoined = s.state === 'FOLLOWING' && s.vote.leader === from && s.synced;
  return isJoined && epoch === s.stable.currentEpoch;
}

export function onProposal(s: State, m: Messages['PROPOSAL'], ctx: MessageContext): void {
  if (!isSyncedWithLeader(s, ctx.from, m.epoch)) return;
  resetSyncLimitTimer(s, ctx);
  const { log } = s.stable;
  // NEWLEADER may already have carried this proposal.
  if (m.zxid <= getLastZxid(log)) return;
  const next = getNextZxid(log, m.epoch);
  if (ctx.when('BR1', m.zxid !== next, { its: m.zxid, next })) {
    startElection(s, 'gap', ctx);
    return;
  }
  ctx.rule('PR1');
  s.stable.log = appendToList(log, { zxid: m.zxid, command: m.command });
  ctx.persist();
  ctx.reply({ type: 'ACK', epoch: m.epoch, zxid: m.zxid });
}

export function onCommit(s: State, m: Messages['COMMIT'], ctx: MessageContext): void {
  if (!isSyncedWithLeader(s, ctx.from, m.epoch)) return;
  resetSyncLimitTimer(s, ctx);
  const last = getLastZxid(s.stable.log);
  if (ctx.when('BR1', m.zxid > last, { its: m.zxid, last })) {
    startElection(s, 'gap', ctx);
    return;
  }
  ctx.rule('CM1');
  commitUpTo(s, m.zxid);
}

/** Commits up to `zxid` if the log contains it. The commit point never decreases. */
export function commitUpTo(s: State, zxid: number): void {
  const known = countEntriesUpToZxid(s.stable.log, zxid) >= 0 ? zxid : 0;
  s.committed = Math.max(s.committed, known);
}

/** Restarts the leader timeout after a message from the leader. */
export function resetSyncLimitTimer(s: State, ctx: Context): void {
  if (s.zab !== 'BROADCAST') return;
  ctx.setTimer('syncLimit', ctx.params.syncLimitUs);
}

/**
 * Starts an election because the leader timed out. Also runs when the user makes this server
 * suspect its leader.
 */
export function onSyncLimitTimeout(s: State, ctx: Context): void {
  if (s.state !== 'FOLLOWING') return;
  ctx.rule('SL1');
  startElection(s, 'silence', ctx);
}
