/**
 * Builds the caption for a run at its playhead and shortens it to fit. Shared by the page and by
 * exports.
 */
import type { NodeId, TranslatablePhrase, Micros } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { describeInitiallyDown } from './initiallyDownCaption';
import type { KeyEvent } from '../key-events/keyEvent';
import { getKeyEvents, scenarioHighlightHooks } from '../key-events/keyEventList';
import type { MainStep } from '../pacing/mainSteps';
import { isMainStepInRun } from '../pacing/mainSteps';
import { getStartEvent } from '../rounds/rounds';
import { getPlaybackCaption } from './playbackCaption';
import {
  describeLeaderConflict,
  describeLeaderConflictBriefly,
} from '../cluster-status/leaderConflictCaptions';
import {
  describeInitialLeader,
  explainLeadershipStatus,
} from '../cluster-status/explainLeadershipStatus';
import { describeEvent } from './stepCaptions';
import { createNarrationPhrase } from '../phraseFormat';
import { getRunHistory } from '../runHistoryIndex';
import { isNotableEvent } from '../key-events/notableEvents';

/**
 * The caption at the playhead: a sentence and its time. The time is null if the sentence describes
 * the state of the cluster.
 */
export interface CurrentCaption {
  readonly phrase: TranslatablePhrase;
  /** An optional second sentence that explains why the event happened. */
  readonly more: TranslatablePhrase | null;
  readonly us: Micros | null;
  /** The significant event that the caption describes during playback, or null if there is none. */
  readonly keyEvent: KeyEvent | null;
  /** Full and brief descriptions of conflicting leaders. Set only while paused. */
  readonly leaderConflict: {
    readonly full: TranslatablePhrase;
    readonly brief: TranslatablePhrase;
  } | null;
  /**
   * A sentence that says which node leads and why, or why none does. Null during playback, or if
   * the main sentence already says so.
   */
  readonly leadershipStatus: TranslatablePhrase | null;
}

/**
 * Returns the caption to show. During playback, it describes `mainStep` or else the most important
 * recent event. While paused, it describes the last event, using the scenario's own text if there is one.
 */
export function getCurrentCaption(
  run: RunView,
  playing: boolean,
  pace: number | 'auto',
  mainStep: MainStep | null = null,
): CurrentCaption | null {
  const { event, us } = run.playhead;
  const alone = { keyEvent: null, more: null, leaderConflict: null, leadershipStatus: null };
  if (playing && isMainStepInRun(run, mainStep))
    return { ...alone, phrase: mainStep.phrase, us: mainStep.us };
  if (playing)
    return { ...getPlaybackCaption(run, us, pace), leaderConflict: null, leadershipStatus: null };
  const down =
    event === 0 || run.trace.kind(event - 1) === 'start' ? describeInitiallyDown(run) : null;
  if (event === 0 && down === null) return null;
  if (down !== null && event <= getStartEvent(run)) return { ...alone, phrase: down, us: null };
  const highlight = scenarioHighlightHooks.getPhrase?.(run, event) ?? describeInitialLeader(run);
  // The event itself may be routine, such as the PING at which a time limit has passed.
  const violation = getKeyEvents(run).all.find(
    ({ kind, until, isExpected }) => kind === 'broken' && until === event && isExpected !== true,
  );
  if (violation !== undefined && highlight === null)
    return { ...alone, phrase: violation.phrase, us: run.trace.timeUs(event - 1) };
  const phrase = highlight ?? describeEvent(run, event - 1);
  const full = describeLeaderConflict(run, event);
  const brief = describeLeaderConflictBriefly(run, event);
  const isConflictDescribed = highlight !== null || /:(rivals|manyLeaders)/.test(phrase.key);
  const rivals = isConflictDescribed || full === null || brief === null ? null : { full, brief };
  const isStateDescribed =
    highlight !== null || full !== null || isLeaderCreatingEvent(run, event - 1);
  const clusterState = isStateDescribed
    ? null
    : (describeCrashedNewLeader(run, event - 1) ?? explainLeadershipStatus(run));
  // A countdown starts at the playhead, so it would be false beside the time of an earlier event.
  if (clusterState?.values?.['untilMs'] !== undefined && us > run.trace.timeUs(event - 1))
    return { ...alone, phrase: clusterState, us: null };
  return {
    phrase,
    us: run.trace.timeUs(event - 1),
    keyEvent: null,
    more: down,
    leaderConflict: rivals,
    leadershipStatus: clusterState,
  };
}

