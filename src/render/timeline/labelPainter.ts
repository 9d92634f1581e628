/** Paints the timeline's labels and their callout lines. */
import { estimateTextWidth } from '../../drawing/fontMetrics';
import { TIMELINE_FONT_PX } from '../../drawing/timeline/messageLabels';
import type { TimelineLabel } from '../../drawing/timeline/types';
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
