/**
 * etcd's election recipe: each session creates a key, whose create revision is its position in a
 * queue, and watches the key ahead of it. Based on etcd-io/etcd
 * client/v3/concurrency/{election,key}.go.
 */
import type { Json } from '../../../engine/protocol';
import {
  clearPendingRequest,
  beginRequest,
  replaceEtcdSession,
  isPendingRequest,
  sendToEtcdServer,
} from './clientSessionHelpers';
import type {
  CampaignReply,
  EtcdClientContext,
  EtcdClientMessageContext,
  EtcdClientState,
  KeyDeletedNotification,
  GuardedWriteReply,
  LeaderNotification,
  NumberedReply,
  RangeReply,
} from './types';

/** Starts campaigning once the session's lease is granted. */
export function joinEtcdElection(s: EtcdClientState, ctx: EtcdClientContext): void {
  s.role = 'campaigning';
  ctx.becomes('campaigning', 'session');
  campaign(s, ctx);
}

function campaign(s: EtcdClientState, ctx: EtcdClientContext): void {
  if (s.lease === null) return;
  ctx.rule('EL1');
  s.wanted ??= s.value === '' ? ctx.self : s.value;
  const number = beginRequest(s, 'create', ctx);
  sendToEtcdServer(s, { type: 'Campaign', number, lease: s.lease, value: s.wanted }, ctx);
}

/**
 * Handles the reply to `Campaign`, which gives the revision of the client's election key. Revision
 * 0 means that the client's lease no longer exists.
 */
