/** A server's table of client connections, and helpers that send on them. */
import type { NodeId } from '../../../engine/protocol';
import { hasSession } from './dataTree';
import type { ClientConnection, ZooKeeperServerContext, ZooKeeperServerState } from './types';

type PacketBody = { readonly type: string; readonly [field: string]: unknown };

export function findClientConnection(
  { conns }: ZooKeeperServerState,
  client: NodeId,
): ClientConnection | undefined {
  return conns.find((one) => one.client === client);
}

/** True if the client's current connection has this ID. */
export function hasClientConnection(
  s: ZooKeeperServerState,
  client: NodeId,
  conn: number,
): boolean {
  return findClientConnection(s, client)?.conn === conn;
}

export function updateClientConnection(s: ZooKeeperServerState, conn: ClientConnection): void {
  s.conns = s.conns.map((other) => (other.client === conn.client ? conn : other));
}

/** Removes a client's connection and its watches. */
export function removeClientConnection(s: ZooKeeperServerState, client: NodeId): void {
  s.conns = s.conns.filter((one) => one.client !== client);
  s.watches = s.watches.filter((one) => one.client !== client);
}

/** Sends a message to a client with the next sequence number. */
export function sendToClient(
  s: ZooKeeperServerState,
  to: ClientConnection,
  message: PacketBody,
  ctx: ZooKeeperServerContext,
): void {
  const known = findClientConnection(s, to.client) ?? to;
  const outAt = known.outAt + 1;
  updateClientConnection(s, { ...known, outAt });
  ctx.send(to.client, { ...message, conn: to.conn, at: outAt } as Parameters<typeof ctx.send>[1]);
}

/**
 * True if a reconnecting client is waiting and this server has now applied enough transactions to
 * accept it.
 */
function isReadyToAdmit({ ready, session, upTo }: ClientConnection, zxid: number): boolean {
  return !ready && session !== null && upTo !== null && upTo <= zxid;
}

/**
 * Admits reconnecting clients once the server has caught up, or notifies them that their session
 * has expired.
 */
export function admitReconnectedClients(
  s: ZooKeeperServerState,
  ctx: ZooKeeperServerContext,
): void {
  for (const conn of s.conns.filter((one) => isReadyToAdmit(one, s.tree.zxid))) {
    const { client, session } = conn;
    const isKnown = session !== null && hasSession(s.tree, session);
    if (!ctx.when('CN4', isKnown, { session })) ctx.rule('CN5');
    if (isKnown) updateClientConnection(s, { ...conn, ready: true });
    else removeClientConnection(s, client);
    sendConnectReply(client, conn.conn, isKnown ? session : null, ctx);
  }
}

/** A null `session` means that the client's session has expired. */
function sendConnectReply(
  client: NodeId,
  conn: number,
  session: number | null,
  ctx: ZooKeeperServerContext,
): void {
  const timeout = Math.round(ctx.params.sessionTimeoutUs / 1000);
  ctx.send(client, { type: 'ConnectReply', conn, session, timeout });
}

/** Sends a newly opened session to its client, if the client is still on the same connection. */
export function confirmNewSession(
  s: ZooKeeperServerState,
  session: number,
  client: NodeId,
  conn: number,
  ctx: ZooKeeperServerContext,
): void {
  const known = findClientConnection(s, client);
  if (known === undefined || known.conn !== conn || known.session !== null) return;
  updateClientConnection(s, { ...known, session, ready: true });
  ctx.rule('CN4');
  sendConnectReply(client, conn, session, ctx);
}

/** Removes a connection and notifies the client. */
export function closeClientConnection(
  s: ZooKeeperServerState,
  { client, conn }: ClientConnection,
  ctx: ZooKeeperServerContext,
): void {
  removeClientConnection(s, client);
  ctx.send(client, { type: 'Closed', conn });
}
