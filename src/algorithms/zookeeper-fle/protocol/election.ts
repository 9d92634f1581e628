/**
 * Fast Leader Election: handles NOTIFICATION, waits for better votes and decides on a leader.
 * Source: FastLeaderElection.java, lookForLeader and Messenger. Activation continues in
 * `startActivation` and `startFollowing`.
 */
import type { RuleConditionValues } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { getMajoritySize } from '../../shared/quorum';
import { startFollowing } from './follower';
import { startActivation } from './leaderActivation';
import { broadcastVote } from './startElection';
import type {
  Context,
  MessageContext,
  ReceivedVote,
  State,
  VoteNotification,
  Votes,
} from './types';
import {
  countMatchingVotes,
  createSelfVote,
  getComparedValues,
  getOutgoingVote,
  isBetterVote,
  isVotedLeaderConfirmed,
  toReceivedVote,
} from './votes';

/** The limit of the exponential backoff between notifications. Source: maxNotificationInterval. */
const MAX_RESEND_US = 60_000_000;

export function onNotification(s: State, m: VoteNotification, ctx: MessageContext): void {
  const isLooking = m.state === 'LOOKING';
  if (ctx.given('WR1', s.state !== 'LOOKING', { state: s.state })) {
    if (!ctx.when('WR1', isLooking, { state: m.state })) return;
    ctx.reply({ type: 'NOTIFICATION', ...getOutgoingVote(s) });
    return;
  }
  const isBehind = ctx.given('WR2', isLooking, { state: m.state });
  if (isBehind && ctx.when('WR2', m.round < s.round, getRoundValues(s, m))) {
    ctx.reply({ type: 'NOTIFICATION', ...getOutgoingVote(s) });
  }
  if (s.finalizing) {
    const isBetter = isBetterVote(m, s.vote, ctx.rank);
    if (ctx.when('FW1', !isBetter, getComparedValues(m, s.vote, ctx.rank))) {
      ctx.setTimer('finalize', ctx.params.finalizeWaitUs);
      return;
    }
    ctx.rule('FW2');
    s.finalizing = false;
    ctx.cancelTimer('finalize');
  }
  if (isLooking) onLookingVote(s, m, ctx);
  else onFollowingOrLeadingVote(s, m, ctx);
  if (s.state === 'LOOKING' && !s.finalizing) ctx.setTimer('resend', s.notTimeoutUs);
}

const getRoundValues = (s: State, m: VoteNotification): RuleConditionValues => ({
  its: m.round,
  own: s.round,
});

/** Handles a vote from a server that is also LOOKING. */
function onLookingVote(s: State, m: VoteNotification, ctx: MessageContext): void {
  if (ctx.when('NO3', m.round < s.round, getRoundValues(s, m))) return;
  const isNewer = ctx.when('NO1', m.round > s.round, getRoundValues(s, m));
  if (isNewer) {
    s.round = m.round;
    s.recvset = {};
    s.vote = createSelfVote(s, ctx.self);
  }
  const isBetterThanOwn = isBetterVote(m, s.vote, ctx.rank);
  const isAdopted = isNewer
    ? isBetterThanOwn
    : ctx.when('NO2', isBetterThanOwn, getComparedValues(m, s.vote, ctx.rank));
  if (isAdopted) s.vote = { leader: m.leader, zxid: m.zxid, peerEpoch: m.peerEpoch };
  ctx.rule('NO4');
  s.recvset = { ...s.recvset, [ctx.from]: toReceivedVote(m) };
  if (isNewer || isAdopted) broadcastVote(s, ctx);
  const count = countMatchingVotes(s.recvset, getOutgoingVote(s), ctx.all);
  const quorum = getMajoritySize(ctx.all.length);
  if (!ctx.when('NO5', count >= quorum, { count, quorum })) return;
  s.finalizing = true;
  ctx.cancelTimer('resend');
  ctx.setTimer('finalize', ctx.params.finalizeWaitUs);
}

/** Handles a vote from a server that is already FOLLOWING or LEADING. */
function onFollowingOrLeadingVote(s: State, m: VoteNotification, ctx: MessageContext): void {
  const received = toReceivedVote(m);
  const isSameRound = ctx.given('NO6', m.round === s.round, getRoundValues(s, m));
  if (isSameRound) s.recvset = { ...s.recvset, [ctx.from]: received };
  if (!isSameRound || !isLeaderConfirmedByQuorum('NO6', s.recvset, received, s, ctx)) {
    ctx.rule('NO7');
    s.outofelection = { ...s.outofelection, [ctx.from]: received };
    if (!isLeaderConfirmedByQuorum('NO8', s.outofelection, received, s, ctx)) return;
    s.round = m.round;
  }
  s.vote = { leader: m.leader, zxid: m.zxid, peerEpoch: m.peerEpoch };
  decide(s, ctx);
}

/**
 * True if a quorum of `votes` matches the received vote, and the leader named in it has confirmed
 * that it leads (ZooKeeper's `checkLeader`).
 */
function isLeaderConfirmedByQuorum(
  rule: 'NO6' | 'NO8',
  votes: Votes,
  received: ReceivedVote,
  { round }: State,
  ctx: MessageContext,
): boolean {
  const count = countMatchingVotes(votes, received, ctx.all);
  const quorum = getMajoritySize(ctx.all.length);
  if (!ctx.given(rule, count >= quorum, { count, quorum })) return false;
  const state = getOwnProperty(votes, received.leader)?.state ?? null;
  return ctx.when(rule, isVotedLeaderConfirmed(votes, received, ctx.self, round), { state });
}

/** Resends the vote when no notification arrived in time, and doubles the timeout. */
export function onResendTimer(s: State, ctx: Context): void {
  if (s.state !== 'LOOKING' || s.finalizing) return;
  ctx.rule('LK2');
  s.notTimeoutUs = Math.min(2 * s.notTimeoutUs, MAX_RESEND_US);
  ctx.setTimer('resend', s.notTimeoutUs);
  broadcastVote(s, ctx);
}

/**
 * Ends the election with the server's current vote, because no better vote arrived during the final
 * waiting period.
 */
export function onFinalizeTimer(s: State, ctx: Context): void {
  if (s.state !== 'LOOKING' || !s.finalizing) return;
  ctx.rule('FW3');
  decide(s, ctx);
}

function decide(s: State, ctx: Context): void {
  s.recvset = {};
  s.outofelection = {};
  s.finalizing = false;
  ctx.cancelTimer('resend');
  const { leader } = s.vote;
  if (ctx.when('DE1', leader === ctx.self, { leader })) startActivation(s, ctx);
  else startFollowing(s, ctx);
}
