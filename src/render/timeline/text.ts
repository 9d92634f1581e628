/** Paints timeline labels, their callout lines, and the A and B loop markers. */
import { textWidth } from '../../scene/fontMetrics';
import { LANES_FONT_PX } from '../../scene/timeline/messageWords';
import type { TimelinePicture, Words } from '../../scene/timeline/types';
import type { TimelineColours } from './looks';

type Pen = CanvasRenderingContext2D;

/** Paints the background color behind labels, so that they stay readable over histogram bars. */
export function clearWords(context: Pen, words: readonly Words[], colours: TimelineColours): void {
  context.fillStyle = colours.ground;
  for (const { text, x, y } of words) {
    const width = textWidth(text, LANES_FONT_PX);
    context.fillRect(x - 3, y - 8, width + 6, 15);
  }
}

/** Paints a label in the context's current font, with a halo in the background color. */
export function paintWord(context: Pen, words: Words, colours: TimelineColours): void {
  const { text, x, y, align, strong, muted } = words;
  paintTie(context, words, colours);
  context.textAlign = align;
  context.lineWidth = 4;
  context.strokeStyle = colours.ground;
  context.fillStyle = muted ? colours.muted : colours.ink;
  context.strokeText(text, x, y);
  context.fillText(text, x, y);
  if (!strong) return;
  // Simulates bold with a thin stroke, which avoids measuring a second font weight.
  context.lineWidth = 0.7;
  context.strokeStyle = colours.ink;
  context.strokeText(text, x, y);
}

/** Draws a line from the nearest edge of a label to the point it describes. */
function paintTie(context: Pen, { text, x, y, align, tie }: Words, colours: TimelineColours): void {
  if (tie === undefined) return;
  const half = align === 'left' ? 2 : textWidth(text, LANES_FONT_PX) / 2 + 1;
  context.strokeStyle = colours.edge;
  context.lineWidth = 1;
  context.beginPath();
  context.moveTo(x + Math.sign(tie.x - x) * half, y);
  context.lineTo(tie.x, tie.y);
  context.stroke();
}

const LETTER_PX = 18;

/**
 * Draws each end of the playback loop as a line with its letter at the bottom, as on the leader
 * bar.
 */
export function paintLoop(
  context: Pen,
  { loop, plot }: TimelinePicture,
  colours: TimelineColours,
): void {
  for (const { name, x, inward } of loop) {
    context.strokeStyle = colours.focus;
    context.lineWidth = 2;
    context.beginPath();
    context.moveTo(x, plot.top - 8);
    context.lineTo(x, plot.bottom + 2);
    context.stroke();
    context.fillStyle = colours.focus;
    context.fillRect(inward === 1 ? x : x - LETTER_PX, plot.bottom - 16, LETTER_PX, LETTER_PX);
    context.fillStyle = colours.ground;
    context.textAlign = 'center';
    context.fillText(name, x + (inward * LETTER_PX) / 2, plot.bottom - 6.5);
  }
}
