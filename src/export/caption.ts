/** The caption under an exported image, and line wrapping for SVG text. */
import { deadEnd, isOver } from '../narration/deadEnd';
import { captionNow, captionWords } from '../narration/spoken';
import { standing } from '../narration/standing';
import { isStoryEvent } from '../narration/story';
import { textWidth } from '../scene/fontMetrics';
import type { RunView } from '../session/types';
import type { Speech } from './speech';

export interface Caption {
  /** The formatted time that the caption refers to. Empty if it describes an ongoing state. */
  readonly when: string;
  readonly text: string;
}

/** The number of characters that can be read at a glance. */
const FITS = 176;

/**
 * Returns the caption that the app shows at the playhead. `pace` is the playback speed, or null
 * when paused.
 */
export function captionOf(
  run: RunView,
  { say, instant }: Speech,
  pace: number | 'auto' | null,
): Caption {
  const end = deadEnd(run);
  const when = instant(run.playhead.us);
  // "The scenario is over" would not describe the image, so describe the cluster's state instead.
  if (end !== null) return { when, text: say(isOver(end) ? standing(run) : end.phrase) };
  const spoken = captionNow(run, pace !== null, pace ?? 'auto');
  // Nothing has happened yet, and a prompt to press Play makes no sense in an image.
  if (spoken === null) return { when: '', text: '' };
  const { us } = spoken;
  // An image shows no clock, so the caption of an earlier routine event would suggest the wrong
  // time.
  const isStale =
    pace === null && us !== run.playhead.us && !isStoryEvent(run, run.playhead.event - 1);
  if (isStale) return { when, text: say(standing(run)) };
  return { when: us === null ? '' : instant(us), text: captionWords(run, spoken, say, FITS) };
}

/** Wraps text into lines of at most `widthPx`. `firstPx` is the indent of the first line. */
function cut(text: string, sizePx: number, widthPx: number, firstPx: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ').filter((one) => one !== '')) {
    const longer = line === '' ? word : `${line} ${word}`;
    const room = lines.length === 0 ? widthPx - firstPx : widthPx;
    if (line !== '' && textWidth(longer, sizePx) > room) {
      lines.push(line);
      line = word;
    } else line = longer;
  }
  return line === '' ? lines : [...lines, line];
}

/** The width reduction per step when balancing lines. */
const STEP_PX = 16;

/**
 * Wraps text into as few lines as possible, of similar length, to avoid a lone word on the last
 * line.
 */
export function linesOf(text: string, sizePx: number, widthPx: number, firstPx = 0): string[] {
  let lines = cut(text, sizePx, widthPx, firstPx);
  for (let px = widthPx - STEP_PX; lines.length > 1 && px > widthPx / 2; px -= STEP_PX) {
    const narrower = cut(text, sizePx, px, firstPx);
    if (narrower.length > lines.length) break;
    lines = narrower;
  }
  return lines;
}
