/**
 * Paints the timeline's labels, their callout lines, and the markers at both ends of the playback
 * loop.
 */
import { estimateTextWidth } from '../../drawing/fontMetrics';
import { TIMELINE_FONT_PX } from '../../drawing/timeline/messageLabels';
import type { TimelineScene, TimelineLabel } from '../../drawing/timeline/types';
import type { TimelineColors } from './timelineStyles';

type Context2D = CanvasRenderingContext2D;

/** Paints the background color behind labels, so that they stay readable over histogram bars. */
export function paintTimelineLabelBackgrounds(
  context: Context2D,
  words: readonly TimelineLabel[],
  colors: TimelineColors,
): void {
  context.fillStyle = colors.ground;
  for (const { text, x, y } of words) {
    const width = estimateTextWidth(text, TIMELINE_FONT_PX);
    context.fillRect(x - 3, y - 8, width + 6, 15);
  }
}

/** Paints a label in the context's current font, with a halo in the background color. */
export function paintTimelineLabel(
  context: Context2D,
  words: TimelineLabel,
  colors: TimelineColors,
): void {
  const { text, x, y, align, strong, muted } = words;
  paintCalloutLine(context, words, colors);
  context.textAlign = align;
  context.lineWidth = 4;
  context.strokeStyle = colors.ground;
  context.fillStyle = muted ? colors.muted : colors.ink;
  context.strokeText(text, x, y);
  context.fillText(text, x, y);
  if (!strong) return;
  // Simulates bold with a thin stroke, which avoids measuring a second font weight.
  context.lineWidth = 0.7;
  context.strokeStyle = colors.ink;
  context.strokeText(text, x, y);
}

/** Draws a line from the nearest edge of a label to the point it describes. */
function paintCalloutLine(
  context: Context2D,
  { text, x, y, align, tie }: TimelineLabel,
  colors: TimelineColors,
): void {
  if (tie === undefined) return;
  const half = align === 'left' ? 2 : estimateTextWidth(text, TIMELINE_FONT_PX) / 2 + 1;
  context.strokeStyle = colors.edge;
  context.lineWidth = 1;
  context.beginPath();
  context.moveTo(x + Math.sign(tie.x - x) * half, y);
  context.lineTo(tie.x, tie.y);
  context.stroke();
}

const LOOP_HANDLE_PX = 18;

/**
 * Draws the start (A) and end (B) of the playback loop, each as a line with its letter at the
 * bottom.
 */
export function paintPlaybackLoopMarkers(
  context: Context2D,
  { loop, plot }: TimelineScene,
  colors: TimelineColors,
): void {
  for (const { name, x, inward } of loop) {
    context.strokeStyle = colors.focus;
    context.lineWidth = 2;
    context.beginPath();
    context.moveTo(x, plot.top - 8);
    context.lineTo(x, plot.bottom + 2);
    context.stroke();
    context.fillStyle = colors.focus;
    context.fillRect(
      inward === 1 ? x : x - LOOP_HANDLE_PX,
      plot.bottom - 16,
      LOOP_HANDLE_PX,
      LOOP_HANDLE_PX,
    );
    context.fillStyle = colors.ground;
    context.textAlign = 'center';
    context.fillText(name, x + (inward * LOOP_HANDLE_PX) / 2, plot.bottom - 6.5);
  }
}
