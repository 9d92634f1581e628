/**
 * Paints a histogram of the messages that each node sent, used when there are too many to draw as
 * lines. Adjacent bars of equal height are merged into pixel-aligned rectangles, because filling
 * thousands of bars is slow.
 */
import type { TimelineScene } from '../../drawing/timeline/types';
import { getTimelineSpanHalfHeight } from './timelineStyles';

/** Gap between the tallest histogram bar and the row of the node above. */
const LANE_GAP_PX = 3;

/** Paints every node's message histogram in a single color. */
export function paintTrafficHistograms(
  context: CanvasRenderingContext2D,
  { bands, plot }: TimelineScene,
  color: string,
): void {
  context.fillStyle = color;
  for (const { y, x, binPx, heights } of bands) {
    // Histogram bars must be tall enough to show above the node's leadership bar, which is painted
    // over them.
    const half = Math.ceil(getTimelineSpanHalfHeight(plot.rowPx));
    const maxHeight = Math.max(2, plot.rowPx - 2 * half - LANE_GAP_PX);
    const base = Math.round(y);
    const first = Math.max(0, Math.floor((plot.left - 8 - x) / binPx));
    const last = Math.min(heights.length, Math.ceil((plot.right + 12 - x) / binPx));
    let barHeight = 0;
    let from = 0;
    for (let bin = first; bin <= last; bin++) {
      const height = bin === last ? 0 : (heights[bin] as number);
      const next = height === 0 ? 0 : half + Math.max(1, Math.round(height * maxHeight));
      if (next === barHeight && bin < last) continue;
      const at = Math.round(x + bin * binPx);
      if (barHeight > 0) context.fillRect(from, base - barHeight, at - from, barHeight);
      barHeight = next;
      from = at;
    }
  }
}
