/**
 * Finds the steps at which automatic playback waits: the first of each of the algorithm's
 * `mainSteps` and `routineSteps` since the run began or was disturbed. They are not key events, so
 * the key event numbers that scenarios and lessons store do not depend on them.
 */
import type { Micros, TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { PLAYBACK_SECONDS_PER_HEARTBEAT } from './autoPlaybackSpeed';
import { KEY_EVENT_KINDS } from '../key-events/keyEvent';
import { getKeyEvents } from '../key-events/keyEventList';
import { CAPTION_DISPLAY_SECONDS } from '../captions/playbackCaption';
import { isNotableEvent } from '../key-events/notableEvents';
import { hasRounds } from '../rounds/rounds';
import { getRunHistory } from '../runHistoryIndex';
import { describeEvent } from '../captions/stepCaptions';
import { findWorkingLeader } from '../cluster-status/workingLeader';

export interface MainStep {
  readonly revision: number;
  readonly event: number;
  readonly us: Micros;
  readonly phrase: TranslatablePhrase;
}

/**
 * Each event must be replayed for its caption. After this many, only the notable events of an outage
 * are searched, because a lease can outlast thousands of heartbeats.
 */
export const MAX_SEARCHED_EVENTS = 2000;

interface Search {
  readonly revision: number;
  readonly start: number;
  /** The first event that was searched. */
  readonly first: number;
  next: number;
  readonly found: Map<string, MainStep>;
}

const searches = new WeakMap<RunView, Search>();

const hasMainSteps = (run: RunView): boolean =>
  run.algorithm.presentation.mainSteps !== undefined && !hasRounds(run);

/** Returns the first of the declared names that matches a caption. */
export function findStepName(
  names: readonly string[],
  phrase: TranslatablePhrase,
): string | undefined {
  const key = phrase.key.replace(/^say\./, '');
  return names.find((one) => `${key}.`.startsWith(`${one}.`));
}

/** Returns the first main step among the simulated events [from, to), or null if there is none. */
export function findMainStep(run: RunView, from: number, to: number): MainStep | null {
  const { mainSteps = [], routineSteps = [] } = run.algorithm.presentation;
  if (from >= to || !hasMainSteps(run)) return null;
  const start = findStart(run, to);
  let search = searches.get(run);
  const end = start + MAX_SEARCHED_EVENTS;
  if (search?.revision !== run.revision || search.start !== start || from < search.first)
    search = { revision: run.revision, start, first: 0, next: start, found: new Map() };
  // After a long seek, the events that were passed over are not searched.
  if (from >= end && from > search.next) search = { ...search, first: from, next: from };
  searches.set(run, search);
  for (; search.next < to; search.next++) {
    const isLate = search.next >= end;
    if (isLate && (findWorkingLeader(run, search.next) || !isNotableEvent(run, search.next)))
      continue;
    const phrase = describeEvent(run, search.next);
    const us = run.trace.timeUs(search.next);
    const names = isAfterElection(run, start, us) ? [...mainSteps, ...routineSteps] : mainSteps;
    const name = findStepName(names, phrase);
    if (name !== undefined && !search.found.has(name))
      search.found.set(name, { revision: run.revision, event: search.next, us, phrase });
  }
  return [...search.found.values()].find(({ event }) => event >= from && event < to) ?? null;
}

/**
 * Returns the user's last action, the script's first command, or else the start of the run. A long
 * script would be tedious if each of its commands repeated the steps.
 */
function findStart({ commands }: RunView, events: number): number {
  const scripted = commands.find(({ origin, us }) => origin !== 'hand' && us > 0);
  const starts = commands
    .filter((command) => command.origin === 'hand' || command === scripted)
    .map(({ outcome }) => outcome?.event ?? Infinity);
  return Math.max(0, ...starts.filter((event) => event < events));
}

/**
 * Returns true if a leader was established after event `start`, and that caption has been shown.
 * While links are cut, their consequences matter more than the routine.
 */
function isAfterElection(run: RunView, start: number, us: Micros): boolean {
  if (getRunHistory(run).cuts.at(us).size > 0) return false;
  const period = run.leadershipPeriods.find(({ fromEvent }) => fromEvent >= start);
  const { routineUs } = run.algorithm.presentation.periods(run.params);
  const heartbeats = CAPTION_DISPLAY_SECONDS / PLAYBACK_SECONDS_PER_HEARTBEAT;
  return period !== undefined && us >= period.fromUs + heartbeats * routineUs;
}

/** Returns false if the run has changed, or the playhead has gone back to before the step. */
export function isMainStepInRun(run: RunView, step: MainStep | null): step is MainStep {
  return step?.revision === run.revision && step.event < run.playhead.event;
}

/** Returns true once a fault, a repair or the outcome of the election has followed the step. */
export function isMainStepSuperseded(run: RunView, { event }: MainStep): boolean {
  return getKeyEvents(run).all.some(
    ({ kind, until, priority }) =>
      until > event &&
      until <= run.playhead.event &&
      kind !== 'twoLeaders' &&
      priority >= KEY_EVENT_KINDS.heal.priority,
  );
}