/** Says that a leader is down, if a message in this event has just made a node follow it. */
function describeCrashedNewLeader(run: RunView, event: number): TranslatablePhrase | null {
  if (run.trace.kind(event) !== 'deliver') return null;
  const facts = getRunHistory(run).factsIn(event, event + 1);
  const node = facts.findLast((one) => one.fact === 'belief')?.leader ?? null;
  const isDown = node !== null && run.world.ids.includes(node) && !run.world.node(node).up;
  return isDown ? createNarrationPhrase('newLeaderDown', { node }) : null;
}

/**
 * Returns true if the acting node claimed or won leadership in this event. The event's own sentence
 * then names the leader and the reason.
 */
function isLeaderCreatingEvent(run: RunView, event: number): boolean {
  const { us, actor } = run.trace.event(event);
  if (
    run.leadershipPeriods.some(({ fromEvent, leader }) => fromEvent === event && leader === actor)
  )
    return true;
  return run.selfBeliefs.some(({ node, fromUs }) => node === actor && fromUs === us);
}

/**
 * Formats a caption as text. Extra sentences about the reason, the cluster's state or conflicting
 * leaders are added if they fit in `maxLength` characters.
 */
export function formatCaptionText(
  run: RunView,
  { phrase, more, us, leaderConflict, leadershipStatus: clusterState }: CurrentCaption,
  formatText: (phrase: TranslatablePhrase) => string,
  maxLength: number,
): string {
  const text = formatText(phrase);
  const join = (first: string, second: string): string | undefined =>
    joinSentences(first, second, run.world.ids, maxLength);
  if (more !== null) return join(text, formatText(more)) ?? text;
  const isNotable = (): boolean => isNotableEvent(run, run.playhead.event - 1);
  if (leaderConflict !== null) {
    const full = formatText(leaderConflict.full);
    if (!isNotable()) return join(text, full) ?? full;
    const brief = formatText(leaderConflict.brief);
    return join(text, full) ?? join(text, getFirstSentence(full)) ?? join(text, brief) ?? text;
  }
  if (clusterState === null) return text;
  // If the event is notable, describe it first and shorten the cluster's state to fit. Otherwise,
  // put the event last. It may be left out only between events, so that each step shows what it did.
  const full = formatText(clusterState);
  const state = VOTE_COUNT.test(text) && VOTE_COUNT.test(full) ? getMainClause(full) : full;
  const brief = getFirstSentence(state);
  const eventFirst =
    join(text, state) ?? join(text, brief) ?? join(text, getMainClause(brief)) ?? text;
  if (isNotable()) return eventFirst;
  if (us === run.playhead.us) return join(state, text) ?? eventFirst;
  return join(state, text) ?? (state.length < maxLength ? state : (join(brief, text) ?? state));
}

const MAX_SENTENCES = 2;

/**
 * Detects a vote count, so that a caption does not give it in both the event sentence and the
 * cluster state.
 */
const VOTE_COUNT = /needs \d+ votes/;

export function splitSentences(text: string): readonly string[] {
  return text.split(/(?<=\.) /);
}

function getFirstSentence(text: string): string {
  return splitSentences(text)[0] ?? text;
}

/** Reduces a sentence about the cluster's state to who the leader is. */
function getMainClause(state: string): string {
  return state.replace(
    /^(There is no (?:working )?(?:leader|master)(?: yet)?|(?:Node )?\S+ (?:(?:is|believes it is still) the (?:leader|master)|has been elected))[ ,].*/,
    '$1.',
  );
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
