/** The client's connection: it sends requests and renewals to one server, and resends them to another if they fail. */
import type { NodeId } from '../../../engine/protocol';
import { getNextServer } from '../../shared/raftStore/client';
import type { ClientContext, ClientState, NotLeader, PendingRequest, ReplyContext } from './types';

/** Sends a request. If it times out, it is resent to the next server. */
export function sendRequest(
  s: ClientState,
  what: PendingRequest['what'],
  index: number,
  ctx: ClientContext,
): void {
  const { store, session } = s;
  s.number += 1;
  const { number } = s;
  s.awaited = { number, sentUs: ctx.now, what, index };
  const { answerUs, waitUs, ttlUs, behavior } = ctx.params;
  ctx.setTimer('answer', index > 0 ? waitUs + answerUs : answerUs);
  if (store === null) return;
  if (what === 'create') {
    ctx.send(store, { type: 'SessionCreate', number, ttl: ttlUs, behavior });
    return;
  }
  if (what === 'query' || what === 'why') {
    ctx.send(store, { type: 'Query', number, index, wait: waitUs });
    return;
  }
  if (session === null) return;
  const types = { acquire: 'Acquire', release: 'Release', destroy: 'SessionDestroy' } as const;
  ctx.send(store, { type: types[what], number, session });
}

/** True if `number` identifies the pending request. */
export function isAwaited({ awaited }: ClientState, number: number): boolean {
  return awaited !== null && awaited.number === number;
}

/** The server did not reply in time. It may be down, partitioned or unable to commit. */
export function onRequestTimeout(s: ClientState, ctx: ClientContext): void {
  if (s.awaited !== null) retryOnNextServer(s, ctx);
}

/**
 * Resends the pending request to the next server. A blocking query is resent as a non-blocking
 * query, because it may have missed a change.
 */
export function retryOnNextServer(s: ClientState, ctx: ClientContext): void {
  ctx.rule('CN1');
  if (s.awaited !== null) s.awaited = { ...s.awaited, index: 0 };
  connect(s, getNextServer(s, ctx), ctx);
  // A leader retries its query less often, because the real client keeps the query open and TCP
  // retransmits it with backoff.
  const { answerUs, retryUs } = ctx.params;
  if (s.lockIndex !== null) ctx.setTimer('answer', Math.max(answerUs, retryUs));
}

/** True if a request or renewal sent to this server is still unanswered. */
export function hasPendingRequestTo(
  { store, awaited, renewal }: ClientState,
  server: NodeId,
): boolean {
  return store === server && (awaited !== null || renewal !== null);
}

/** Switches to another server and resends the pending request and renewal. */
export function connect(s: ClientState, to: NodeId | null, ctx: ClientContext): void {
  s.store = to;
  if (s.awaited !== null) sendRequest(s, s.awaited.what, s.awaited.index, ctx);
  if (s.renewal !== null) sendRenewal(s, ctx);
}

/** True if the NotLeader reply answers a pending request and names a different server. */
function shouldFollowRedirect(s: ClientState, m: NotLeader, from: NodeId): boolean {
  const isMine = isAwaited(s, m.number) || s.renewal?.number === m.number;
  return isMine && from === s.store && m.leader !== null && m.leader !== from;
}

export function onNotLeader(s: ClientState, m: NotLeader, ctx: ReplyContext): void {
  const { leader } = m;
  if (ctx.when('CN2', shouldFollowRedirect(s, m, ctx.from), { leader })) {
    connect(s, leader, ctx);
    return;
  }
  // A server that knows no leader drops the query, so retry after the normal request timeout.
  if (isAwaited(s, m.number) && leader === null) ctx.setTimer('answer', ctx.params.answerUs);
}

export function sendRenewal(s: ClientState, ctx: ClientContext): void {
  if (s.session === null || s.store === null) return;
  s.number += 1;
  s.renewal = { number: s.number, sentUs: ctx.now };
  ctx.setTimer('renew', ctx.params.answerUs);
  ctx.send(s.store, { type: 'SessionRenew', number: s.number, session: s.session });
}
