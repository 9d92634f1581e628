/**
 * A ping-based failure detector for algorithms that do not specify one. Each follower pings its
 * leader periodically and suspects it after one missed reply. The textbooks assume that a leader
 * failure is detected but do not say how.
 */
import type { Context, MessageContext, NodeId, Micros } from '../../engine/protocol';

/** The fields of a node's state that the failure detector uses. */
export interface PingState {
  /** The leader according to this node, or null if it knows of none. */
  leader: NodeId | null;
  /** True while the node is waiting for the leader to reply to a PING. */
  awaitingPong: boolean;
}

export interface PingParams {
  /** The interval between a follower's pings, on its local clock. */
  readonly pingEveryUs: Micros;
  /** How long a follower waits for a PONG. */
  readonly pingWaitUs: Micros;
}

type PingMessages = { PING: object; PONG: object };
type PingTimer = 'ping' | 'pingWait';
type PingContext = Context<PingMessages, PingTimer, PingParams>;

export function startPinging(ctx: PingContext): void {
  ctx.setTimer('ping', ctx.params.pingEveryUs);
}

/** Cancels the ping timer and stops waiting for any pending PONG. */
export function stopPinging(s: PingState, ctx: PingContext): void {
  s.awaitingPong = false;
  ctx.cancelTimer('ping');
  ctx.cancelTimer('pingWait');
}

function followsAnother({ leader }: PingState, ctx: PingContext): boolean {
  return leader !== null && leader !== ctx.self;
}

/** Rule PI1: pings the leader when the ping interval elapses. */
export function onPingDue(s: PingState, ctx: PingContext): void {
  const { leader } = s;
  if (!ctx.when('PI1', followsAnother(s, ctx), { leader })) return; // Only a follower pings, but the user can fire this timer on any node.
  ctx.send(leader as NodeId, { type: 'PING' });
  // An unanswered PING keeps its original deadline, however soon the next PING is due.
  if (!s.awaitingPong) ctx.setTimer('pingWait', ctx.params.pingWaitUs);
  s.awaitingPong = true;
  ctx.setTimer('ping', ctx.params.pingEveryUs);
}

/** Replies to PING with PONG, unless this node follows another leader (rules PI2 and PI3). */
export function onPing(
  s: PingState,
  _m: object,
  ctx: MessageContext<PingMessages, PingTimer, PingParams>,
): void {
  if (ctx.when('PI3', followsAnother(s, ctx), { leader: s.leader })) return;
  ctx.rule('PI2');
  ctx.reply({ type: 'PONG' });
}

/** Rules PO1 and PO2: accepts the expected PONG and ignores any other. */
export function onPong(
  s: PingState,
  _m: object,
  ctx: MessageContext<PingMessages, PingTimer, PingParams>,
): void {
  const { awaitingPong, leader } = s;
  if (!ctx.when('PO1', awaitingPong && ctx.from === leader, { awaitingPong, leader })) {
    ctx.rule('PO2');
    return;
  }
  s.awaitingPong = false;
  ctx.cancelTimer('pingWait');
}
