/**
 * A server's handlers for client requests. The server accepts connections, answers reads locally,
 * keeps watches, and passes writes to `routeWriteToLeader`.
 */
import {
  sendToClient,
  findClientConnection,
  removeClientConnection,
  hasClientConnection,
  admitReconnectedClients,
  updateClientConnection,
} from './serverConnections';
import {
  isEnsembleLeaderOrStandalone,
  moveSessionToConnection,
  isServingClients,
  extendSessionExpiry,
} from './sessionTracker';
import { findZnode } from './dataTree';
import type {
  ConnectRequest,
  ClientConnection,
  CreateZnodeRequest,
  ZnodePacket,
  SequencedPacket,
  RevalidateSessionReply,
  ZooKeeperServerMessageContext,
  ZooKeeperServerState,
} from './types';
import { routeWriteToLeader, countProposedTransactions } from './writePipeline';

export function onClientConnect(
  s: ZooKeeperServerState,
  m: ConnectRequest,
  ctx: ZooKeeperServerMessageContext,
): void {
  const { from: client } = ctx;
  // Ignore a duplicate Connect, which TCP would not deliver but the user can create. It would open
  // a second session that owns this client's znodes and that no client keeps alive.
  if (hasClientConnection(s, client, m.conn)) return;
  removeClientConnection(s, client);
  if (ctx.when('CN3', !isServingClients(s), { role: s.role })) {
    ctx.reply({ type: 'Closed', conn: m.conn });
    return;
  }
  const { conn, session } = m;
  const fresh = { client, conn, session, upTo: null, ready: false, inAt: 0, outAt: 0 };
  s.conns = [...s.conns, fresh];
  if (ctx.when('CN1', session === null, { session }) || session === null) {
    routeWriteToLeader(s, client, { op: 'open', client, via: ctx.self, conn }, 0, ctx);
    return;
  }
  ctx.rule('CN2');
  if (isEnsembleLeaderOrStandalone(s)) {
    moveSessionToConnection(s, session, ctx.self, conn, ctx);
    updateClientConnection(s, { ...fresh, upTo: countProposedTransactions(s, ctx) });
    admitReconnectedClients(s, ctx);
  } else if (s.leader !== null) {
    ctx.send(s.leader, { type: 'Revalidate', epoch: s.epoch, client, conn, session });
  }
}

export function onRevalidateSessionReply(
  s: ZooKeeperServerState,
  m: RevalidateSessionReply,
  ctx: ZooKeeperServerMessageContext,
): void {
  const conn = findClientConnection(s, m.client);
  if (conn === undefined || conn.conn !== m.conn || conn.ready || s.role !== 'following') return;
  updateClientConnection(s, { ...conn, upTo: m.upTo });
  admitReconnectedClients(s, ctx);
}

/**
 * Drops a crashed client's connection. The session stays open because a client may reconnect with
 * it.
 */
export function onClientCrashed(
  s: ZooKeeperServerState,
  _m: object,
  ctx: ZooKeeperServerMessageContext,
): void {
  ctx.rule('CX2');
  removeClientConnection(s, ctx.from);
}

/**
 * Validates a packet and returns its connection, or null if the packet is rejected. Every accepted
 * packet keeps the session alive.
 */
function acceptPacket(
  s: ZooKeeperServerState,
  m: SequencedPacket,
  ctx: ZooKeeperServerMessageContext,
): ClientConnection | null {
  const conn = findClientConnection(s, ctx.from);
  // A packet from an older connection must not close the current one.
  if (conn !== undefined && (conn.conn !== m.conn || !conn.ready)) return null;
  const isOpen = conn !== undefined && conn.session !== null;
  const isInvalid = !isOpen || m.at !== conn.inAt + 1;
  if (ctx.when('CX1', isInvalid, { packet: m.at, last: conn?.inAt ?? null }) || !isOpen) {
    removeClientConnection(s, ctx.from);
    ctx.reply({ type: 'Closed', conn: m.conn });
    return null;
  }
  const updated = { ...conn, inAt: m.at };
  updateClientConnection(s, updated);
  if (isEnsembleLeaderOrStandalone(s)) extendSessionExpiry(s, conn.session, ctx);
  else if (!s.touched.includes(conn.session)) s.touched = [...s.touched, conn.session];
  return updated;
}

export function onClientPing(
  s: ZooKeeperServerState,
  m: SequencedPacket,
  ctx: ZooKeeperServerMessageContext,
): void {
  const conn = acceptPacket(s, m, ctx);
  if (conn === null) return;
  ctx.rule('PG1');
  sendToClient(s, conn, { type: 'PingReply' }, ctx);
}

export function onGetChildren(
  s: ZooKeeperServerState,
  m: SequencedPacket,
  ctx: ZooKeeperServerMessageContext,
): void {
  const conn = acceptPacket(s, m, ctx);
  if (conn === null) return;
  ctx.rule('RD1');
  const children = s.tree.nodes.map(({ node, owner, guid, czxid }) => ({
    node,
    owner,
    guid,
    czxid,
  }));
  sendToClient(s, conn, { type: 'GetChildrenReply', children }, ctx);
}

export function onZnodeExistsRequest(
  s: ZooKeeperServerState,
  m: ZnodePacket,
  ctx: ZooKeeperServerMessageContext,
): void {
  const conn = acceptPacket(s, m, ctx);
  if (conn === null) return;
  const exists = findZnode(s.tree, m.node) !== undefined;
  if (!ctx.when('RD2', exists)) ctx.rule('RD3');
  const { client } = conn;
  const isWatching = s.watches.some((one) => one.node === m.node && one.client === client);
  if (exists && !isWatching) s.watches = [...s.watches, { node: m.node, client }];
  sendToClient(s, conn, { type: 'ExistsReply', node: m.node, exists }, ctx);
}

export function onCreateZnode(
  s: ZooKeeperServerState,
  m: CreateZnodeRequest,
  ctx: ZooKeeperServerMessageContext,
): void {
  const conn = acceptPacket(s, m, ctx);
  if (conn === null || conn.session === null) return;
  const { session } = conn;
  const create = { op: 'create', session, guid: m.guid, via: ctx.self, conn: m.conn } as const;
  routeWriteToLeader(s, ctx.from, create, m.at, ctx);
}

export function onDeleteZnode(
  s: ZooKeeperServerState,
  m: ZnodePacket,
  ctx: ZooKeeperServerMessageContext,
): void {
  const conn = acceptPacket(s, m, ctx);
  if (conn === null || conn.session === null) return;
  const { session } = conn;
  const deletion = { op: 'delete', session, node: m.node, via: ctx.self, conn: m.conn } as const;
  routeWriteToLeader(s, ctx.from, deletion, m.at, ctx);
}
