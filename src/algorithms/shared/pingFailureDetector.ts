/**
 * A ping-based failure detector for algorithms that do not specify one. Each follower pings its
 * leader periodically and suspects it after one missed reply. The textbooks assume that a leader
 * failure is detected but do not say how.
 */
import type {
  Context,
  DetectionTiming,
  MessageContext,
  NodeId,
  Micros,
} from '../../engine/protocol';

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
  readonly staggerPings?: boolean;
}

export const STAGGER_PINGS = {
  default: false,
  advanced: true,
  label: 'Stagger pings',
  help: 'Spreads the followers’ pings over the ping interval, so that one follower usually notices a crash well before the others. When this is off, several elections often run at once.',
  source: 'Conclave’s default. The algorithms do not specify a failure detector',
} as const;

type PingMessages = { PING: object; PONG: object };
type PingTimer = 'ping' | 'pingWait';
type PingContext = Context<PingMessages, PingTimer, PingParams>;
type PingMessageContext = MessageContext<PingMessages, PingTimer, PingParams>;

export const matchPingDetection = ({ heartbeatMs, replyMs }: DetectionTiming) => ({
  pingEveryMs: heartbeatMs,
  pingWaitMs: replyMs,
});

/** Followers learn of a leader at about the same time. Unless their pings are staggered, they also miss it together. */
export function startPinging(ctx: PingContext): void {
  const { pingEveryUs, staggerPings } = ctx.params;
  const place = staggerPings ? ctx.all.indexOf(ctx.self) + 1 : ctx.all.length;
  ctx.setTimer('ping', Math.ceil((pingEveryUs * place) / ctx.all.length));
}

/** Cancels the ping timer and stops waiting for any pending PONG. */
export function stopPinging(state: PingState, ctx: PingContext): void {
  state.awaitingPong = false;
  ctx.cancelTimer('ping');
  ctx.cancelTimer('pingWait');
}

function followsAnother({ leader }: PingState, ctx: PingContext): boolean {
  return leader !== null && leader !== ctx.self;
}

/** Starts the pings of a node that began to follow its leader while failure detection was off. */
export function resumePinging(state: PingState, ctx: PingContext): void {
  if (followsAnother(state, ctx)) startPinging(ctx);
}

/** Rule PI1: pings the leader when the ping interval elapses. */
export function onPingDue(state: PingState, ctx: PingContext): void {
  const { leader } = state;
  // Only a follower pings, but the user can fire this timer on any node.
  if (!ctx.when('PI1', followsAnother(state, ctx), { leader })) return;
  ctx.send(leader as NodeId, { type: 'PING' });
  // An unanswered PING keeps its original deadline, however soon the next PING is due.
  if (!state.awaitingPong) ctx.setTimer('pingWait', ctx.params.pingWaitUs);
  state.awaitingPong = true;
  ctx.setTimer('ping', ctx.params.pingEveryUs);
}

/** Replies to PING with PONG, unless this node follows another leader (rules PI2 and PI3). */
export function onPing(state: PingState, _message: object, ctx: PingMessageContext): void {
  if (ctx.when('PI3', followsAnother(state, ctx), { leader: state.leader })) return;
  ctx.rule('PI2');
  ctx.reply({ type: 'PONG' });
}

/** Rules PO1 and PO2: accepts the expected PONG and ignores any other. */
export function onPong(state: PingState, _message: object, ctx: PingMessageContext): void {
  const { awaitingPong, leader } = state;
  if (!ctx.when('PO1', awaitingPong && ctx.from === leader, { awaitingPong, leader })) {
    ctx.rule('PO2');
    return;
  }
  state.awaitingPong = false;
  ctx.cancelTimer('pingWait');
}
