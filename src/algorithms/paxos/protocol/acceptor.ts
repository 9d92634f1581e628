/** How the acceptors of single-decree Paxos and Multi-Paxos reject a ballot. */
import type { MessageContext, MessagesOf } from '../../../engine/protocol';
import type { NACK } from './messages';
import type { Ballot, CommonParams } from './types';

type NackContext = MessageContext<MessagesOf<{ Nack: typeof NACK }>, never, CommonParams>;

/**
 * Sends a Nack if the ballot is lower than the promised one and the `nack` option is on. A
 * duplicate Prepare gets no reply.
 */
export function rejectBallot(
  s: { readonly stable: { readonly maxBal: Ballot } },
  b: Ballot,
  nackRule: string,
  ignoreRule: string,
  ctx: Pick<NackContext, 'given' | 'when' | 'params' | 'reply'>,
): void {
  const { maxBal } = s.stable;
  const { nack } = ctx.params;
  const sendsNack = ctx.given(nackRule, b < maxBal, { b, maxBal }) && ctx.when(nackRule, nack);
  if (ctx.when(ignoreRule, !sendsNack, { b, maxBal, nack })) return;
  ctx.reply({ type: 'Nack', b, maxBal });
}
