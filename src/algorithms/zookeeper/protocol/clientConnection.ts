/**
 * A candidate's connection to one server: connecting, sequence-numbered packets in both directions,
 * and disconnecting. Source: ClientCnxn.java.
 */
import type { NodeId } from '../../../engine/protocol';
import type { ClientContext, ClientState, Packet, PacketBody, RequestKind } from './types';

/** Returns the ZooKeeper servers in node order. */
export function getServerIds({ of }: ClientContext): readonly NodeId[] {
  return [...of('server'), ...of('replica')];
}

/** Sends Connect to open a new session or resume the current one. */
export function connect(s: ClientState, ctx: ClientContext): void {
  ctx.rule('CC1');
  const servers = getServerIds(ctx);
  s.server = servers[s.at % Math.max(1, servers.length)] ?? '';
  s.link = 'connecting';
  s.conn += 1;
  s.inAt = 0;
  s.outAt = 0;
  ctx.setTimer('connectWait', ctx.params.connectWaitUs);
  const { conn, session } = s;
  ctx.send(s.server, { type: 'Connect', conn, session });
}

/** Waits for a random delay before trying the next server. */
export function scheduleReconnect(s: ClientState, ctx: ClientContext): void {
  s.link = 'apart';
  ctx.setTimer('reconnect', ctx.random.between(0, ctx.params.reconnectUs));
}

/** Clears the pending requests, watch and timers of the current connection. */
export function clearConnectionState(s: ClientState, ctx: ClientContext): void {
  s.asked = [];
  s.target = null;
  s.watching = null;
  for (const timer of ['silence', 'reply', 'idle'] as const) ctx.cancelTimer(timer);
}

/**
 * Drops the connection, although the session may still be alive. If the `careful` parameter is on,
 * a leader also steps down.
 */
export function disconnect(s: ClientState, reason: string, ctx: ClientContext): void {
  ctx.rule('CC5');
  clearConnectionState(s, ctx);
  ctx.setTimer('expiry', Math.max(0, s.heardUs + ctx.params.expiryUs - ctx.now));
  scheduleReconnect(s, ctx);
  if (!ctx.given('EL5', s.leads)) {
    if (s.session !== null) ctx.becomes('apart', reason);
    return;
  }
  if (!ctx.when('EL5', ctx.params.careful)) return;
  s.leads = false;
  ctx.becomes('suspended', reason);
  ctx.believes(null, null);
}

/**
 * Records that a message arrived from the server, which restarts both the read timeout and the
 * session timeout.
 */
export function resetReadTimeout(s: ClientState, ctx: ClientContext): void {
  s.heardUs = ctx.now;
  ctx.setTimer('silence', ctx.params.silenceUs);
}

function isFromCurrentConnection(s: ClientState, m: Packet): boolean {
  return s.link === 'connected' && s.conn === m.conn;
}

/**
 * Accepts the next packet in sequence. Returns false for a packet from another connection, or after
 * a gap, which also disconnects the client.
 */
export function acceptPacket(s: ClientState, m: Packet, ctx: ClientContext): boolean {
  if (!isFromCurrentConnection(s, m)) return false;
  if (m.at !== s.inAt + 1) {
    disconnect(s, 'gap', ctx);
    return false;
  }
  s.inAt = m.at;
  resetReadTimeout(s, ctx);
  return true;
}

/** Removes an answered request from the pending list. */
export function removePendingRequest(
  s: ClientState,
  request: RequestKind,
  ctx: ClientContext,
): void {
  const index = s.asked.indexOf(request);
  if (index < 0) return;
  s.asked = s.asked.filter((_, i) => i !== index);
  if (s.asked.length === 0) ctx.cancelTimer('reply');
}

/** Sends a message to the server with the next sequence number, and restarts the ping timer. */
export function sendPacket(s: ClientState, message: PacketBody, ctx: ClientContext): void {
  s.outAt += 1;
  ctx.setTimer('idle', ctx.params.idleUs);
  const packet = { ...message, conn: s.conn, at: s.outAt };
  ctx.send(s.server, packet as Parameters<typeof ctx.send>[1]);
}

/** Sends a packet that expects a reply, and starts the request timer. */
export function sendRequest(
  s: ClientState,
  request: RequestKind,
  message: PacketBody,
  ctx: ClientContext,
): void {
  s.asked = [...s.asked, request];
  ctx.setTimer('reply', ctx.params.silenceUs);
  sendPacket(s, message, ctx);
}
