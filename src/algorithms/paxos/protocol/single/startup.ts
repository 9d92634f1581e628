/**
 * Starts a single-decree Paxos node: on first start, after a crash, or with a leader that the
 * scenario declares as chosen.
 */
import type { InitialState, Micros } from '../../../../engine/protocol';
import { getNextBallot, selectProposers } from '../ballotNumbering';
import type { SingleDecreeHandlerContext, SingleDecreeNodeState } from '../types';
import { recordChosenValue } from './learner';
import { beginBallot, startRetryTimer } from './proposer';

/** Returns true and records the rule if this node is a proposer. */
function whenProposer(rule: 'ST1' | 'ST3', ctx: SingleDecreeHandlerContext): boolean {
  const { self, all, rank, params } = ctx;
  const proposers = selectProposers(params, all, rank);
  return ctx.when(rule, proposers.includes(self), {
    proposers: proposers.length === all.length ? 'all nodes' : proposers,
  });
}

/** Returns the delay between this proposer's start and its first proposal. */
function getFirstProposalDelayUs({ self, all, rank, params }: SingleDecreeHandlerContext): Micros {
  const { proposeAtUs } = params;
  const position = selectProposers(params, all, rank).indexOf(self);
  return proposeAtUs[Math.min(position, proposeAtUs.length - 1)] ?? 0;
}

export function onSingleDecreeNodeStart(
  s: SingleDecreeNodeState,
  ctx: SingleDecreeHandlerContext,
): void {
  ctx.becomes('acceptor', 'start');
  if (!whenProposer('ST1', ctx)) {
    ctx.rule('ST2');
    return;
  }
  const waitUs = getFirstProposalDelayUs(ctx);
  if (waitUs > 0) ctx.setTimer('propose', waitUs);
  else beginBallot(s, 'turn', ctx);
}

/**
 * A restarted node does not know the chosen value. A proposer learns it by starting a ballot after
 * the retry timeout.
 */
export function onSingleDecreeNodeRestart(
  _s: SingleDecreeNodeState,
  ctx: SingleDecreeHandlerContext,
): void {
  ctx.becomes('acceptor', 'restart');
  if (whenProposer('ST3', ctx)) startRetryTimer(ctx);
  else ctx.rule('ST4');
}

/**
 * Initializes a node as if the scenario's initial leader had already been chosen, in that leader's
 * first ballot, and all nodes knew it.
 */
export function applySingleDecreeInitialState(
  s: SingleDecreeNodeState,
  { leader }: InitialState,
  ctx: SingleDecreeHandlerContext,
): void {
  if (!ctx.when('ST5', leader !== null) || leader === null) {
    onSingleDecreeNodeStart(s, ctx);
    return;
  }
  const ballot = getNextBallot(0, leader, ctx.all);
  s.stable = {
    lastTried: leader === ctx.self ? ballot : 0,
    maxBal: ballot,
    maxVBal: ballot,
    maxVal: leader,
  };
  recordChosenValue(s, ballot, leader, 'seated', ctx);
  ctx.persist();
}
