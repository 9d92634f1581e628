/**
 * Tests whether two message pills would overlap on screen, based on their flights as planned at
 * send time.
 */
import type { NodeId, Micros } from '../engine/protocol';
import type { Looks } from './messageLooks';
import type { Route } from './routes';
import { middleAt } from './routes';
import type { Detail, Point } from './types';

/** Pill corners may overlap by this many px, so that outlines can touch but text cannot. */
const TOUCH_X = 7;
const TOUCH_Y = 4;
/** The due time of a message that is held until the user releases it. */
export const STANDS_US = Number.MAX_SAFE_INTEGER;

export type Written = Exclude<Detail, 'dots'>;

/** A message in a burst, described only by what was known when it was sent. */
export interface Member {
  readonly sent: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentUs: Micros;
  readonly dueUs: Micros;
  /** The event that sent the message. Messages from the same event are laid out together. */
  readonly sentBy: number;
  readonly look: Looks;
}

/**
 * A message's route. Starting at `sinceUs`, the message moves from `before` to `route` over
 * `overUs`.
 */
export interface Run {
  /** Whether the pill shows a full label or an initial. */
  readonly detail: Written;
  readonly route: Route;
  readonly before: Route;
  readonly sinceUs: Micros;
  readonly overUs: Micros;
}

export interface Flown extends Run {
  readonly member: Member;
}

/** Returns the pill's center at a given time on its planned flight. */
function middle({ member, route }: Flown, us: Micros): Point {
  const share = (us - member.sentUs) / Math.max(1, member.dueUs - member.sentUs);
  return middleAt(route, route.first + share * (route.last - route.first));
}

/**
 * Returns the interval of s in [0, 1] where |from + (to - from) s| < limit, or null if there is
 * none.
 */
function near(from: number, to: number, room: number): readonly [number, number] | null {
  const way = to - from;
  if (Math.abs(way) < 1e-9) return Math.abs(from) < room ? [0, 1] : null;
  const one = (-room - from) / way;
  const two = (room - from) / way;
  const low = Math.max(0, Math.min(one, two));
  const high = Math.min(1, Math.max(one, two));
  return low < high ? [low, high] : null;
}

/** True if two pills overlap at any time when both are scheduled to be in flight. */
export function meet(a: Flown, b: Flown): boolean {
  // A moving message stops behind held messages on its own path, so it cannot collide with them.
  const stands = a.member.dueUs === STANDS_US || b.member.dueUs === STANDS_US;
  if (stands && a.member.from === b.member.from && a.member.to === b.member.to) return false;
  const from = Math.max(a.member.sentUs, b.member.sentUs);
  const to = Math.min(a.member.dueUs, b.member.dueUs);
  if (from > to) return false;
  const [a0, a1, b0, b1] = [middle(a, from), middle(a, to), middle(b, from), middle(b, to)];
  const w = (a.route.w + b.route.w) / 2 - TOUCH_X;
  const h = (a.route.h + b.route.h) / 2 - TOUCH_Y;
  const x = near(a0.x - b0.x, a1.x - b1.x, w);
  if (x === null) return false;
  const y = near(a0.y - b0.y, a1.y - b1.y, h);
  return y !== null && Math.max(x[0], y[0]) < Math.min(x[1], y[1]);
}
