/**
 * Paints a histogram of each node's sent messages when there are too many to draw as lines. Bars
 * are pixel-aligned rectangles, with equal neighbors merged, because a path with thousands of bars
 * is slow to fill.
 */
import type { TimelinePicture } from '../../scene/timeline/types';
import { spanHalf } from './looks';

/** Gap between the tallest bar and the lane above it. */
const FREE_PX = 3;

/** Paints the histogram of every lane in a single color. */
export function paintBands(
  context: CanvasRenderingContext2D,
  { bands, plot }: TimelinePicture,
  colour: string,
): void {
  context.fillStyle = colour;
  for (const { y, x, binPx, heights } of bands) {
    // Bars start at the lane and extend past the leadership span, which is painted over them.
    const half = Math.ceil(spanHalf(plot.rowPx));
    const most = Math.max(2, plot.rowPx - 2 * half - FREE_PX);
    const base = Math.round(y);
    const first = Math.max(0, Math.floor((plot.left - 8 - x) / binPx));
    const last = Math.min(heights.length, Math.ceil((plot.right + 12 - x) / binPx));
    let tall = 0;
    let from = 0;
    for (let bin = first; bin <= last; bin++) {
      const height = bin === last ? 0 : (heights[bin] as number);
      const next = height === 0 ? 0 : half + Math.max(1, Math.round(height * most));
      if (next === tall && bin < last) continue;
      const at = Math.round(x + bin * binPx);
      if (tall > 0) context.fillRect(from, base - tall, at - from, tall);
      tall = next;
      from = at;
    }
  }
}
