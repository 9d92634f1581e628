/** What the variants' messages have in common. In every message, the field `b` is a ballot. */
import type { Context, MessageMap, MessageOf } from '../../../engine/protocol';

/** `b` is the rejected ballot, and `maxBal` is the ballot that the acceptor has promised. */
export const NACK = { b: 'int', maxBal: 'int' } as const;

/** Sends to the other nodes and then to this node, because every node is a proposer, an acceptor and a learner. */
export function sendToAll<M extends MessageMap>(
  message: NoInfer<MessageOf<M>>,
  ctx: Context<M>,
): void {
  ctx.broadcast(message);
  ctx.send(ctx.self, message);
}
