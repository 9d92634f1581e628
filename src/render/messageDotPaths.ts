/**
 * Builds SVG path data for unlabeled messages and their trails. The strings can be concatenated, so
 * all messages of one style share one path element.
 */
import type { MessageShape } from '../engine/protocol';
import { distance } from '../drawing/geometry';
import { getMessageAnchor } from '../drawing/messages/messageRoutes';
import type { MessageDrawingData, Point } from '../drawing/types';
import { roundToTenth } from './cachedSvgElements';
import { buildCirclePath } from './stageSvgPaths';

const n = roundToTenth;

/**
 * Caches message outlines by style, size and angle, because the same few angles recur in every
 * frame.
 */
const pathCache = new Map<string, Map<number, Map<number, string>>>();
/** Cache limit per style and size. */
const MAX_CACHED_ANGLES = 4000;

function getCachedPath<L extends string>(
  style: L,
  size: number,
  angle: number,
  make: (style: L, angle: number, size: number) => string,
): string {
  let sizes = pathCache.get(style);
  if (sizes === undefined) pathCache.set(style, (sizes = new Map()));
  let angles = sizes.get(size);
  if (angles === undefined) sizes.set(size, (angles = new Map()));
  let d = angles.get(angle);
  if (d === undefined) {
    if (angles.size > MAX_CACHED_ANGLES) angles.clear();
    angles.set(angle, (d = make(style, angle, size)));
  }
  return d;
}

/**
 * The vertices of each message shape, as [along, across] the direction of travel, in fractions of
 * the shape's size. Null ends a subpath.
 */
const DOT_VERTICES: {
  readonly [S in MessageShape]: readonly (readonly [number, number] | null)[];
} = {
  request: [
    [0.62, 0],
    [-0.48, 0.48],
    [-0.28, 0],
    [-0.48, -0.48],
  ],
  grant: [[-0.45, 0], [-0.12, 0.35], [0.45, -0.4], null],
  refusal: [[0.4, 0.4], [-0.4, -0.4], null, [0.4, -0.4], [-0.4, 0.4], null],
  announce: [
    [0.62, 0],
    [-0.42, 0.42],
    [-0.42, -0.42],
  ],
  answer: [
    [0.55, 0],
    [0.2, 0.32],
    [-0.36, 0.32],
    [-0.36, -0.32],
    [0.2, -0.32],
  ],
  routine: [
    [0.55, 0],
    [0.2, 0.32],
    [-0.36, 0.32],
    [-0.36, -0.32],
    [0.2, -0.32],
  ],
};

function buildRelativeDotPath(shape: MessageShape, angle: number, size: number): string {
  // Grants (check marks) and rejections (crosses) are not rotated, because they are recognizable
  // only when upright.
  const turn = shape === 'grant' || shape === 'refusal' ? 0 : angle;
  const c = Math.cos(turn) * size;
  const s = Math.sin(turn) * size;
  let d = '';
  let fromX = 0;
  let fromY = 0;
  let startsSubpath = true;
  for (const corner of DOT_VERTICES[shape]) {
    if (corner === null) {
      startsSubpath = true;
      continue;
    }
    const x = n(corner[0] * c - corner[1] * s);
    const y = n(corner[0] * s + corner[1] * c);
    d += `${startsSubpath ? 'm' : 'l'}${n(x - fromX)} ${n(y - fromY)}`;
    fromX = x;
    fromY = y;
    startsSubpath = false;
  }
  return startsSubpath ? d : `${d}z`;
}

/** Dot size in legends and lists, in px. */
const LEGEND_DOT_SIZE = 11;

/**
 * Builds the small shape that represents a message when its label does not fit. A grant is a check
 * mark and a rejection is a cross. Other shapes point in the direction of travel.
 */
export function buildMessageDotPath(
  shape: MessageShape,
  x: number,
  y: number,
  angle: number,
  size = LEGEND_DOT_SIZE,
): string {
  return `M${n(x)} ${n(y)}${getCachedPath(shape, size, angle, buildRelativeDotPath)}`;
}

/** In the cluster view a reply is round, like its pill. The circle tells a rejection from the cross of a loss. */
export function buildClusterDotPath(
  shape: MessageShape,
  angle: number,
  at: Point,
  size: number,
): string {
  if (shape === 'answer') return buildCirclePath(at, size * 0.4);
  if (shape !== 'refusal') return buildMessageDotPath(shape, at.x, at.y, angle, size);
  return buildCirclePath(at, size * 0.55) + buildMessageDotPath(shape, at.x, at.y, 0, size * 0.55);
}

/** Builds a heart that is `size` px wide. */
export function buildHeartPath({ x, y }: Point, size: number): string {
  return `M${n(x)} ${n(y)}${getCachedPath('heart', size, 0, buildRelativeHeartPath)}`;
}

function buildRelativeHeartPath(_style: string, _angle: number, size: number): string {
  const [side, lobe] = [n(size * 0.42), n(size * 0.28)];
  const arc = `a${lobe} ${lobe} 0 0 1 ${side}`;
  return `m0 ${n(size * 0.48)}l${-side} ${-side}${arc} ${n(-side * 0.9)}${arc} ${n(side * 0.9)}z`;
}

/** Builds the line behind a message, `px` long. Pass Infinity to reach back to the sender. */
export function buildMessageTrailPath(mark: MessageDrawingData, px: number): string {
  const { x, y } = getMessageAnchor(mark);
  const { leaves, angle } = mark;
  const start =
    px === Infinity ? leaves : { x: x - Math.cos(angle) * px, y: y - Math.sin(angle) * px };
  return buildCoursePath(mark, start, { x, y });
}

/** Builds the line between two points of a message's way. `direction` is -1 to draw it backward. */
export function buildCoursePath(
  { bend, leaves, meets }: MessageDrawingData,
  a: Point,
  b: Point,
  direction = 1,
): string {
  const [start, end] = [`M${n(a.x)} ${n(a.y)}`, `${n(b.x)} ${n(b.y)}`];
  if (!bend) return `${start}L${end}`;
  const lift = (2 * direction * bend * distance(a, b)) / (distance(leaves, meets) || 1);
  return `${start}Q${n((a.x + b.x) / 2 + (b.y - a.y) * lift)} ${n((a.y + b.y) / 2 - (b.x - a.x) * lift)} ${end}`;
}