export function onCampaignReply(
  s: EtcdClientState,
  m: CampaignReply,
  ctx: EtcdClientMessageContext,
): void {
  if (!isPendingRequest(s, 'create', m.number) || s.lease === null) return;
  clearPendingRequest(s, ctx);
  if (!ctx.when('EL2', m.rev > 0, { rev: m.rev })) {
    ctx.rule('DO3');
    replaceEtcdSession(s, 'revoked', ctx);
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
function queryPredecessor(s: EtcdClientState, ctx: EtcdClientContext): void {
  if (s.lease === null || s.rev === null) return;
  ctx.rule('EL3');
  s.before = null;
  const number = beginRequest(s, 'range', ctx);
  sendToEtcdServer(s, { type: 'Range', number, lease: s.lease, rev: s.rev }, ctx);
}

export function onRangeReply(
  s: EtcdClientState,
  m: RangeReply,
  ctx: EtcdClientMessageContext,
): void {
  if (!isPendingRequest(s, 'range', m.number) || s.rev === null) return;
  clearPendingRequest(s, ctx);
  const { mine, before } = m;
  if (ctx.when('EL4', before > 0, { before })) {
    s.before = { rev: before, owner: m.owner ?? '' };
    s.role = 'waiting';
    ctx.becomes('waiting', 'behind');
    sendToEtcdServer(s, { type: 'Watch', rev: before }, ctx);
    return;
  }
  // etcd's `Mutex` API checks that the client's own key still exists, but its `Election` API does
  // not. The `checkKey` parameter turns that check on.
  if (ctx.given('EL5', ctx.params.checkKey) && ctx.when('EL5', !mine)) {
    replaceEtcdSession(s, 'keyGone', ctx);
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
export function onWatchedKeyDeleted(
  s: EtcdClientState,
  m: KeyDeletedNotification,
  ctx: EtcdClientMessageContext,
): void {
  if (s.before === null || s.before.rev !== m.rev || s.awaited !== null) return;
  queryPredecessor(s, ctx);
}

/**
 * Records the leader that the server reports through etcd's Observe API. A client that believes it
 * is the leader does not step down because of this report.
 */
export function onLeaderNotification(
  s: EtcdClientState,
  m: LeaderNotification,
  ctx: EtcdClientMessageContext,
): void {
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
function proclaim(s: EtcdClientState, ctx: EtcdClientContext): void {
  if (s.lease === null || s.rev === null || s.wanted === null) return;
  ctx.rule('PR1', { value: s.wanted });
  const number = beginRequest(s, 'proclaim', ctx);
  const { lease, rev, wanted: value } = s;
  sendToEtcdServer(s, { type: 'Proclaim', number, lease, rev, value }, ctx);
}

function resign(s: EtcdClientState, ctx: EtcdClientContext): void {
  if (s.lease === null || s.rev === null) return;
  const number = beginRequest(s, 'resign', ctx);
  const { lease, rev, value } = s;
  sendToEtcdServer(s, { type: 'Resign', number, lease, rev, value }, ctx);
}

function closeSession(s: EtcdClientState, ctx: EtcdClientContext): void {
  if (s.lease === null) return;
  const number = beginRequest(s, 'close', ctx);
  sendToEtcdServer(s, { type: 'LeaseRevoke', number, lease: s.lease }, ctx);
}

export function resendPendingRequest(s: EtcdClientState, ctx: EtcdClientContext): void {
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

export function onProclaimReply(
  s: EtcdClientState,
  m: GuardedWriteReply,
  ctx: EtcdClientMessageContext,
): void {
  if (!isPendingRequest(s, 'proclaim', m.number)) return;
  clearPendingRequest(s, ctx);
  if (!ctx.when('PR2', m.done)) {
    ctx.rule('PR3', { rev: s.rev });
    replaceEtcdSession(s, 'deposed', ctx);
    return;
  }
  s.value = s.wanted ?? s.value;
  s.wanted = null;
  // Read the election queue again, because the client ignores key deletion notifications while a
  // Proclaim request is pending.
  if (s.role !== 'leader') queryPredecessor(s, ctx);
}

/** After resigning, the client campaigns again from the back of the queue. */
export function onResignReply(
  s: EtcdClientState,
  m: GuardedWriteReply,
  ctx: EtcdClientMessageContext,
): void {
  if (!isPendingRequest(s, 'resign', m.number)) return;
  ctx.rule('RE2');
  clearPendingRequest(s, ctx);
  s.rev = null;
  campaign(s, ctx);
}

/** The lease and its key are gone, so the client starts a new session. */
export function onLeaseRevokeReply(
  s: EtcdClientState,
  m: NumberedReply,
  ctx: EtcdClientMessageContext,
): void {
  if (!isPendingRequest(s, 'close', m.number)) return;
  ctx.rule('DO3');
  replaceEtcdSession(s, 'closed', ctx);
}

/** Stops leading or waiting. This must happen before the server is notified. */
function withdraw(s: EtcdClientState, why: string, ctx: EtcdClientContext): void {
  const wasLeader = s.role === 'leader';
  s.role = 'campaigning';
  s.before = null;
  ctx.becomes('campaigning', why);
  if (wasLeader) ctx.believes(null, null);
}

/** Handles the resign action. The client steps down before it sends Resign. */
export function onResignAction(s: EtcdClientState, _args: Json, ctx: EtcdClientContext): void {
  if (s.rev === null) return ctx.refuse('nothingHeld');
  if (s.awaited !== null) return ctx.refuse('awaitingReply');
  ctx.rule('RE1');
  withdraw(s, 'resigned', ctx);
  resign(s, ctx);
}

/** Handles the action that closes the session by revoking its lease. */
export function onCloseSession(s: EtcdClientState, _args: Json, ctx: EtcdClientContext): void {
  if (s.lease === null) return ctx.refuse('noSession');
  if (s.awaited !== null) return ctx.refuse('awaitingReply');
  ctx.rule('RE1');
  withdraw(s, 'closed', ctx);
  closeSession(s, ctx);
}

/**
 * Handles the campaign action. Campaigning again with the same lease only changes the key's value.
 */
export function onCampaignAction(s: EtcdClientState, args: Json, ctx: EtcdClientContext): void {
  if (s.lease === null) return ctx.refuse('noSession');
  if (s.rev === null) return ctx.refuse('nothingHeld');
  if (s.awaited !== null) return ctx.refuse('awaitingReply');
  s.wanted = typeof args === 'string' ? args : ctx.self;
  proclaim(s, ctx);
}
