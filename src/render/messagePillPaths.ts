/**
 * Builds SVG path data for pills, the labeled shapes that represent messages. A pill's shape shows
 * the kind of message. An arrow tip on its edge shows the direction of travel, so the text can stay
 * upright.
 */
import type { MessageShape } from '../engine/protocol';
import type { MessageDrawingData, Point } from '../scene/types';
import { roundToTenth } from './cachedSvgElements';

const n = roundToTenth;

/** Length and half-width of the arrow tip, in px. Requests have the largest tip. */
const ARROW_TIP_SIZES: {
  readonly [S in MessageShape]: { readonly long: number; readonly half: number };
} = {
  request: { long: 10, half: 9 },
  grant: { long: 8, half: 6 },
  refusal: { long: 8, half: 6 },
  answer: { long: 8, half: 5 },
  announce: { long: 9, half: 7 },
  routine: { long: 8, half: 5 },
};
/** Depth of notches and slanted ends, as a fraction of the pill's height. */
const NOTCH_RATIO = 0.3;
const SLANT_RATIO = 0.34;
const CHAMFER = 5;
const ROUND_STEPS = 6;

/** Returns the vertices of a pill's body, clockwise around the origin. */
function getBodyVertices(shape: MessageShape, w: number, h: number): readonly Point[] {
  const x = w / 2;
  const y = h / 2;
  switch (shape) {
    case 'grant': {
      const points: Point[] = [];
      for (const [middle, turn] of [
        [x - y, -0.5],
        [y - x, 0.5],
      ] as const) {
        for (let step = 0; step <= ROUND_STEPS; step++) {
          const angle = (turn + step / ROUND_STEPS) * Math.PI;
          points.push({ x: middle + y * Math.cos(angle), y: y * Math.sin(angle) });
        }
      }
      return points;
    }
    case 'refusal': {
      const bite = h * NOTCH_RATIO;
      return [
        { x: -x, y: -y },
        { x, y: -y },
        { x: x - bite, y: 0 },
        { x, y },
        { x: -x, y },
        { x: bite - x, y: 0 },
      ];
    }
    case 'announce': {
      const neck = x - h * SLANT_RATIO;
      return [
        { x: -neck, y: -y },
        { x: neck, y: -y },
        { x, y: 0 },
        { x: neck, y },
        { x: -neck, y },
        { x: -x, y: 0 },
      ];
    }
    case 'answer':
      return [
        { x: CHAMFER - x, y: -y },
        { x: x - CHAMFER, y: -y },
        { x, y: CHAMFER - y },
        { x, y: y - CHAMFER },
        { x: x - CHAMFER, y },
        { x: CHAMFER - x, y },
        { x: -x, y: y - CHAMFER },
        { x: -x, y: CHAMFER - y },
      ];
    default:
      return [
        { x: -x, y: -y },
        { x, y: -y },
        { x, y },
        { x: -x, y },
      ];
  }
}

/**
 * Finds where a line through `from` in direction `u` exits a polygon. Returns the index of the side
 * and the fraction along it, or null if the line misses.
 */
function findExitPoint(
  body: readonly Point[],
  from: Point,
  u: Point,
): { readonly side: number; readonly share: number } | null {
  let best: { side: number; share: number } | null = null;
  let far = -Infinity;
  body.forEach((a, side) => {
    const b = body[(side + 1) % body.length] as Point;
    const sx = b.x - a.x;
    const sy = b.y - a.y;
    const cross = u.x * sy - u.y * sx;
    if (Math.abs(cross) < 1e-9) return;
    const t = ((a.x - from.x) * sy - (a.y - from.y) * sx) / cross;
    const share = ((a.x - from.x) * u.y - (a.y - from.y) * u.x) / cross;
    if (share < 0 || share > 1 || t <= far) return;
    far = t;
    best = { side, share };
  });
  return best;
}

/**
 * Moves `px` pixels along a polygon's outline. Returns the point reached and the side that it lies
 * on.
 */
function walkOutline(
  body: readonly Point[],
  side: number,
  share: number,
  px: number,
  step: 1 | -1,
): { readonly end: Point; readonly side: number } {
  let at = side;
  let from = share;
  let remaining = px;
  for (let turns = 0; turns < body.length; turns++) {
    const a = body[at] as Point;
    const b = body[(at + 1) % body.length] as Point;
    const long = Math.hypot(b.x - a.x, b.y - a.y) || 1e-9;
    const available = (step > 0 ? 1 - from : from) * long;
    if (remaining <= available) {
      const to = from + (step * remaining) / long;
      return { end: { x: a.x + (b.x - a.x) * to, y: a.y + (b.y - a.y) * to }, side: at };
    }
    remaining -= available;
    at = (at + step + body.length) % body.length;
    from = step > 0 ? 0 : 1;
  }
  return { end: body[0] as Point, side: 0 };
}

