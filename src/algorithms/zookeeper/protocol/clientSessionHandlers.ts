/**
 * A candidate's session handling: opening a session, pings, timeouts, server failover and expiry.
 * Source: ClientCnxn.java.
 */
import {
  connectToZooKeeperServer,
  disconnectFromZooKeeperServer,
  resetReadTimeout,
  acceptPacketInSequence,
  clearConnectionState,
  shouldPollElectionQueue,
  scheduleReconnect,
  sendPacketToServer,
  getServerIds,
} from './clientConnection';
import { readElectionQueue, pollElectionQueue, joinZooKeeperElection } from './electionRecipe';
import type {
  ZooKeeperClientContext,
  ZooKeeperClientMessageContext,
  ZooKeeperClientState,
  ConnectionClosedMessage,
  ConnectReply,
  SequencedPacket,
} from './types';

/** Connection IDs start at a random value after each start, like TCP sequence numbers. */
const CONNECTION_ID_RANGE = 1_000_000;

/** Starts or restarts a candidate. It remembers nothing of any session it had before a crash. */
export function onZooKeeperClientStart(s: ZooKeeperClientState, ctx: ZooKeeperClientContext): void {
  ctx.rule('CC0');
  s.conn = ctx.random.between(1, CONNECTION_ID_RANGE) * 1000;
  s.at = ctx.random.between(0, getServerIds(ctx).length - 1);
  ctx.becomes('outside', 'start');
  connectToZooKeeperServer(s, ctx);
}

/** Tries the next server after the reconnect delay. */
export function onReconnectTimer(s: ZooKeeperClientState, ctx: ZooKeeperClientContext): void {
  if (s.link !== 'apart') return; // The early return above is needed because the user can fire this timer in any state.
  s.at = (s.at + 1) % getServerIds(ctx).length;
  connectToZooKeeperServer(s, ctx);
}

/**
 * Handles a server that did not answer Connect. A running server that cannot serve replies with
 * Closed instead.
 */
export function onConnectTimeout(s: ZooKeeperClientState, ctx: ZooKeeperClientContext): void {
  if (s.link !== 'connecting') return; // The early return above is needed because the user can fire this timer in any state.
  ctx.rule('CC6');
  scheduleReconnect(s, ctx);
}

function isPendingConnection(s: ZooKeeperClientState, conn: number): boolean {
  return s.link === 'connecting' && s.conn === conn;
}

export function onConnectReply(
  s: ZooKeeperClientState,
  m: ConnectReply,
  ctx: ZooKeeperClientMessageContext,
): void {
  if (!isPendingConnection(s, m.conn)) return;
  ctx.cancelTimer('connectWait');
  if (ctx.when('CC4', m.session === null)) {
    handleSessionExpired(s, ctx);
    return;
  }
  s.link = 'connected';
  ctx.cancelTimer('expiry');
  resetReadTimeout(s, ctx);
  if (ctx.when('CC2', s.session === null, { session: s.session })) {
    s.session = m.session;
    joinZooKeeperElection(s, ctx);
  } else {
    ctx.rule('CC3');
    readElectionQueue(s, ctx);
  }
}

/** Discards the expired session and its znode, and reconnects to join at the back of the queue. */
function handleSessionExpired(s: ZooKeeperClientState, ctx: ZooKeeperClientContext): void {
  ctx.cancelTimer('expiry');
  s.session = null;
  s.guid = null;
  s.node = null;
  s.czxid = null;
  s.leads = false;
  s.first = null;
  s.target = null;
  ctx.becomes('outside', 'expired');
  ctx.believes(null, null);
  connectToZooKeeperServer(s, ctx);
}

/** Disconnects after two thirds of the session timeout without a message from the server. */
export function onReadTimeout(s: ZooKeeperClientState, ctx: ZooKeeperClientContext): void {
  if (s.link === 'connected') disconnectFromZooKeeperServer(s, 'silence', ctx);
}

/**
 * The client treats its session as expired, without confirmation, after hearing from no server for
 * 4/3 of the session timeout.
 */
export function onClientSessionTimeout(s: ZooKeeperClientState, ctx: ZooKeeperClientContext): void {
  if (s.session === null) return; // The early return above is needed because the user can fire this timer when there is no session.
  ctx.rule('CC9');
  clearConnectionState(s, ctx);
  ctx.cancelTimer('reconnect');
  handleSessionExpired(s, ctx);
}

/**
 * Disconnects when a request is unanswered for two thirds of the session timeout, even if other
 * messages arrived.
 */
export function onZooKeeperRequestTimeout(
  s: ZooKeeperClientState,
  ctx: ZooKeeperClientContext,
): void {
  if (s.link === 'connected') disconnectFromZooKeeperServer(s, 'noAnswer', ctx);
}

export function onZooKeeperConnectionClosed(
  s: ZooKeeperClientState,
  m: ConnectionClosedMessage,
  ctx: ZooKeeperClientMessageContext,
): void {
  if (s.conn === m.conn) handleConnectionLost(s, ctx);
}

/** Handles the crash of the client's server process. */
export function onServerCrashed(
  s: ZooKeeperClientState,
  _m: object,
  ctx: ZooKeeperClientMessageContext,
): void {
  if (s.server === ctx.from) handleConnectionLost(s, ctx);
}

/** Handles a connection that the server closed or refused. */
function handleConnectionLost(s: ZooKeeperClientState, ctx: ZooKeeperClientMessageContext): void {
  if (s.link === 'connecting') {
    ctx.cancelTimer('connectWait');
    ctx.rule('CC6');
    scheduleReconnect(s, ctx);
  } else if (s.link === 'connected') {
    disconnectFromZooKeeperServer(s, 'closed', ctx);
  }
}

/**
 * Keeps the session alive after the client has sent nothing for one third of the session timeout.
 */
export function onIdlePingTimer(s: ZooKeeperClientState, ctx: ZooKeeperClientContext): void {
  if (s.link !== 'connected') return; // The early return above is needed because the user can fire this timer while the client is disconnected.
  if (ctx.when('LI2', shouldPollElectionQueue(s), { own: s.node, asked: s.asked })) {
    pollElectionQueue(s, ctx);
    return;
  }
  ctx.rule('CC7');
  sendPacketToServer(s, { type: 'Ping' }, ctx);
}

export function onPingReply(
  s: ZooKeeperClientState,
  m: SequencedPacket,
  ctx: ZooKeeperClientMessageContext,
): void {
  if (acceptPacketInSequence(s, m, ctx)) ctx.rule('CC8');
}
