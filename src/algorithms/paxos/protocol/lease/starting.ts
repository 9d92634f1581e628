/**
 * Starts a PaxosLease node: on first start, after a crash, or with an initial leaseholder. Only the
 * restart counter is written to disk.
 */
import type { Seating } from '../../../../engine/protocol';
import { proposersOf } from '../ballots';
import { attemptOf, pack } from './ballot';
import { begin, extendAfterUs, leastUs, listProposers, waitToRetry } from './proposer';
import type { LeaseContext, LeaseState } from './types';

/**
 * Returns the delay before a proposer's first round. `proposeAtUs` is in proposer order, and its
 * last value applies to all remaining proposers.
 */
function firstTryUs({ self, all, rank, params }: LeaseContext): number {
  const { proposeAtUs } = params;
  const place = proposersOf(params, all, rank).indexOf(self);
  return proposeAtUs[Math.min(place, proposeAtUs.length - 1)] ?? 0;
}

export function onStart(s: LeaseState, ctx: LeaseContext): void {
  ctx.becomes('waiting', 'started');
  const proposers = listProposers(ctx);
  if (!ctx.when('LST1', proposers.includes(ctx.self), { proposers })) return; // A node that is not a proposer has returned by now, because it only replies to requests.
  const waitUs = firstTryUs(ctx);
  if (waitUs > 0) ctx.setTimer('retry', waitUs);
  else begin(s, 'tries', ctx);
}

/**
 * A restarted acceptor has lost its state and does not reply for M. The new restart counter is
 * persisted before any ballot uses it.
 */
export function onRestart(s: LeaseState, ctx: LeaseContext): void {
  const { restartWaitUs } = ctx.params;
  ctx.becomes('waiting', 'returned');
  ctx.rule('LST4');
  if (restartWaitUs !== null) {
    s.silent = true;
    ctx.setTimer('silence', restartWaitUs);
  }
  if (listProposers(ctx).includes(ctx.self)) waitToRetry(ctx);
  ctx.rule('LST3');
  s.stable = { restarts: s.stable.restarts + 1 };
  ctx.persist();
}

/** LST6: starts as if the initial leader's first round had just succeeded. */
export function onSeat(s: LeaseState, { leader }: Seating, ctx: LeaseContext): void {
  if (!ctx.when('LST6', leader !== null) || leader === null) {
    onStart(s, ctx);
    return;
  }
  const { leaseUs } = ctx.params;
  const ballot = pack({ run: 1, restarts: 0, proposer: leader }, ctx.all);
  s.run = 1;
  s.promised = ballot;
  s.accepted = { ballot, owner: leader };
  ctx.setTimer('accepted', leaseUs);
  const leads = leader === ctx.self;
  if (leads) {
    s.ballot = ballot;
    s.held = { ballot, first: ballot, timer: 'a' };
    ctx.setTimer('lease', leaseUs, 'a');
    ctx.setTimer('extend', extendAfterUs(leaseUs));
  } else {
    s.hint = { owner: leader, ballot };
    ctx.setTimer('hint', Math.max(1, leaseUs - leastUs(leaseUs)));
  }
  ctx.becomes(leads ? 'leader' : 'follower', 'seated');
  ctx.believes(leader, attemptOf(ballot));
}
