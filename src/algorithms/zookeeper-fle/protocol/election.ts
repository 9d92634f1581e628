/**
 * Fast Leader Election: handles NOTIFICATION, waits for better votes and decides on a leader.
 * Source: FastLeaderElection.java, lookForLeader and Messenger. Activation continues in
 * `startLeading` and `startFollowing`.
 */
import type { Values } from '../../../engine/protocol';
import { majority } from '../../shared/quorum';
import { getOwn } from '../../../lib/getOwn';
import { follow } from './following';
import { lead } from './leading';
import { notifyAll } from './looking';
import { RESEND_MAX_US } from './params';
import { NO_VOTES } from './state';
import { heard, isBetter, leaderIsThere, ownVote, sides, supportersOf, toldVote } from './votes';
import type { FleContext, FleMessageContext, FleState, Heard, Notification, Votes } from './types';

export function onNotification(s: FleState, m: Notification, ctx: FleMessageContext): void {
  const isLooking = m.state === 'LOOKING';
  if (ctx.given('WR1', s.state !== 'LOOKING', { state: s.state })) {
    if (!ctx.when('WR1', isLooking, { state: m.state })) return;
    ctx.reply({ type: 'NOTIFICATION', ...toldVote(s) });
    return;
  }
  const isBehind = ctx.given('WR2', isLooking, { state: m.state });
  if (isBehind && ctx.when('WR2', m.round < s.round, rounds(s, m))) {
    ctx.reply({ type: 'NOTIFICATION', ...toldVote(s) });
  }
  if (s.finalizing) {
    if (ctx.when('FW1', !isBetter(m, s.vote, ctx.rank), sides(m, s.vote, ctx.rank))) {
      ctx.setTimer('finalize', ctx.params.finalizeWaitUs);
      return;
    }
    ctx.rule('FW2');
    s.finalizing = false;
    ctx.cancelTimer('finalize');
  }
  if (isLooking) readLooking(s, m, ctx);
  else readSettled(s, m, ctx);
  if (s.state === 'LOOKING' && !s.finalizing) ctx.setTimer('resend', s.notTimeoutUs);
}

const rounds = (s: FleState, m: Notification): Values => ({ its: m.round, own: s.round });

/** Handles a vote from a server that is also LOOKING. */
function readLooking(s: FleState, m: Notification, ctx: FleMessageContext): void {
  if (ctx.when('NO3', m.round < s.round, rounds(s, m))) return;
  const isNewer = ctx.when('NO1', m.round > s.round, rounds(s, m));
  if (isNewer) {
    s.round = m.round;
    s.recvset = NO_VOTES;
    s.vote = ownVote(s, ctx.self);
  }
  const isNews = isBetter(m, s.vote, ctx.rank);
  const isTaken = isNewer ? isNews : ctx.when('NO2', isNews, sides(m, s.vote, ctx.rank));
  if (isTaken) s.vote = { leader: m.leader, zxid: m.zxid, peerEpoch: m.peerEpoch };
  ctx.rule('NO4');
  s.recvset = { ...s.recvset, [ctx.from]: heard(m) };
  if (isNewer || isTaken) notifyAll(s, ctx);
  const count = supportersOf(s.recvset, toldVote(s), ctx.all);
  const quorum = majority(ctx.all.length);
  if (!ctx.when('NO5', count >= quorum, { count, quorum })) return;
  s.finalizing = true;
  s.agreedAtUs = ctx.now;
  ctx.cancelTimer('resend');
  ctx.setTimer('finalize', ctx.params.finalizeWaitUs);
}

/** Handles a vote from a server that is already FOLLOWING or LEADING. */
function readSettled(s: FleState, m: Notification, ctx: FleMessageContext): void {
  const said = heard(m);
  const isOfRound = ctx.given('NO6', m.round === s.round, rounds(s, m));
  if (isOfRound) s.recvset = { ...s.recvset, [ctx.from]: said };
  if (!isOfRound || !isConfirmed('NO6', s.recvset, said, s, ctx)) {
    ctx.rule('NO7');
    s.outofelection = { ...s.outofelection, [ctx.from]: said };
    if (!isConfirmed('NO8', s.outofelection, said, s, ctx)) return;
    s.round = m.round;
  }
  s.vote = { leader: m.leader, zxid: m.zxid, peerEpoch: m.peerEpoch };
  decide(s, ctx);
}

/**
 * True if a quorum of `votes` matches the received vote and its leader passes the checkLeader test.
 */
function isConfirmed(
  rule: 'NO6' | 'NO8',
  votes: Votes,
  said: Heard,
  { round }: FleState,
  ctx: FleMessageContext,
): boolean {
  const count = supportersOf(votes, said, ctx.all);
  const quorum = majority(ctx.all.length);
  if (!ctx.given(rule, count >= quorum, { count, quorum })) return false;
  const state = getOwn(votes, said.leader)?.state ?? null;
  return ctx.when(rule, leaderIsThere(votes, said, ctx.self, round), { state });
}

/** Resends the vote when no notification arrived in time, and doubles the timeout. */
export function onResend(s: FleState, ctx: FleContext): void {
  if (s.state !== 'LOOKING' || s.finalizing) return; // The check above ignores a timer that was fired manually in the wrong state.
  ctx.rule('LK2');
  s.notTimeoutUs = Math.min(2 * s.notTimeoutUs, RESEND_MAX_US);
  ctx.setTimer('resend', s.notTimeoutUs);
  notifyAll(s, ctx);
}

/** Decides on the current vote because no better vote arrived during the finalize wait. */
export function onFinalize(s: FleState, ctx: FleContext): void {
  if (s.state !== 'LOOKING' || !s.finalizing) return; // The check above ignores a timer that was fired manually in the wrong state.
  ctx.rule('FW3');
  decide(s, ctx);
}

function decide(s: FleState, ctx: FleContext): void {
  s.recvset = NO_VOTES;
  s.outofelection = NO_VOTES;
  s.finalizing = false;
  ctx.cancelTimer('resend');
  const { leader } = s.vote;
  if (ctx.when('DE1', leader === ctx.self, { leader })) lead(s, ctx);
  else follow(s, ctx);
}
