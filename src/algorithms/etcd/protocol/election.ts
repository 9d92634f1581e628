/**
 * etcd's election recipe: each session creates a key, whose create revision is its position in a
 * queue, and watches the key ahead of it. Based on etcd-io/etcd
 * client/v3/concurrency/{election,key}.go.
 */
import type { Json } from '../../../engine/protocol';
import { clearPendingRequest } from '../../shared/raftStore/client';
import { beginRequest, closeSession, isAwaited, replaceSession, send, withdraw } from './session';
import type {
  CampaignReply,
  ClientContext,
  ClientState,
  Messages,
  RangeReply,
  ReplyContext,
  WriteReply,
} from './types';

export function campaign(s: ClientState, ctx: ClientContext): void {
  if (s.lease === null) return;
  ctx.rule('EL1');
  s.wanted ??= s.value === '' ? ctx.self : s.value;
  const number = beginRequest(s, 'create', ctx);
  send(s, { type: 'Campaign', number, lease: s.lease, value: s.wanted }, ctx);
}

/**
 * Handles the reply to `Campaign`, which gives the revision of the client's election key. Revision
 * 0 means that the client's lease no longer exists.
 */
export function onCampaignReply(s: ClientState, m: CampaignReply, ctx: ReplyContext): void {
  if (!isAwaited(s, 'create', m.number) || s.lease === null) return;
  clearPendingRequest(s, ctx);
  if (!ctx.when('EL2', m.rev > 0, { rev: m.rev })) {
    ctx.rule('DO3');
    replaceSession(s, 'revoked', ctx);
    return;
  }
  s.rev = m.rev;
  s.value = m.value;
  if (s.wanted === m.value) s.wanted = null;
  ctx.attempt(m.rev);
  if (s.wanted === null) queryPredecessor(s, ctx);
  else proclaim(s, ctx);
}

/** Asks the server for the key directly ahead of this client's key. */
function queryPredecessor(s: ClientState, ctx: ClientContext): void {
  if (s.lease === null || s.rev === null) return;
  ctx.rule('EL3');
  s.before = null;
  const number = beginRequest(s, 'range', ctx);
  send(s, { type: 'Range', number, lease: s.lease, rev: s.rev }, ctx);
}

export function onRangeReply(s: ClientState, m: RangeReply, ctx: ReplyContext): void {
  if (!isAwaited(s, 'range', m.number) || s.rev === null) return;
  clearPendingRequest(s, ctx);
  const { mine, before } = m;
  if (ctx.when('EL4', before > 0, { before })) {
    s.before = { rev: before, owner: m.owner ?? '' };
    s.role = 'waiting';
    ctx.becomes('waiting', 'behind');
    send(s, { type: 'Watch', rev: before }, ctx);
    return;
  }
  // etcd's `Mutex` API checks that the client's own key still exists, but its `Election` API does
  // not. The `checkKey` parameter turns that check on.
  if (ctx.given('EL5', ctx.params.checkKey) && ctx.when('EL5', !mine)) {
    replaceSession(s, 'keyGone', ctx);
    return;
  }
  ctx.rule('EL6', { rev: s.rev });
  s.role = 'leader';
  ctx.becomes('leader', 'first');
  ctx.believes(ctx.self, s.rev);
}

/**
 * The watched key was deleted. Other keys may still be ahead, so the client queries the queue
 * again.
 */
export function onDeleted(s: ClientState, m: Messages['Deleted'], ctx: ReplyContext): void {
  if (s.before === null || s.before.rev !== m.rev || s.awaited !== null) return;
  queryPredecessor(s, ctx);
}

/**
 * Records the leader that the server reports through etcd's Observe API. A client that believes it
 * is the leader does not step down because of this report.
 */
export function onLeader(s: ClientState, m: Messages['Leader'], ctx: ReplyContext): void {
  if (ctx.from !== s.store) return;
  ctx.rule('OB2');
  s.observed = m.owner === null ? null : { rev: m.rev, owner: m.owner, value: m.value };
  if (s.role === 'leader') return;
  // The server may name this client as the leader before the client's own Range request has
  // confirmed it.
  const isOther = m.owner !== null && m.owner !== ctx.self;
  ctx.believes(isOther ? m.owner : null, isOther ? m.rev : null);
}

/** Publishes a new value to all observers, provided the key's create revision is unchanged. */
function proclaim(s: ClientState, ctx: ClientContext): void {
  if (s.lease === null || s.rev === null || s.wanted === null) return;
  ctx.rule('PR1', { value: s.wanted });
  const number = beginRequest(s, 'proclaim', ctx);
  const { lease, rev, wanted: value } = s;
  send(s, { type: 'Proclaim', number, lease, rev, value }, ctx);
}

function resign(s: ClientState, ctx: ClientContext): void {
  if (s.lease === null || s.rev === null) return;
  const number = beginRequest(s, 'resign', ctx);
  const { lease, rev, value } = s;
  send(s, { type: 'Resign', number, lease, rev, value }, ctx);
}

export function resendPendingRequest(s: ClientState, ctx: ClientContext): void {
  switch (s.awaited?.what) {
    case 'create':
      return campaign(s, ctx);
    case 'range':
      return queryPredecessor(s, ctx);
    case 'proclaim':
      return proclaim(s, ctx);
    case 'resign':
      return resign(s, ctx);
    case 'close':
      return closeSession(s, ctx);
    default:
  }
}

export function onProclaimReply(s: ClientState, m: WriteReply, ctx: ReplyContext): void {
  if (!isAwaited(s, 'proclaim', m.number)) return;
  clearPendingRequest(s, ctx);
  if (!ctx.when('PR2', m.done)) {
    ctx.rule('PR3', { rev: s.rev });
    replaceSession(s, 'deposed', ctx);
    return;
  }
  s.value = s.wanted ?? s.value;
  s.wanted = null;
  // Read the election queue again, because the client ignores key deletion notifications while a
  // Proclaim request is pending.
  if (s.role !== 'leader') queryPredecessor(s, ctx);
}

/** After resigning, the client campaigns again from the back of the queue. */
export function onResignReply(s: ClientState, m: WriteReply, ctx: ReplyContext): void {
  if (!isAwaited(s, 'resign', m.number)) return;
  ctx.rule('RE2');
  clearPendingRequest(s, ctx);
  s.rev = null;
  campaign(s, ctx);
}

/** The client steps down before it sends Resign. */
export function onResignAction(s: ClientState, _args: Json, ctx: ClientContext): void {
  if (s.rev === null) return ctx.refuse('nothingHeld');
  if (s.awaited !== null) return ctx.refuse('awaitingReply');
  ctx.rule('RE1');
  withdraw(s, 'resigned', ctx);
  resign(s, ctx);
}

/** Closes the session by revoking its lease. */
export function onCloseAction(s: ClientState, _args: Json, ctx: ClientContext): void {
  if (s.lease === null) return ctx.refuse('noSession');
  if (s.awaited !== null) return ctx.refuse('awaitingReply');
  ctx.rule('RE1');
  withdraw(s, 'closed', ctx);
  closeSession(s, ctx);
}

/**
 * Campaigning again with the same lease only changes the key's value.
 */
export function onCampaignAction(s: ClientState, args: Json, ctx: ClientContext): void {
  if (s.lease === null) return ctx.refuse('noSession');
  if (s.rev === null) return ctx.refuse('nothingHeld');
  if (s.awaited !== null) return ctx.refuse('awaitingReply');
  s.wanted = typeof args === 'string' ? args : ctx.self;
  proclaim(s, ctx);
}
