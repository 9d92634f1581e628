/** A client asks every server for the key `leader`, to compare their replies. This never affects the election. */
import type { Context, Json, MessageContext } from '../../../../engine/protocol';
import type { GetReply, Messages, Params, SingleKeyClientState } from '../types';

type ReadContext = Context<Messages, 'read', Params>;

export function onReadAction(s: SingleKeyClientState, _args: Json, ctx: ReadContext): void {
  if (s.read?.isOver === false) return ctx.refuse('awaitingReply');
  ctx.rule('GT1');
  s.number += 1;
  s.read = { number: s.number, isOver: false, replies: [] };
  ctx.setTimer('read', ctx.params.answerUs);
  for (const server of ctx.of('replica')) ctx.send(server, { type: 'Get', number: s.number });
}

export function onGetReply(
  s: SingleKeyClientState,
  { number, value }: GetReply,
  ctx: MessageContext<Messages, 'read', Params>,
): void {
  const { read } = s;
  if (read?.number !== number || read.isOver) return;
  if (read.replies.some(({ server }) => server === ctx.from)) return;
  ctx.rule('GT4');
  const replies = [...read.replies, { server: ctx.from, value }];
  s.read = { number, replies, isOver: replies.length === ctx.of('replica').length };
  if (s.read.isOver) ctx.cancelTimer('read');
}

export function onReadTimeout(s: SingleKeyClientState, ctx: ReadContext): void {
  if (s.read?.isOver !== false) return;
  ctx.rule('GT5');
  s.read = { ...s.read, isOver: true };
}
