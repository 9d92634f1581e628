/**
 * Builds the caption for a run at its playhead and shortens it to fit. Shared by the page and by
 * exports. A step's caption tells only its news: the status belongs to the time between steps.
 */
import type { NodeId, TranslatablePhrase } from '../../engine/protocol';
import { findPlayedMove } from '../../session/moves/playedMoves';
import type { RunView } from '../../session/types';
import {
  describeInitialLeader,
  explainLeadershipStatus,
} from '../cluster-status/explainLeadershipStatus';
import {
  describeLeaderConflict,
  describeLeaderConflictBriefly,
} from '../cluster-status/leaderConflictCaptions';
import { getKeyEvents, scenarioHighlightHooks } from '../key-events/keyEventList';
import { createNarrationPhrase } from '../phraseFormat';
import type { PhraseFormatter } from '../phraseFormat';
import { getStartEvent, hasRounds } from '../rounds/rounds';
import { getRunHistory } from '../runHistoryIndex';
import type { RunStep, StepOptions } from '../steps/stepList';
import { cutStep, findStepAt } from '../steps/stepList';
import { describeInitiallyDown } from './initiallyDownCaption';
import { getPlaybackCaption } from './playbackCaption';
import type { Caption } from './runStepCaption';
import { describeRunStep, summarizeStep } from './runStepCaption';
import { describeEvent } from './stepCaptions';

/** The characters that fit on three lines of a phone, measured with the widest text. A projector has the same limit. */
export const MAX_NARROW_CAPTION_CHARS = 116;
/** A presented step has the whole width, and a smaller font if it is long. */
export const MAX_PRESENTED_STEP_CHARS = 150;

/** Returns the step of the last event, without its later events, or null if that event is routine. */
export function findStepOfLastEvent(run: RunView, options?: StepOptions): RunStep | null {
  const { event } = run.playhead;
  const found = findStepAt(run, event, options);
  const step = found && cutStep(run, found, event);
  return step?.until === event ? step : null;
}

/** Says which node leads and why, or why none does, or which nodes claim to. */
export function describeStatus(run: RunView): Caption {
  const { event } = run.playhead;
  const phrase = describeLeaderConflict(run, event) ?? explainLeadershipStatus(run);
  const brief = describeLeaderConflictBriefly(run, event);
  return { phrase, more: null, us: null, keyEvent: null, ...(brief && { brief }) };
}

/**
 * Returns the caption to show. During playback, it describes the most important recent event. While
 * paused, it describes the step so far, using the scenario's own text if there is one.
 */
export function getCurrentCaption(
  run: RunView,
  playing: boolean,
  pace: number | 'auto',
  options?: StepOptions,
): Caption | null {
  const { event, us } = run.playhead;
  if (playing) return getPlaybackCaption(run, us, pace);
  const down =
    event === 0 || run.trace.kind(event - 1) === 'start' ? describeInitiallyDown(run) : null;
  if (event === 0 && down === null) return null;
  if (down !== null && event <= getStartEvent(run))
    return { phrase: down, more: null, us: null, keyEvent: null };
  const eventUs = run.trace.timeUs(event - 1);
  const alone = { more: down, us: eventUs, keyEvent: null };
  // A round has a caption of its own, so this one is for a single event.
  const step = findStepOfLastEvent(run, hasRounds(run) ? { everyEvent: true } : options);
  const headline =
    scenarioHighlightHooks.getPhrase?.(run, event) ??
    (findPlayedMove(run, event - 1) ? undefined : describeInitialLeader(run, step?.first)) ??
    // The event itself may be routine, such as the PING at which a time limit has passed.
    getKeyEvents(run).all.find(
      ({ kind, until, isExpected }) => kind === 'broken' && until === event && isExpected !== true,
    )?.phrase;
  if (headline !== undefined) return { ...alone, phrase: headline };
  if (us > eventUs) {
    const status = describeStatus(run);
    // A countdown says more about a wait than the step before it.
    if (step === null || status.phrase.values?.['untilMs'] !== undefined) return status;
  }
  if (step === null) {
    // A routine event, such as a heartbeat, matters less than conflicting leaders.
    if (describeLeaderConflict(run, event) !== null) return { ...describeStatus(run), us };
    return { ...alone, phrase: describeEvent(run, event - 1) };
  }
  const caption = describeRunStep(run, step);
  const more = down ?? caption.more;
  const remark = more === null ? describeCrashedNewLeader(run, event - 1) : null;
  if (remark === null) return { ...caption, more };
  return { ...caption, more: remark, isRemark: true };
}

/** Says that a leader is down, if a message in this event has just made a node follow it. */
function describeCrashedNewLeader(run: RunView, event: number): TranslatablePhrase | null {
  if (run.trace.kind(event) !== 'deliver') return null;
  const facts = getRunHistory(run).factsIn(event, event + 1);
  const node = facts.findLast((one) => one.fact === 'belief')?.leader ?? null;
  const isDown = node !== null && run.world.ids.includes(node) && !run.world.node(node).up;
  return isDown ? createNarrationPhrase('newLeaderDown', { node }) : null;
}

/** Formats a caption as text. Its second sentence is added if it fits in `maxLength` characters. */
export function formatCaptionText(
  run: RunView,
  caption: Caption,
  formatText: PhraseFormatter,
  maxLength: number,
): string {
  const { phrase, more, isRemark, brief, merged } = caption;
  const second = more && formatText(more);
  const room = second === null ? maxLength : maxLength - second.length - 2;
  const text = merged ? summarizeStep(run, merged, formatText, room) : formatText(phrase);
  if (brief && text.length > maxLength) {
    const [first = text] = splitSentences(text);
    return first.length > maxLength ? formatText(brief) : first;
  }
  if (second === null) return text;
  // The outcome of a merged step says more than its summary.
  return (
    joinSentences(text, second, run.world.ids, maxLength) ?? (merged && !isRemark ? second : text)
  );
}

const MAX_SENTENCES = 2;

export function splitSentences(text: string): readonly string[] {
  return text.split(/(?<=\.) /);
}

/**
 * Joins two sentences, or returns undefined if the result is too long. The sentences are swapped if
 * joining them would give a confusing sequence such as "term 2. n5".
 */
function joinSentences(
  first: string,
  second: string,
  ids: readonly NodeId[],
  maxLength: number,
): string | undefined {
  const joined = `${first} ${second}`;
  if (joined.length >= maxLength || splitSentences(joined).length > MAX_SENTENCES) return undefined;
  const runsTogether = (before: string, after: string): boolean =>
    /\b\d+\.$/.test(before) && ids.includes(after.split(/[ ,']/)[0] ?? '');
  if (!runsTogether(first, second)) return joined;
  return runsTogether(second, first) ? undefined : `${second} ${first}`;
}
