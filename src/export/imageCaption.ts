/** Builds the caption under an exported image, and wraps SVG text into lines. */
import { getCurrentComment } from '../comments/placeComments';
import {
  findWhyRunIsStuck,
  isScenarioEndTimeReached,
} from '../narration/cluster-status/stuckClusterDetection';
import { getCurrentCaption, formatCaptionText } from '../narration/captions/currentCaption';
import { explainLeadershipStatus } from '../narration/cluster-status/explainLeadershipStatus';
import { isNotableEvent } from '../narration/key-events/notableEvents';
import { describeOutcome, formatOutcomeText } from '../narration/outcomes/describeOutcome';
import { findOutcomeAt } from '../narration/outcomes/findOutcomes';
import type { ListOptions } from '../narration/outcomes/listedSteps';
import { canSeeAs } from '../drawing/node-view/canSeeAs';
import { summarizeKnowledge } from '../drawing/node-view/describeKnowledge';
import { readNodeKnowledge } from '../drawing/node-view/nodeKnowledge';
import type { NodeId } from '../engine/protocol';
import { estimateTextWidth } from '../drawing/fontMetrics';
import type { RunView } from '../session/types';
import { getClockUs } from '../session/clockTime';
import type { ExportTextFormatter } from './exportTextFormatter';
import { hasRounds } from '../narration/rounds/rounds';
import { getRoundCaption } from '../narration/rounds/roundSummary';

export interface ImageCaption {
  /**
   * The time of the captioned event, formatted for display. Empty if the caption describes an
   * ongoing state.
   */
  readonly when: string;
  readonly text: string;
}

/** The number of characters that can be read at a glance. */
const MAX_CAPTION_LENGTH = 176;

/**
 * Returns the caption that the app shows at the playhead. `pace` is the playback speed, or null
 * when paused.
 */
export function buildImageCaption(
  run: RunView,
  { say, instant }: ExportTextFormatter,
  pace: number | 'auto' | null,
  options: ListOptions & { readonly seenBy?: NodeId | undefined } = {},
): ImageCaption {
  const comment = pace === null ? getCurrentComment(run) : null;
  if (comment !== null) return { when: '', text: comment.text };
  const { seenBy } = options;
  if (canSeeAs(run, seenBy)) {
    const knowledge = readNodeKnowledge(run, seenBy, String);
    return { when: '', text: summarizeKnowledge(knowledge, pace !== null) };
  }
  const round = hasRounds(run)
    ? getRoundCaption(run, say, pace !== null, MAX_CAPTION_LENGTH)
    : null;
  if (round !== null) return { when: '', text: round };
  const outcome = pace === null && !options.hidesOutcomes && findOutcomeAt(run);
  if (outcome)
    return {
      when: '',
      text: formatOutcomeText(describeOutcome(run, outcome, say), MAX_CAPTION_LENGTH),
    };
  const end = findWhyRunIsStuck(run);
  const when = instant(getClockUs(run));
  // At the end of a scenario, describe the cluster's state. The usual caption, "The scenario is
  // over", would say nothing about the image.
  if (end !== null)
    return {
      when,
      text: say(isScenarioEndTimeReached(end) ? explainLeadershipStatus(run) : end.phrase),
    };
  const current = getCurrentCaption(run, pace !== null, pace ?? 'auto', options);
  // Nothing has happened yet, and a prompt to press Play makes no sense in an image.
  if (current === null) return { when: '', text: '' };
  const { us } = current;
  // Avoid captioning an image with an earlier routine event, such as a heartbeat. Readers would
  // take that event's time for the time of the image.
  const isStale =
    pace === null && us !== run.playhead.us && !isNotableEvent(run, run.playhead.event - 1);
  if (isStale) return { when, text: say(explainLeadershipStatus(run)) };
  return {
    when: us === null ? '' : instant(us),
    text: formatCaptionText(run, current, say, MAX_CAPTION_LENGTH),
  };
}

/** Wraps text into lines of at most `widthPx`. `firstPx` is the indent of the first line. */
export function wrapGreedily(
  text: string,
  sizePx: number,
  widthPx: number,
  firstPx: number,
): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ').filter((one) => one !== '')) {
    const longer = line === '' ? word : `${line} ${word}`;
    const availablePx = lines.length === 0 ? widthPx - firstPx : widthPx;
    if (line !== '' && estimateTextWidth(longer, sizePx) > availablePx) {
      lines.push(line);
      line = word;
    } else line = longer;
  }
  return line === '' ? lines : [...lines, line];
}

/** To even out line lengths, the wrapping width is reduced in steps of this many px. */
const STEP_PX = 16;

/**
 * Wraps text into as few lines as possible, of similar length, to avoid a lone word on the last
 * line.
 */
export function wrapBalancedLines(
  text: string,
  sizePx: number,
  widthPx: number,
  firstPx = 0,
): string[] {
  let lines = wrapGreedily(text, sizePx, widthPx, firstPx);
  for (let px = widthPx - STEP_PX; lines.length > 1 && px > widthPx / 2; px -= STEP_PX) {
    const narrower = wrapGreedily(text, sizePx, px, firstPx);
    if (narrower.length > lines.length) break;
    lines = narrower;
  }
  return lines;
}
