/**
 * A server's handlers for client requests. The server accepts connections, answers reads locally,
 * keeps watches, and passes writes to `routeWrite`.
 */
import { answer, connOf, drop, hasConn, letIn, put } from './connections';
import { leads, own, serves, touch } from './sessions';
import { nodeOf } from './tree';
import type {
  Connect,
  Conn,
  Create,
  OfNode,
  Packet,
  RevalidateReply,
  ServerMessageContext,
  ServerState,
} from './types';
import { pass, sizeOf } from './writing';

// ------------------------------------------------------------------------------ connections

export function onConnect(s: ServerState, m: Connect, ctx: ServerMessageContext): void {
  const { from: client } = ctx;
  // Ignore a Connect that the user duplicated in flight, as TCP would. A second session would take
  // over the connection and own its znodes, with no client to keep that session alive.
  if (hasConn(s, client, m.conn)) return;
  drop(s, client);
  if (ctx.when('CN3', !serves(s), { role: s.role })) {
    ctx.reply({ type: 'Closed', conn: m.conn });
    return;
  }
  const { conn, session } = m;
  const fresh = { client, conn, session, upTo: null, ready: false, inAt: 0, outAt: 0 };
  s.conns = [...s.conns, fresh];
  if (ctx.when('CN1', session === null, { session }) || session === null) {
    pass(s, client, { op: 'open', client, via: ctx.self, conn }, 0, ctx);
    return;
  }
  ctx.rule('CN2');
  if (leads(s)) {
    own(s, session, ctx.self, conn, ctx);
    put(s, { ...fresh, upTo: sizeOf(s, ctx) });
    letIn(s, ctx);
  } else if (s.leader !== null) {
    ctx.send(s.leader, { type: 'Revalidate', epoch: s.epoch, client, conn, session });
  }
}

export function onRevalidateReply(
  s: ServerState,
  m: RevalidateReply,
  ctx: ServerMessageContext,
): void {
  const conn = connOf(s, m.client);
  if (conn === undefined || conn.conn !== m.conn || conn.ready || s.role !== 'following') return;
  put(s, { ...conn, upTo: m.upTo });
  letIn(s, ctx);
}

/**
 * Drops a crashed client's connection. The session stays open because a client may reconnect with
 * it.
 */
export function onGone(s: ServerState, _m: object, ctx: ServerMessageContext): void {
  ctx.rule('CX2');
  drop(s, ctx.from);
}

// ---------------------------------------------------------------------------------- packets

/**
 * Validates a packet and returns its connection, or null if the packet is rejected. Every accepted
 * packet keeps the session alive.
 */
function admit(s: ServerState, m: Packet, ctx: ServerMessageContext): Conn | null {
  const conn = connOf(s, ctx.from);
  // A packet from an older connection must not close the current one.
  if (conn !== undefined && (conn.conn !== m.conn || !conn.ready)) return null;
  const isOpen = conn !== undefined && conn.session !== null;
  const isWrong = !isOpen || m.at !== conn.inAt + 1;
  if (ctx.when('CX1', isWrong, { packet: m.at, last: conn?.inAt ?? null }) || !isOpen) {
    drop(s, ctx.from);
    ctx.reply({ type: 'Closed', conn: m.conn });
    return null;
  }
  const heard = { ...conn, inAt: m.at };
  put(s, heard);
  if (leads(s)) touch(s, conn.session, ctx);
  else if (!s.touched.includes(conn.session)) s.touched = [...s.touched, conn.session];
  return heard;
}

export function onPing(s: ServerState, m: Packet, ctx: ServerMessageContext): void {
  const conn = admit(s, m, ctx);
  if (conn === null) return;
  ctx.rule('PG1');
  answer(s, conn, { type: 'PingReply' }, ctx);
}

export function onGetChildren(s: ServerState, m: Packet, ctx: ServerMessageContext): void {
  const conn = admit(s, m, ctx);
  if (conn === null) return;
  ctx.rule('RD1');
  const children = s.tree.nodes.map(({ node, owner, guid, czxid }) => ({
    node,
    owner,
    guid,
    czxid,
  }));
  answer(s, conn, { type: 'GetChildrenReply', children }, ctx);
}

export function onExists(s: ServerState, m: OfNode, ctx: ServerMessageContext): void {
  const conn = admit(s, m, ctx);
  if (conn === null) return;
  const exists = nodeOf(s.tree, m.node) !== undefined;
  if (!ctx.when('RD2', exists)) ctx.rule('RD3');
  const { client } = conn;
  const isKept = s.watches.some((one) => one.node === m.node && one.client === client);
  if (exists && !isKept) s.watches = [...s.watches, { node: m.node, client }];
  answer(s, conn, { type: 'ExistsReply', node: m.node, exists }, ctx);
}

export function onCreate(s: ServerState, m: Create, ctx: ServerMessageContext): void {
  const conn = admit(s, m, ctx);
  if (conn === null || conn.session === null) return;
  const { session } = conn;
  const create = { op: 'create', session, guid: m.guid, via: ctx.self, conn: m.conn } as const;
  pass(s, ctx.from, create, m.at, ctx);
}

export function onDelete(s: ServerState, m: OfNode, ctx: ServerMessageContext): void {
  const conn = admit(s, m, ctx);
  if (conn === null || conn.session === null) return;
  const { session } = conn;
  const gone = { op: 'delete', session, node: m.node, via: ctx.self, conn: m.conn } as const;
  pass(s, ctx.from, gone, m.at, ctx);
}
