/**
 * Starts a single-decree Paxos node: on first start, after a crash, or with a leader that the
 * scenario declares as chosen.
 */
import type { InitialState } from '../../../../engine/protocol';
import { getNextBallot } from '../ballotNumbering';
import { getFirstProposalDelayUs, listProposers, startRetryTimer } from '../proposer';
import { recordChosenValue } from './learner';
import { beginBallot } from './proposer';
import type { Ctx, SingleState } from './types';

/** Returns true and records the rule if this node is a proposer. */
function whenProposer(rule: 'ST1' | 'ST3', ctx: Ctx): boolean {
  const proposers = listProposers(ctx);
  return ctx.when(rule, proposers.includes(ctx.self), {
    proposers: proposers.length === ctx.all.length ? 'all nodes' : proposers,
  });
}

export function onStart(s: SingleState, ctx: Ctx): void {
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
export function onRestart(_s: SingleState, ctx: Ctx): void {
  ctx.becomes('acceptor', 'restart');
  if (whenProposer('ST3', ctx)) startRetryTimer(ctx);
  else ctx.rule('ST4');
}

/**
 * Initializes a node as if the scenario's initial leader had already been chosen, in that leader's
 * first ballot, and all nodes knew it.
 */
export function onInitialState(s: SingleState, { leader }: InitialState, ctx: Ctx): void {
  if (!ctx.when('ST5', leader !== null) || leader === null) {
    onStart(s, ctx);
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
