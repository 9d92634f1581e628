/**
 * Fast Leader Election: handles NOTIFICATION, waits for better votes and decides on a leader.
 * Source: FastLeaderElection.java, lookForLeader and Messenger. Activation continues in
 * `startLeaderActivation` and `startFollowingElectedServer`.
 */
import type { RuleConditionValues } from '../../../engine/protocol';
import { getMajoritySize } from '../../shared/quorum';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { startFollowingElectedServer } from './follower';
import { startLeaderActivation } from './leaderActivation';
import { broadcastVote } from './startElection';
import { MAX_VOTE_RESEND_INTERVAL_US } from './params';
import { EMPTY_VOTE_MAP } from './state';
import {
  toReceivedVote,
  isBetterVote,
  isVotedLeaderConfirmed,
  createSelfVote,
  getVoteComparisonValues,
  countMatchingVotes,
  getOutgoingVote,
} from './voteComparison';
import type {
  FleHandlerContext,
  FleMessageContext,
  FleServerState,
  ReceivedVote,
  VoteNotification,
  VotesByServer,
} from './types';

export function onVoteNotification(
  s: FleServerState,
  m: VoteNotification,
  ctx: FleMessageContext,
): void {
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
    if (
      ctx.when(
        'FW1',
        !isBetterVote(m, s.vote, ctx.rank),
        getVoteComparisonValues(m, s.vote, ctx.rank),
      )
    ) {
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

const getRoundValues = (s: FleServerState, m: VoteNotification): RuleConditionValues => ({
  its: m.round,
  own: s.round,
});

/** Handles a vote from a server that is also LOOKING. */
function onLookingVote(s: FleServerState, m: VoteNotification, ctx: FleMessageContext): void {
  if (ctx.when('NO3', m.round < s.round, getRoundValues(s, m))) return;
  const isNewer = ctx.when('NO1', m.round > s.round, getRoundValues(s, m));
  if (isNewer) {
    s.round = m.round;
    s.recvset = EMPTY_VOTE_MAP;
    s.vote = createSelfVote(s, ctx.self);
  }
  const isBetterThanOwn = isBetterVote(m, s.vote, ctx.rank);
  const isAdopted = isNewer
    ? isBetterThanOwn
    : ctx.when('NO2', isBetterThanOwn, getVoteComparisonValues(m, s.vote, ctx.rank));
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
function onFollowingOrLeadingVote(
  s: FleServerState,
  m: VoteNotification,
  ctx: FleMessageContext,
): void {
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
  votes: VotesByServer,
  received: ReceivedVote,
  { round }: FleServerState,
  ctx: FleMessageContext,
): boolean {
  const count = countMatchingVotes(votes, received, ctx.all);
  const quorum = getMajoritySize(ctx.all.length);
  if (!ctx.given(rule, count >= quorum, { count, quorum })) return false;
  const state = getOwnProperty(votes, received.leader)?.state ?? null;
  return ctx.when(rule, isVotedLeaderConfirmed(votes, received, ctx.self, round), { state });
}

/** Resends the vote when no notification arrived in time, and doubles the timeout. */
export function onResendVoteTimer(s: FleServerState, ctx: FleHandlerContext): void {
  if (s.state !== 'LOOKING' || s.finalizing) return; // The early return above is needed because the user can fire this timer in any state.
  ctx.rule('LK2');
  s.notTimeoutUs = Math.min(2 * s.notTimeoutUs, MAX_VOTE_RESEND_INTERVAL_US);
  ctx.setTimer('resend', s.notTimeoutUs);
  broadcastVote(s, ctx);
}

/**
 * Ends the election with the server's current vote, because no better vote arrived during the final
 * waiting period.
 */
export function onFinalizeElectionTimer(s: FleServerState, ctx: FleHandlerContext): void {
  if (s.state !== 'LOOKING' || !s.finalizing) return; // The early return above is needed because the user can fire this timer in any state.
  ctx.rule('FW3');
  decide(s, ctx);
}

function decide(s: FleServerState, ctx: FleHandlerContext): void {
  s.recvset = EMPTY_VOTE_MAP;
  s.outofelection = EMPTY_VOTE_MAP;
  s.finalizing = false;
  ctx.cancelTimer('resend');
  const { leader } = s.vote;
  if (ctx.when('DE1', leader === ctx.self, { leader })) startLeaderActivation(s, ctx);
  else startFollowingElectedServer(s, ctx);
}
