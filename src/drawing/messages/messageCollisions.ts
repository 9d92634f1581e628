/**
 * Tests whether two labeled messages would overlap on screen, based on the arrival times expected
 * when they were sent.
 */
import type { NodeId, Micros } from '../../engine/protocol';
import type { MessageAppearance } from './messageAppearance';
import type { MessageRoute } from './messageRoutes';
import { getMessageCenter } from './messageRoutes';
import type { Point } from '../types';

/**
 * Two message labels may overlap horizontally by this many px, so their outlines can touch but
 * their text cannot.
 */
const ALLOWED_OVERLAP_X = 7;
const ALLOWED_OVERLAP_Y = 4;
/**
 * A placeholder arrival time, meaning "never", for a message that is held until the user releases
 * it.
 */
export const HELD_MESSAGE_DUE_US = Number.MAX_SAFE_INTEGER;

/** A message to lay out, described only by what was known when it was sent. */
export interface MessageToLayOut {
  readonly sent: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentUs: Micros;
  readonly dueUs: Micros;
  /** The event that sent the message. Messages from the same event are laid out together. */
  readonly sentBy: number;
  /** The message whose delivery caused this one, which is gone by then. */
  readonly cause?: number;
  readonly look: MessageAppearance;
}

/**
 * The route assigned to a message. When the route changes, the message eases from `before` to
 * `route`, starting at `sinceUs` and taking `overUs`.
 */
export interface MessageRouteAssignment {
  readonly route: MessageRoute;
  readonly before: MessageRoute;
  readonly sinceUs: Micros;
  readonly overUs: Micros;
}

export interface RoutedMessage extends MessageRouteAssignment {
  readonly member: MessageToLayOut;
}

/** Returns the expected screen position of a message's center at a given time. */
function getCenterAt({ member, route }: RoutedMessage, us: Micros): Point {
  const share = (us - member.sentUs) / Math.max(1, member.dueUs - member.sentUs);
  return getMessageCenter(route, route.first + share * (route.last - route.first));
}

/**
 * Returns the interval of s in [0, 1] where |from + (to - from) s| < limit, or null if there is
 * none.
 */
function findOverlapInterval(
  from: number,
  to: number,
  limit: number,
): readonly [number, number] | null {
  const delta = to - from;
  if (Math.abs(delta) < 1e-9) return Math.abs(from) < limit ? [0, 1] : null;
  const one = (-limit - from) / delta;
  const two = (limit - from) / delta;
  const low = Math.max(0, Math.min(one, two));
  const high = Math.min(1, Math.max(one, two));
  return low < high ? [low, high] : null;
}

/** True if two message labels would overlap on screen at any time while both are in flight. */
export function doMessagePillsOverlap(a: RoutedMessage, b: RoutedMessage): boolean {
  if (doRoutesOverlap(a, b, Infinity)) return true;
  // A message that moves aside is still on its old route for a while.
  return (
    b.before !== b.route && doRoutesOverlap(a, { ...b, route: b.before }, b.sinceUs + b.overUs)
  );
}

function doRoutesOverlap(a: RoutedMessage, b: RoutedMessage, untilUs: Micros): boolean {
  // A moving message stops behind held messages on its own path, so it cannot collide with them.
  const isEitherHeld =
    a.member.dueUs === HELD_MESSAGE_DUE_US || b.member.dueUs === HELD_MESSAGE_DUE_US;
  if (isEitherHeld && a.member.from === b.member.from && a.member.to === b.member.to) return false;
  const from = Math.max(a.member.sentUs, b.member.sentUs);
  const to = Math.min(a.member.dueUs, b.member.dueUs, untilUs);
  if (from > to) return false;
  const [a0, a1, b0, b1] = [
    getCenterAt(a, from),
    getCenterAt(a, to),
    getCenterAt(b, from),
    getCenterAt(b, to),
  ];
  const w = (a.route.w + b.route.w) / 2 - ALLOWED_OVERLAP_X;
  const h = (a.route.h + b.route.h) / 2 - ALLOWED_OVERLAP_Y;
  const x = findOverlapInterval(a0.x - b0.x, a1.x - b1.x, w);
  if (x === null) return false;
  const y = findOverlapInterval(a0.y - b0.y, a1.y - b1.y, h);
  return y !== null && Math.max(x[0], y[0]) < Math.min(x[1], y[1]);
}
