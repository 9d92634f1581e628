/**
 * The election with one key. Each candidate tries to create the key `leader` with its own name and
 * lease. The one that succeeds leads, and the others watch the key until it is deleted.
 */
import type { Json } from '../../../../engine/protocol';
import { clearPendingRequest } from '../../../shared/raftStore/client';
import { beginRequest, closeSession, isAwaited, replaceSession, send, withdraw } from '../session';
import type {
  ClientContext,
  ClientState,
  Messages,
  ReplyContext,
  SingleKeyClientState,
  TxnReply,
} from '../types';

export function campaign(s: ClientState, ctx: ClientContext): void {
  if (s.lease === null) return;
  ctx.rule('TX1');
  const number = beginRequest(s, 'txn', ctx);
  send(s, { type: 'Txn', number, lease: s.lease, value: ctx.self }, ctx);
}

export function resendPendingRequest(s: ClientState, ctx: ClientContext): void {
  if (s.awaited?.what === 'close') closeSession(s, ctx);
  else campaign(s, ctx);
}

/**
 * The key's lease says who leads, and neither `succeeded` nor the name does. A repeated transaction
 * fails on its own key, and a restarted candidate can find its name with the lease of its last run.
 */
export function onTxnReply(s: SingleKeyClientState, m: TxnReply, ctx: ReplyContext): void {
  if (!isAwaited(s, 'txn', m.number)) return;
  clearPendingRequest(s, ctx);
  // This reply is newer than a finished read.
  if (s.read?.isOver === true) s.read = null;
  const { rev, value } = m;
  if (!ctx.when('TX2', rev > 0)) {
    ctx.rule('DO3');
    replaceSession(s, 'revoked', ctx);
  } else if (ctx.when('TX3', m.lease === s.lease, { theirs: m.lease, mine: s.lease })) {
    s.rev = rev;
    s.role = 'leader';
    ctx.attempt(rev);
    ctx.becomes('leader', 'first');
    ctx.believes(ctx.self, rev);
  } else {
    ctx.rule('TX4');
    s.before = { rev, owner: value };
    s.role = 'waiting';
    ctx.becomes('waiting', 'behind');
    if (value !== ctx.self) ctx.believes(value, rev);
    send(s, { type: 'Watch', rev }, ctx);
  }
}

export function onDeleted(s: ClientState, m: Messages['Deleted'], ctx: ReplyContext): void {
  if (!ctx.when('TX5', s.before?.rev === m.rev)) return;
  s.before = null;
  s.role = 'campaigning';
  ctx.becomes('campaigning', 'deleted');
  ctx.believes(null, null);
  campaign(s, ctx);
}

/** Revoking the lease deletes the key. The old leader needs a new lease, so the others try first. */
export function onResignAction(s: ClientState, _args: Json, ctx: ClientContext): void {
  if (s.role !== 'leader') return ctx.refuse('nothingHeld');
  ctx.rule('RE1');
  withdraw(s, 'resigned', ctx);
  closeSession(s, ctx);
}
