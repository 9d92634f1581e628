/**
 * Fits the way to a scenario's highlight into about 20 seconds.
 * It chooses the captions that there is time to read, and hurries from each to the next.
 */
import type { Micros } from '../../engine/protocol';
import type { Playhead, RunView } from '../../session/types';
import { KEY_EVENT_KINDS } from '../key-events/keyEvent';
import { getKeyEvents } from '../key-events/keyEventList';
import { NARRATION_NAMESPACE, createNarrationPhrase } from '../phraseFormat';
import { computeAutoPlaybackSpeed } from './autoPlaybackSpeed';
import { getSkimmingTimeMs } from './captionReadingTime';
import { findStepName } from './mainSteps';
import type { MovePacing } from './movePacing';
import { paceMove } from './movePacing';
import type { PresentationStop } from './presentationStops';
import { listStops } from './presentationStops';

const TARGET_MS = 20_000;
const MIN_CAPTION_MS = 2000;
/** The picture stands still at least this long at a caption, which then stays while the run moves on. */
const MIN_WAIT_MS = 1000;
const MAX_OPENING_MS = 4000;

/** The kinds of caption, most important first, each with the total time up to which it is chosen. */
const LIMITS_MS = { fault: 24_000, outcome: 22_000, mainStep: 22_000, other: 15_000 };
type Importance = keyof typeof LIMITS_MS;

type Caption = Pick<PresentationStop, 'event' | 'us' | 'phrase'>;

/** A caption, the wait at it, and the move to the next one. */
export interface ScheduledMove extends MovePacing {
  readonly from: Caption;
  readonly to: Playhead;
  readonly waitMs: number;
}

const OPENING: Caption = { event: 0, us: 0, phrase: createNarrationPhrase('scenarioBegins', {}) };

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

export const getCaptionMs = (run: RunView, { phrase }: Pick<Caption, 'phrase'>): number =>
  Math.max(MIN_CAPTION_MS, getSkimmingTimeMs(run, phrase));

/** The time at the usual automatic speed, without easing and waits. */
function estimateMoveMs(run: RunView, fromUs: Micros, toUs: Micros): number {
  let ms = 0;
  for (let us = fromUs; us < toUs;) {
    const nextUs = run.trace.timeUs(run.trace.countAt(us));
    ms += (nextUs - us) / computeAutoPlaybackSpeed(run, (us + nextUs) / 2).msPerSecond;
    us = nextUs;
  }
  return ms;
}

function getImportance(run: RunView, { event, phrase }: Caption): Importance {
  const isMajor = getKeyEvents(run).all.some(
    ({ until, priority }) => until === event && priority >= KEY_EVENT_KINDS.unblock.priority,
  );
  const isCommand = run.trace.kind(event - 1) === 'command';
  const isAct = getKeyEvents(run).all.some(({ until, kind }) => until === event && kind === 'act');
  if (isAct || (isMajor && isCommand)) return 'fault';
  if (isMajor) return 'outcome';
  return findStepName(run.algorithm.presentation.mainSteps ?? [], phrase) ? 'mainStep' : 'other';
}

/** Tells each kind of step once, as close to the highlight as possible. */
function chooseCaptions(run: RunView, stops: readonly PresentationStop[]): readonly Caption[] {
  const faults = stops.filter((stop) => getImportance(run, stop) === 'fault');
  // If a fault follows the first election, that election only sets the scene.
  const elected = run.leadershipPeriods[0]?.fromEvent ?? Infinity;
  const start = faults.find(({ event }) => event > elected)?.event ?? 0;
  const story = stops
    .filter(({ event }) => event >= start)
    .toSorted((a, b) => b.chapter - a.chapter);
  const chosen: Caption[] = [];
  let totalMs = MIN_CAPTION_MS;
  for (const [importance, limitMs] of Object.entries(LIMITS_MS)) {
    for (const stop of importance === 'fault' ? faults : story) {
      if (getImportance(run, stop) !== importance) continue;
      const isTold =
        importance !== 'fault' && chosen.some(({ phrase }) => phrase.key === stop.phrase.key);
      const isGeneric = importance === 'other' && stop.phrase.key.startsWith(NARRATION_NAMESPACE);
      if (isTold || isGeneric || totalMs + getCaptionMs(run, stop) > limitMs) continue;
      chosen.push(stop);
      totalMs += getCaptionMs(run, stop);
    }
  }
  return chosen.sort((a, b) => a.event - b.event);
}

/** Gives each caption its reading time, and shares the rest among the moves that are hurried. */
function scheduleMoves(
  run: RunView,
  captions: readonly Caption[],
  end: Playhead,
): readonly ScheduledMove[] {
  const moves = [OPENING, ...captions].map((from, at) => {
    const to = captions[at] ?? end;
    const isOpening = from === OPENING;
    const maxMs = isOpening && to !== end ? MAX_OPENING_MS : TARGET_MS;
    const usualMs = Math.min(maxMs, estimateMoveMs(run, from.us, to.us));
    const readingMs = getCaptionMs(run, from);
    const ownMs = isOpening ? readingMs : Math.min(usualMs, readingMs - MIN_WAIT_MS);
    return { from, to, readingMs, ownMs, missingMs: Math.max(0, usualMs - ownMs) };
  });
  const spareMs = Math.max(0, TARGET_MS - sum(moves.map(({ readingMs }) => readingMs)));
  const share = spareMs / Math.max(1, spareMs, sum(moves.map(({ missingMs }) => missingMs)));
  return moves.map(({ from, to, readingMs, ownMs, missingMs }) => ({
    from,
    to,
    waitMs: readingMs - ownMs,
    durationMs: Math.max(1, ownMs + share * missingMs),
    getUs: paceMove([run], from.us, to.us).getUs,
  }));
}

/** The run must include the event `highlight`. Returns no moves if the usual speed is fast enough. */
export function scheduleScenario(run: RunView, highlight: number): readonly ScheduledMove[] {
  const end = { event: highlight + 1, us: run.trace.timeUs(highlight) };
  const stops = listStops(run).filter(({ event }) => event < end.event);
  const waits = stops.filter((stop) => getImportance(run, stop) !== 'other');
  const usualMs = estimateMoveMs(run, 0, end.us) + sum(waits.map((one) => getCaptionMs(run, one)));
  // The estimate leaves out easing and the waits at minor captions.
  return usualMs < 0.75 * TARGET_MS ? [] : scheduleMoves(run, chooseCaptions(run, stops), end);
}
