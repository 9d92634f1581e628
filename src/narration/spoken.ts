/**
 * Builds the caption for a run at its playhead and shortens it to fit. Shared by the page and by
 * exports.
 */
import type { NodeId, Phrase, Micros } from '../engine/protocol';
import type { RunView } from '../session/types';
import type { Beat } from './beat';
import { marking } from './beats';
import { captionAt } from './caption';
import { rivalsAfter, rivalsInBrief } from './rivals';
import { fromStart, standing } from './standing';
import { stepSentence } from './stepSentence';
import { isStoryEvent, story } from './story';
import { phrase as plain } from './words';

/**
 * The caption at the playhead: a sentence and its time. The time is null if the sentence describes
 * the state of the cluster.
 */
export interface Spoken {
  readonly phrase: Phrase;
  /** The reason, if it needs a separate sentence. */
  readonly more: Phrase | null;
  readonly us: Micros | null;
  /** The key event that the caption describes during playback. */
  readonly beat: Beat | null;
  /** Full and brief descriptions of conflicting leaders. Set only while paused. */
  readonly rivals: { readonly full: Phrase; readonly brief: Phrase } | null;
  /**
   * The leader and the reason for it, or why there is no leader. Null during playback, or if the
   * main sentence already covers it.
   */
  readonly standing: Phrase | null;
}

/**
 * During playback, returns the most important recent key event. While paused, returns the sentence
 * for the last event, or the scenario's text for its highlight.
 */
export function captionNow(run: RunView, playing: boolean, pace: number | 'auto'): Spoken | null {
  const { event, us } = run.playhead;
  if (playing) return { ...captionAt(run, us, pace), rivals: null, standing: null };
  if (event === 0) return null;
  const point = marking.said?.(run, event) ?? fromStart(run);
  const phrase = point ?? stepSentence(run, event - 1);
  const full = rivalsAfter(run, event);
  const brief = rivalsInBrief(run, event);
  const isSaid = point !== null || /:(rivals|manyLeaders)/.test(phrase.key);
  const rivals = isSaid || full === null || brief === null ? null : { full, brief };
  const isAbout = point !== null || full !== null || makesLeader(run, event - 1);
  const stands = isAbout ? null : standing(run);
  return {
    phrase,
    us: run.trace.timeUs(event - 1),
    beat: null,
    more: null,
    rivals,
    standing: stands,
  };
}

/**
 * Returns true if the acting node claimed or won leadership in this event. The event's own sentence
 * then names the leader and the reason.
 */
function makesLeader(run: RunView, event: number): boolean {
  const { us, actor } = run.trace.event(event);
  if (run.reigns.some(({ fromEvent, leader }) => fromEvent === event && leader === actor))
    return true;
  return run.selfBeliefs.some(({ node, fromUs }) => node === actor && fromUs === us);
}

/**
 * Formats a caption, adding the reason, the cluster state or the conflicting leaders as far as
 * `maxLength` characters allow. Conflicting leaders appear in full, in brief, or instead of a
 * routine event.
 */
export function captionWords(
  run: RunView,
  { phrase, more, rivals, standing: stands }: Spoken,
  say: (phrase: Phrase) => string,
  most: number,
): string {
  const text = say(phrase);
  const join = (first: string, second: string): string | undefined =>
    joinSentences(first, second, run.world.ids, most);
  if (more !== null) return join(text, say(more)) ?? text;
  const isStory = (): boolean => isStoryEvent(run, run.playhead.event - 1);
  if (rivals !== null) {
    const full = say(rivals.full);
    if (!isStory()) return join(text, full) ?? full;
    const brief = say(rivals.brief);
    return join(text, full) ?? join(text, firstSentence(full)) ?? join(text, brief) ?? text;
  }
  if (stands === null) return text;
  // A notable event comes first, and the cluster state is shortened to fit. A routine event comes
  // last or is left out.
  const full = say(stands);
  const state = VOTE_COUNT.test(text) && VOTE_COUNT.test(full) ? mainClause(full) : full;
  const brief = firstSentence(state);
  if (isStory())
    return join(text, state) ?? join(text, brief) ?? join(text, mainClause(brief)) ?? text;
  const isCalm = run.world.seats.length > 0 && !run.flights().some((flight) => story(run, flight));
  const alone = (isCalm ? join(state, say(plain('nothingNew'))) : undefined) ?? state;
  return join(state, text) ?? (alone.length < most ? alone : (join(brief, text) ?? state));
}

const SENTENCES_MAX = 2;

/**
 * Detects a vote count, so that a caption does not give it in both the event sentence and the
 * cluster state.
 */
const VOTE_COUNT = /\d+ of the \d+ votes/;

export function splitSentences(text: string): readonly string[] {
  return text.split(/(?<=\.) /);
}

function firstSentence(text: string): string {
  return splitSentences(text)[0] ?? text;
}

/** Reduces a sentence about the cluster's state to who the leader is. */
function mainClause(state: string): string {
  return state.replace(
    /^(There is no (?:leader|master)(?: yet)?|\S+ (?:is the leader|has been elected|believes it is still the leader))[ ,].*/,
    '$1.',
  );
}

/**
 * Joins two texts into one caption; undefined if it would be too long. "… term 2. n5 …" is easily misread as one
 * number, so in that case the texts swap places.
 */
function joinSentences(
  first: string,
  second: string,
  ids: readonly NodeId[],
  most: number,
): string | undefined {
  const joined = `${first} ${second}`;
  if (joined.length >= most || splitSentences(joined).length > SENTENCES_MAX) return undefined;
  const runsTogether = (before: string, after: string): boolean =>
    /\b\d+\.$/.test(before) && ids.includes(after.split(/[ ,']/)[0] ?? '');
  if (!runsTogether(first, second)) return joined;
  return runsTogether(second, first) ? undefined : `${second} ${first}`;
}
