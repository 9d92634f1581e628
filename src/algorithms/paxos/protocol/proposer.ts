/** The proposer logic that all variants share: which nodes propose, when they start, and when they retry. */
import type { Context, MessageMap, Micros, NodeEnv, NodeId } from '../../../engine/protocol';
import type { CommonParams, LeaseParams, SingleParams } from './types';

/** Returns the nodes that start proposing without user action, in node list order. */
export function selectProposers(
  { proposers }: Pick<CommonParams, 'proposers'>,
  all: readonly NodeId[],
  rank: (id: NodeId) => number,
): readonly NodeId[] {
  if (proposers === 'all') return all;
  if (proposers !== 'one') return all.filter((id) => proposers.includes(id));
  return all.filter((id) => all.every((other) => rank(other) <= rank(id)));
}

export function listProposers({ all, rank, params }: NodeEnv<CommonParams>): readonly NodeId[] {
  return selectProposers(params, all, rank);
}

/** If `proposeAtUs` has fewer values than there are proposers, the last value is reused. */
export function getFirstProposalDelayUs(env: NodeEnv<SingleParams | LeaseParams>): Micros {
  const { proposeAtUs } = env.params;
  const position = listProposers(env).indexOf(env.self);
  return proposeAtUs[Math.min(position, proposeAtUs.length - 1)] ?? 0;
}

/** Starts the retry timer with a new random timeout, and returns that timeout. */
export function startRetryTimer<M extends MessageMap>(
  ctx: Context<M, 'retry', CommonParams>,
): Micros {
  const waitUs = ctx.random.between(...ctx.params.retryUs);
  ctx.setTimer('retry', waitUs);
  return waitUs;
}
