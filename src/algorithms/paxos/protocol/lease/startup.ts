/**
 * Starts a PaxosLease node: on first start, after a crash, or with an initial leaseholder. Only the
 * restart counter is written to disk.
 */
import type { InitialState } from '../../../../engine/protocol';
import { selectProposers } from '../ballotNumbering';
import { ballotToAttemptNumber, encodeBallot } from './ballotEncoding';
import {
  startPrepareRound,
  getLeaseExtensionDelayUs,
  getMinUsableLeaseUs,
  listProposers,
  startRetryTimer,
} from './proposer';
import type { LeaseHandlerContext, PaxosLeaseNodeState } from './types';

/**
 * Returns how long a proposer waits before its first round. If `proposeAtUs` has fewer values than
 * there are proposers, the last value is reused.
 */
function getFirstRoundDelayUs({ self, all, rank, params }: LeaseHandlerContext): number {
  const { proposeAtUs } = params;
  const position = selectProposers(params, all, rank).indexOf(self);
  return proposeAtUs[Math.min(position, proposeAtUs.length - 1)] ?? 0;
}

export function onLeaseNodeStart(s: PaxosLeaseNodeState, ctx: LeaseHandlerContext): void {
  ctx.becomes('waiting', 'started');
  const proposers = listProposers(ctx);
  // A node that is not a proposer only replies to requests.
  if (!ctx.when('LST1', proposers.includes(ctx.self), { proposers })) return;
  const waitUs = getFirstRoundDelayUs(ctx);
  if (waitUs > 0) ctx.setTimer('retry', waitUs);
  else startPrepareRound(s, 'tries', ctx);
}

/**
 * A restarted acceptor has lost its state, so it does not reply until the restart wait has passed.
 * The new restart counter is persisted before any ballot uses it.
 */
export function onLeaseNodeRestart(s: PaxosLeaseNodeState, ctx: LeaseHandlerContext): void {
  const { restartWaitUs } = ctx.params;
  ctx.becomes('waiting', 'returned');
  ctx.rule('LST4');
  if (restartWaitUs !== null) {
    s.silent = true;
    ctx.setTimer('silence', restartWaitUs);
  }
  if (listProposers(ctx).includes(ctx.self)) startRetryTimer(ctx);
  ctx.rule('LST3');
  s.stable = { restarts: s.stable.restarts + 1 };
  ctx.persist();
}

/** Starts the node as if the scenario's initial leader had just acquired the lease (rule LST6). */
export function applyLeaseInitialState(
  s: PaxosLeaseNodeState,
  { leader }: InitialState,
  ctx: LeaseHandlerContext,
): void {
  if (!ctx.when('LST6', leader !== null) || leader === null) {
    onLeaseNodeStart(s, ctx);
    return;
  }
  const { leaseUs } = ctx.params;
  const ballot = encodeBallot({ run: 1, restarts: 0, proposer: leader }, ctx.all);
  s.run = 1;
  s.promised = ballot;
  s.accepted = { ballot, owner: leader };
  ctx.setTimer('accepted', leaseUs);
  const isLeader = leader === ctx.self;
  if (isLeader) {
    s.ballot = ballot;
    s.held = { ballot, first: ballot, timer: 'a' };
    ctx.setTimer('lease', leaseUs, 'a');
    ctx.setTimer('extend', getLeaseExtensionDelayUs(leaseUs));
  } else {
    s.hint = { owner: leader, ballot };
    ctx.setTimer('hint', Math.max(1, leaseUs - getMinUsableLeaseUs(leaseUs)));
  }
  ctx.becomes(isLeader ? 'leader' : 'follower', 'seated');
  ctx.believes(leader, ballotToAttemptNumber(ballot));
}
