/**
 * Finds where a line between two nodes crosses the gap drawn for a network partition. Blocked
 * messages are drawn stopping there.
 */
import { findSegmentIntersection, trimSegment } from '../geometry';
import type { Point, PartitionGapMark } from '../types';

/**
 * A cut link is drawn with its break at the midpoint, unless the gap of a network partition crosses
 * the link.
 */
export const DEFAULT_LINK_CUT_FRACTION = 0.5;

/**
 * Returns where a line first crosses the partition gap, as a fraction from `from`. Defaults to the
 * midpoint.
 */
export function findFirstPartitionGapCrossing(
  gap: PartitionGapMark | null,
  from: Point,
  to: Point,
): number {
  if (gap === null) return DEFAULT_LINK_CUT_FRACTION;
  let first: number | null = null;
  for (const [a, b] of gap.lines) {
    const share = findSegmentIntersection(from, to, a, b);
    if (share !== null && (first === null || share < first)) first = share;
  }
  return first ?? DEFAULT_LINK_CUT_FRACTION;
}

/** Slightly more than half the width of the gap in a single cut link, in px. */
const CUT_LINK_MARGIN = 13;
/** Distance that the jagged edges extend beyond the partition gap's nominal width, in px. */
const JAG_DEPTH = 7;

/**
 * Returns the fraction of a path at which a blocked message stops, just before the gap. The path ends
 * `inset` px short of each node's center, and in a small cluster the gap lies within that distance.
 */
export function getStopBeforePartitionGap(
  gap: PartitionGapMark | null,
  from: Point,
  to: Point,
  inset: number,
): number {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  let stop = DEFAULT_LINK_CUT_FRACTION - CUT_LINK_MARGIN / length;
  let first = Infinity;
  const [sender, receiver] = trimSegment(from, to, -inset);
  for (const [a, b] of gap?.lines ?? []) {
    const crossing = findSegmentIntersection(sender, receiver, a, b);
    if (crossing === null || crossing >= first) continue;
    first = crossing;
    const share = Math.min(1, (crossing * (length + 2 * inset) - inset) / length);
    const along = Math.hypot(b.x - a.x, b.y - a.y) || 1;
    const sine = Math.abs(dx * (b.y - a.y) - dy * (b.x - a.x)) / (length * along);
    stop = share - ((gap?.width ?? 0) / 2 + JAG_DEPTH) / Math.max(0.3, sine) / length;
  }
  return Math.max(0.04, stop);
}

/**
 * Returns where a line last crosses the partition gap, which is where the far half of a cut link
 * ends.
 */
export function findLastPartitionGapCrossing(
  gap: PartitionGapMark | null,
  from: Point,
  to: Point,
): number {
  return 1 - findFirstPartitionGapCrossing(gap, to, from);
}

/**
 * Returns a ragged line from `a` to `b` for the partition gap. The pattern is fixed, so the gap
 * does not flicker between frames.
 */
export function buildJaggedLine(
  a: Point,
  b: Point,
  depth: number,
  stepPx: number,
): readonly Point[] {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const steps = Math.max(2, Math.round(length / stepPx));
  const nx = -(b.y - a.y) / length;
  const ny = (b.x - a.x) / length;
  const points: Point[] = [];
  for (let i = 0; i <= steps; i++) {
    const share = i / steps;
    // A slow wave plus a small zigzag.
    const px = share * length;
    const swing =
      depth * (0.5 * Math.sin(px / 23) + 0.3 * Math.sin(px / 9) + 0.2 * Math.sin(i * i));
    points.push({
      x: a.x + (b.x - a.x) * share + nx * swing,
      y: a.y + (b.y - a.y) * share + ny * swing,
    });
  }
  return points;
}
