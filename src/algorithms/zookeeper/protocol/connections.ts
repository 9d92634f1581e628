/** A server's table of client connections, and helpers that send on them. */
import type { NodeId } from '../../../engine/protocol';
import { hasSession } from './tree';
import type { Conn, ServerContext, ServerState } from './types';

type Answer = { readonly type: string; readonly [field: string]: unknown };

export function connOf({ conns }: ServerState, client: NodeId): Conn | undefined {
  return conns.find((one) => one.client === client);
}

/** True if the client's current connection has this ID. */
export function hasConn(s: ServerState, client: NodeId, conn: number): boolean {
  return connOf(s, client)?.conn === conn;
}

export function put(s: ServerState, conn: Conn): void {
  s.conns = s.conns.map((other) => (other.client === conn.client ? conn : other));
}

/** Removes a client's connection and its watches. */
export function drop(s: ServerState, client: NodeId): void {
  s.conns = s.conns.filter((one) => one.client !== client);
  s.watches = s.watches.filter((one) => one.client !== client);
}

/** Sends a message to a client with the next sequence number. */
export function answer(s: ServerState, to: Conn, message: Answer, ctx: ServerContext): void {
  const known = connOf(s, to.client) ?? to;
  const outAt = known.outAt + 1;
  put(s, { ...known, outAt });
  ctx.send(to.client, { ...message, conn: to.conn, at: outAt } as Parameters<typeof ctx.send>[1]);
}

/** True for a waiting connection whose required transactions have now been applied. */
function isDue({ ready, session, upTo }: Conn, zxid: number): boolean {
  return !ready && session !== null && upTo !== null && upTo <= zxid;
}

/**
 * Admits reconnecting clients once the server has caught up, or notifies them that their session
 * has expired.
 */
export function letIn(s: ServerState, ctx: ServerContext): void {
  for (const conn of s.conns.filter((one) => isDue(one, s.tree.zxid))) {
    const { client, session } = conn;
    const isKnown = session !== null && hasSession(s.tree, session);
    if (!ctx.when('CN4', isKnown, { session })) ctx.rule('CN5');
    if (isKnown) put(s, { ...conn, ready: true });
    else drop(s, client);
    welcome(client, conn.conn, isKnown ? session : null, ctx);
  }
}

/** A null `session` means that the client's session has expired. */
function welcome(client: NodeId, conn: number, session: number | null, ctx: ServerContext): void {
  const timeout = Math.round(ctx.params.sessionTimeoutUs / 1000);
  ctx.send(client, { type: 'ConnectReply', conn, session, timeout });
}

/** Sends a newly opened session to its client, if the client is still on the same connection. */
export function opened(
  s: ServerState,
  session: number,
  client: NodeId,
  conn: number,
  ctx: ServerContext,
): void {
  const known = connOf(s, client);
  if (known === undefined || known.conn !== conn || known.session !== null) return;
  put(s, { ...known, session, ready: true });
  ctx.rule('CN4');
  welcome(client, conn, session, ctx);
}

/** Removes a connection and notifies the client. */
export function close(s: ServerState, { client, conn }: Conn, ctx: ServerContext): void {
  drop(s, client);
  ctx.send(client, { type: 'Closed', conn });
}
