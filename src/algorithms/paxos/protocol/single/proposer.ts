/**
 * The single-decree proposer (phases 1a and 2a). It collects promises from a majority, then
 * proposes the value of the highest reported ballot, or its own ID if none was reported. See L.
 * Lamport, "Paxos Made Simple" (2001), section 2.2.
 */
import type { NodeId } from '../../../../engine/protocol';
import { getMajoritySize } from '../../../shared/quorum';
import { getNextBallot } from '../ballotNumbering';
import { sendToAll } from '../messages';
import { startRetryTimer } from '../proposer';
import type { Ctx, MessageCtx, Messages, ReceivedPromise, SingleState } from './types';

/**
 * Runs phase 1a with a ballot above all ballots seen. `why` is the reason shown for the role
 * change.
 */
export function beginBallot(s: SingleState, why: string, ctx: Ctx): void {
  ctx.rule('BB1');
  const { lastTried, maxBal } = s.stable;
  const ballot = getNextBallot(Math.max(lastTried, maxBal, s.heard), ctx.self, ctx.all);
  s.stable.lastTried = ballot;
  s.phase = 'preparing';
  s.ballot = ballot;
  s.promises = [];
  s.refusals = [];
  s.value = null;
  ctx.becomes('preparing', why);
  ctx.attempt(ballot);
  // Persist first, so that the ballot is never reused, even after a crash.
  ctx.persist();
  startRetryTimer(ctx);
  sendToAll({ type: 'Prepare', b: ballot }, ctx);
}

/** Starts a ballot when the first proposal is due or the previous ballot times out. */
export function proposeIfUndecided(s: SingleState, why: 'turn' | 'timeout', ctx: Ctx): void {
  if (ctx.when('RT1', s.chosen === null, { chosen: s.chosen })) beginBallot(s, why, ctx);
  else ctx.rule('RT2');
}

/**
 * Returns the value of the highest ballot reported in the promises, or null if no acceptor reported
 * one.
 */
function findHighestAcceptedValue(promises: readonly ReceivedPromise[]): NodeId | null {
  let highest = 0;
  let value: NodeId | null = null;
  for (const { vBal, vVal } of promises) {
    if (vBal <= highest) continue;
    highest = vBal;
    value = vVal;
  }
  return value;
}

export function onPromise(s: SingleState, m: Messages['Promise'], ctx: MessageCtx): void {
  const { ballot, phase } = s;
  const isCurrent =
    ctx.given('PM1', m.b === ballot, { b: m.b, ballot }) &&
    ctx.when('PM1', phase === 'preparing', { phase });
  if (ctx.when('PM4', !isCurrent, { b: m.b, ballot, phase })) return;
  const isNew = s.promises.every(({ from }) => from !== ctx.from);
  if (isNew) s.promises = [...s.promises, { from: ctx.from, vBal: m.vBal, vVal: m.vVal }];

  const count = { promises: s.promises.length, needed: getMajoritySize(ctx.all.length) };
  const hasMajority = count.promises >= count.needed;
  const reported = hasMajority ? findHighestAcceptedValue(s.promises) : null;
  const isFree =
    ctx.given('PM2', hasMajority, count) && ctx.when('PM2', reported === null, { reported });
  const isBound =
    ctx.given('PM3', hasMajority, count) && ctx.when('PM3', reported !== null, { reported });
  if (!isFree && !isBound) return;
  s.phase = 'accepting';
  s.value = reported ?? ctx.self;
  s.refusals = [];
  ctx.becomes('accepting', isFree ? 'free' : 'bound');
  sendToAll({ type: 'Accept', b: s.ballot, v: s.value }, ctx);
}

/**
 * An acceptor has promised a higher ballot, so the current ballot may fail and the next one must
 * exceed it.
 */
export function onNack(s: SingleState, m: Messages['Nack'], ctx: MessageCtx): void {
  if (m.maxBal > s.heard) s.heard = m.maxBal;
  const { ballot, phase } = s;
  const isCurrent =
    ctx.given('NK1', m.b === ballot, { b: m.b, ballot }) &&
    ctx.when('NK1', phase !== 'idle', { phase });
  if (ctx.when('NK3', !isCurrent, { b: m.b, ballot, phase })) return;
  if (!s.refusals.includes(ctx.from)) s.refusals = [...s.refusals, ctx.from];
  const acceptors = ctx.all.length - s.refusals.length;
  const needed = getMajoritySize(ctx.all.length);
  if (!ctx.when('NK2', acceptors < needed, { acceptors, needed })) return;
  s.phase = 'idle';
  ctx.becomes('acceptor', 'refused');
}
