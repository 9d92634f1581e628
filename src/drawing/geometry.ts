/** 2D geometry helpers for points, boxes and line segments. */
import type { Box, Point } from './types';

export const TAU = 2 * Math.PI;

export function distance(a: Point, b: Point): number {
  return Math.hypot(b.x - a.x, b.y - a.y);
}

/** Shortens a segment by `trim` px at each end, but never past its midpoint. */
export function trimSegment(a: Point, b: Point, trim: number): readonly [Point, Point] {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const length = Math.hypot(dx, dy) || 1;
  const cut = Math.min(trim, length / 2);
  const ux = (dx / length) * cut;
  const uy = (dy / length) * cut;
  return [
    { x: a.x + ux, y: a.y + uy },
    { x: b.x - ux, y: b.y - uy },
  ];
}

/**
 * Returns a point on a circle that is stretched horizontally by `aspectRatio`. Equal steps of `angle`
 * give nearly equal distances along the outline.
 */
export function getPointOnEllipse(
  center: Point,
  radius: number,
  angle: number,
  aspectRatio = 1,
): Point {
  const flattening = (aspectRatio - 1) / (aspectRatio + 1) / 2;
  let turn = angle;
  for (let round = 0; round < 6; round++) turn = angle + flattening * Math.sin(2 * turn);
  return {
    x: center.x + radius * aspectRatio * Math.cos(turn),
    y: center.y + radius * Math.sin(turn),
  };
}

/** Normalizes an angle to [0, 2 pi). */
export function normalizeAngle(angle: number): number {
  const rest = angle % TAU;
  return rest < 0 ? rest + TAU : rest;
}

/**
 * Returns where segment a-b crosses segment c-d, as a fraction of a-b, or null if they do not
 * cross.
 */
export function findSegmentIntersection(a: Point, b: Point, c: Point, d: Point): number | null {
  const rx = b.x - a.x;
  const ry = b.y - a.y;
  const sx = d.x - c.x;
  const sy = d.y - c.y;
  const cross = rx * sy - ry * sx;
  if (cross === 0) return null;
  const qx = c.x - a.x;
  const qy = c.y - a.y;
  const t = (qx * sy - qy * sx) / cross;
  const u = (qx * ry - qy * rx) / cross;
  return t >= 0 && t <= 1 && u >= 0 && u <= 1 ? t : null;
}

/** Boxes that only share an edge do not count as overlapping. */
export function doBoxesOverlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
}

export function getOverlapArea(a: Box, b: Box): number {
  const w = Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x);
  const h = Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y);
  return w > 0 && h > 0 ? w * h : 0;
}

/** Returns the distance to the nearest point of the box, or 0 for a point inside it. */
export function distanceToBox(p: Point, box: Box): number {
  const dx = Math.max(box.x - p.x, 0, p.x - box.x - box.w);
  const dy = Math.max(box.y - p.y, 0, p.y - box.y - box.h);
  return Math.hypot(dx, dy);
}

/** True if the segment from `a` to `b` crosses or touches the box. */
export function doesSegmentIntersectBox(a: Point, b: Point, box: Box): boolean {
  if (Math.max(a.x, b.x) < box.x || Math.min(a.x, b.x) > box.x + box.w) return false;
  if (Math.max(a.y, b.y) < box.y || Math.min(a.y, b.y) > box.y + box.h) return false;
  let low = 0;
  let high = 1;
  for (const [start, delta, lo, size] of [
    [a.x, b.x - a.x, box.x, box.w],
    [a.y, b.y - a.y, box.y, box.h],
  ] as const) {
    if (delta === 0) continue;
    const t0 = (lo - start) / delta;
    const t1 = (lo + size - start) / delta;
    low = Math.max(low, Math.min(t0, t1));
    high = Math.min(high, Math.max(t0, t1));
  }
  return low <= high;
}

/** True if `inner` lies entirely within the rectangle from (0, 0) to (`width`, `height`). */
export function isBoxWithinBounds(inner: Box, width: number, height: number): boolean {
  return inner.x >= 0 && inner.y >= 0 && inner.x + inner.w <= width && inner.y + inner.h <= height;
}

export const getPointBetween = (a: Point, b: Point, share = 0.5): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});