/**
 * Builds the pill's outline including its arrow tip. `line` is a point on the line of travel,
 * relative to the pill's center.
 */
function buildOutline(
  shape: MessageShape,
  w: number,
  h: number,
  angle: number,
  line: Point,
  dx = 0,
): string {
  const body = getBodyVertices(shape, w, h);
  const u = { x: Math.cos(angle), y: Math.sin(angle) };
  const exit = findExitPoint(body, line, u) ?? findExitPoint(body, { x: 0, y: 0 }, u);
  if (exit === null) return '';
  const { long, half } = ARROW_TIP_SIZES[shape];
  const a = body[exit.side] as Point;
  const b = body[(exit.side + 1) % body.length] as Point;
  const out = { x: a.x + (b.x - a.x) * exit.share, y: a.y + (b.y - a.y) * exit.share };
  // An arrow tip that starts inside a notch of the outline is lengthened, so that it sticks out as
  // far as a tip on a straight edge.
  const deep = shape === 'refusal' ? Math.max(0, w / 2 - Math.abs(out.x)) * Math.abs(u.x) : 0;
  const base = Math.min(half, h * 0.42);
  const after = walkOutline(body, exit.side, exit.share, base, 1);
  const before = walkOutline(body, exit.side, exit.share, base, -1);
  const tip = { x: out.x + u.x * (long + deep), y: out.y + u.y * (long + deep) };
  const points = [tip, after.end];
  for (let side = after.side; ; side = (side + 1) % body.length) {
    if (side === before.side && points.length > 2) break;
    points.push(body[(side + 1) % body.length] as Point);
    if (points.length > body.length + 4) break;
  }
  points.push(before.end);
  return `M${points.map((p) => `${n(p.x + dx)} ${n(p.y)}`).join('L')}Z`;
}

/**
 * Caches the outlines of message labels. An outline does not change in flight, so most frames hit
 * the cache.
 */
const pathCache = new Map<string, string>();

/**
 * Builds a pill's outline relative to its center, with the arrow tip on the message's line of
 * travel.
 */
export function buildMessagePillPath(mark: MessageDrawingData): string {
  const x = mark.lineX - mark.x;
  const y = mark.lineY - mark.y;
  const key = `${mark.shape} ${mark.w} ${mark.h} ${mark.angle} ${n(x)} ${n(y)}`;
  let d = pathCache.get(key);
  if (d === undefined) {
    if (pathCache.size > 2000) pathCache.clear();
    d = buildOutline(mark.shape, mark.w, mark.h, mark.angle, { x, y });
    pathCache.set(key, d);
  }
  return d;
}

/** Builds a right-pointing pill for the legend. The width includes the arrow tip. */
export function buildLegendPillPath(shape: MessageShape, w: number, h: number): string {
  const { long } = ARROW_TIP_SIZES[shape];
  return buildOutline(shape, w - long, h, 0, { x: 0, y: 0 }, -long / 2);
}

/**
 * Builds the icon before a pill's text: a check mark for a grant, a cross for a rejection, and an
 * empty path otherwise.
 */
export function buildPillIconPath(shape: MessageShape, w: number): string {
  const small = w < NARROW_PILL_WIDTH;
  const x = n(-w / 2 + (small ? 11 : shape === 'refusal' ? 17 : 15));
  const r = small ? 0.75 : 1;
  switch (shape) {
    case 'grant':
      return `M${n(x - 5 * r)} 0.5L${n(x - 1.5 * r)} ${4 * r}L${n(x + 5 * r)} ${-4.5 * r}`;
    case 'refusal':
      return `M${n(x - 3.5 * r)} ${-3.5 * r}L${n(x + 3.5 * r)} ${3.5 * r}M${n(x + 3.5 * r)} ${-3.5 * r}L${n(x - 3.5 * r)} ${3.5 * r}`;
    default:
      return '';
  }
}

/** A message label narrower than this (px) shows only an initial and a smaller icon. */
const NARROW_PILL_WIDTH = 52;

/** Returns how far right of center a pill's text is shifted to clear its icon, in px. */
export function getPillTextOffset(shape: MessageShape, w: number): number {
  if (shape === 'grant') return w < NARROW_PILL_WIDTH ? 6 : 7;
  return shape === 'refusal' ? 6 : 0;
}
