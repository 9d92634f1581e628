/** The sentence under a picture, and how words are set in lines. */
import { deadEnd, isOver } from '../narration/deadEnd';
import { captionNow, captionWords } from '../narration/spoken';
import { standing } from '../narration/standing';
import { isStoryEvent } from '../narration/story';
import { textWidth } from '../scene/fontMetrics';
import type { RunView } from '../session/types';
import type { Speech } from './speech';

export interface Caption {
  /** The instant it speaks of; empty where it says how things stand. */
  readonly when: string;
  readonly text: string;
}

/** Characters that are read at a glance. */
const FITS = 176;

/** What the page says of a run at its playhead. `pace`: while it plays; null: it stands still. */
export function captionOf(
  run: RunView,
  { say, instant }: Speech,
  pace: number | 'auto' | null,
): Caption {
  const end = deadEnd(run);
  const when = instant(run.playhead.us);
  // That a scenario is over says nothing of its picture.
  if (end !== null) return { when, text: say(isOver(end) ? standing(run) : end.phrase) };
  const spoken = captionNow(run, pace !== null, pace ?? 'auto');
  // Nothing has happened yet, and a picture has no button to press.
  if (spoken === null) return { when: '', text: '' };
  const { us } = spoken;
  // A picture has no clock beside it: routine of some time ago would give it a wrong instant.
  const isStale =
    pace === null && us !== run.playhead.us && !isStoryEvent(run, run.playhead.event - 1);
  if (isStale) return { when, text: say(standing(run)) };
  return { when: us === null ? '' : instant(us), text: captionWords(run, spoken, say, FITS) };
}

/** Cuts a text into lines that are no wider than `widthPx`. `firstPx`: taken at the beginning of the first. */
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

/** So much narrower at a time lines are tried. */
const STEP_PX = 16;

/** The fewest lines that a text needs, all about as long: no word is left alone. */
export function linesOf(text: string, sizePx: number, widthPx: number, firstPx = 0): string[] {
  let lines = cut(text, sizePx, widthPx, firstPx);
  for (let px = widthPx - STEP_PX; lines.length > 1 && px > widthPx / 2; px -= STEP_PX) {
    const narrower = cut(text, sizePx, px, firstPx);
    if (narrower.length > lines.length) break;
    lines = narrower;
  }
  return lines;
}
