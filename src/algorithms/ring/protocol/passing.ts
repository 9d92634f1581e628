/**
 * Forwards messages around the ring. Without acknowledgments, a message goes to the neighbor even
 * if it has crashed. With them (`ackWaitMs`), a neighbor that does not acknowledge in time is
 * skipped (Tanenbaum and van Steen, ring election). Conclave also tags each message so that no node
 * forwards it twice. Otherwise every late ACK would duplicate the message, and a message whose
 * originator has crashed would circulate forever.
 */
import { settleAlone } from './leading';
import { neighbour } from './order';
import type {
  Ack,
  Marked,
  PlainToken,
  RingContext,
  RingMessageContext,
  RingState,
  Token,
  Way,
} from './types';

/** A ring message as a protocol creates it. The tag is added when the message is sent. */
export type Unmarked = Token extends infer T
  ? T extends Token
    ? Omit<T, keyof Marked>
    : never
  : never;

/**
 * How many message tags a node remembers. A node receives fewer messages than this in one election
 * among 50 nodes.
 */
const SEEN_MAX = 128;
/**
 * Sequence numbers start at a random value, so that messages sent after a restart are not mistaken
 * for duplicates.
 */
const FIRST_NUMBER_MAX = 1_000_000_000;

function markOf({ origin, number }: Marked): string {
  return `${origin}/${number}`;
}

/** Sends a message without expecting an ACK, for protocols that assume an intact ring. */
export function toNext(token: PlainToken, way: Way, ctx: RingContext): void {
  ctx.send(neighbour(ctx.all, ctx.self, way), token);
}

/** Sends a new message around the ring, with a new tag if acknowledgments are on. */
export function send(s: RingState, token: Unmarked, way: Way, ctx: RingContext): void {
  if (ctx.params.ackWaitUs === null) {
    handOver(s, { ...token, origin: null, number: null } as Token, way, ctx);
    return;
  }
  s.serial = s.serial === 0 ? ctx.random.between(1, FIRST_NUMBER_MAX) : s.serial + 1;
  handOver(s, { ...token, origin: ctx.self, number: s.serial } as Token, way, ctx);
}

/** Forwards a received message. It keeps its tag even if its contents have changed. */
export function passOn(
  s: RingState,
  token: Unmarked,
  { origin, number }: Marked,
  way: Way,
  ctx: RingContext,
): void {
  handOver(s, { ...token, origin, number } as Token, way, ctx);
}

function handOver(s: RingState, token: Token, way: Way, ctx: RingContext): void {
  const to = neighbour(ctx.all, ctx.self, way);
  ctx.send(to, token);
  const { ackWaitUs } = ctx.params;
  if (ackWaitUs === null || token.origin === null || to === ctx.self) return;
  s.unacked = [...s.unacked, { to, way, token }];
  ctx.setTimer('ackWait', ackWaitUs, markOf(token));
}

/** Acknowledges a message. Returns false if it is a duplicate and must be discarded. */
export function receive(s: RingState, m: Marked, ctx: RingMessageContext): boolean {
  acknowledge(m, ctx);
  return isNew(s, m, ctx);
}

/** Replies with ACK if the message is tagged, which means that acknowledgments are on. */
export function acknowledge({ origin, number }: Marked, ctx: RingMessageContext): void {
  const isMarked = origin !== null && number !== null;
  ctx.when('PA1', isMarked);
  if (isMarked) ctx.reply({ type: 'ACK', origin, number });
}

/**
 * Remembers the message's tag. Returns false if the message is a duplicate and must be discarded.
 */
export function isNew(s: RingState, { origin, number }: Marked, ctx: RingMessageContext): boolean {
  const mark = origin === null || number === null ? null : markOf({ origin, number });
  if (ctx.when('PA6', mark !== null && s.seen.includes(mark), { origin })) return false;
  if (mark !== null) s.seen = [...s.seen, mark].slice(-SEEN_MAX);
  return true;
}

/** Cancels the ACK timeout once the successor has confirmed receipt. */
export function onAck(s: RingState, m: Ack, ctx: RingMessageContext): void {
  const mark = markOf(m);
  const isAwaited = s.unacked.some((one) => markOf(one.token) === mark && one.to === ctx.from);
  if (!ctx.when('PA2', isAwaited)) {
    ctx.rule('PA4');
    return;
  }
  s.unacked = s.unacked.filter(({ token }) => markOf(token) !== mark);
  ctx.cancelTimer('ackWait', mark);
}

/** Handles the ACK timeout by skipping the unresponsive node and resending to its successor. */
export function onAckWait(s: RingState, ctx: RingContext, key: string): void {
  const unanswered = s.unacked.find((one) => markOf(one.token) === key);
  const { ackWaitUs } = ctx.params;
  if (unanswered === undefined || ackWaitUs === null) return; // The timer was fired manually.
  const { to: silent, way, token } = unanswered;
  const to = neighbour(ctx.all, silent, way);
  const others = s.unacked.filter((one) => one !== unanswered);
  if (ctx.when('PA5', to === ctx.self, { successor: to })) {
    s.unacked = others;
    settleAlone(s, ctx);
    return;
  }
  ctx.rule('PA3', { silent });
  s.unacked = [...others, { to, way, token }];
  ctx.send(to, token);
  ctx.setTimer('ackWait', ackWaitUs, key);
}
