/**
 * Selects from the list of steps those that tell something new. Present takes them all, automatic
 * playback all but the details, and a scenario's highlight those that fit its time.
 */
import type { Playhead, RunView } from '../../session/types';
import type { Caption } from '../captions/runStepCaption';
import { describeRunStep } from '../captions/runStepCaption';
import { getKeyEvents } from '../key-events/keyEventList';
import { hasRounds } from '../rounds/rounds';
import type { Importance, News } from './news';
import { IMPORTANCES, iterateNews } from './news';
import type { RunStep } from './stepList';
import { findStepAt } from './stepList';

/** The position is just after the step. */
export interface ImportantStep extends Playhead {
  /** The step's first event. */
  readonly first: number;
  /** The event count just after the step's last news. */
  readonly toldAt: number;
  readonly importance: Importance;
  readonly chapter: number;
  readonly caption: Caption;
}

/** Returns null for news that no step tells, such as a lost message, or where steps are rounds. */
export function findStepOfNews(run: RunView, { event }: Pick<News, 'event'>): RunStep | null {
  const step = hasRounds(run) ? null : findStepAt(run, event);
  return step !== null && event <= step.until ? step : null;
}

const rank = ({ importance }: News): number => IMPORTANCES.indexOf(importance);

export function getImportantStep(run: RunView, news: News): ImportantStep {
  const step = findStepOfNews(run, news);
  if (step === null || step.events.length === 1) {
    const { event, us, importance, chapter, keyEvent } = news;
    const phrase = getKeyEvents(run).findNamedViolation(event - 1, event) ?? news.phrase;
    const caption = { phrase, more: null, us, keyEvent };
    return { event, us, first: event - 1, toldAt: event, importance, chapter, caption };
  }
  const { first, until, us } = step;
  const all = [...iterateNews(run, first, 1, until)];
  const toldAt = all.at(-1)?.event ?? news.event;
  const { importance, chapter, keyEvent, phrase } =
    all.sort((a, b) => rank(a) - rank(b))[0] ?? news;
  // The news of the start, such as the initial leader, says more than that nodes start.
  const isStart = run.trace.kind(first) === 'start';
  const caption = isStart ? { phrase, more: null, us } : describeRunStep(run, step);
  return {
    event: until,
    us,
    first,
    toldAt,
    importance,
    chapter,
    caption: { ...caption, keyEvent },
  };
}

/**
 * Yields the important steps whose news comes after `events` events, or else those with news up to
 * there, the latest first. The last one can still grow, like any step.
 */
export function* iterateImportantSteps(
  run: RunView,
  events: number,
  by: 1 | -1,
): Generator<ImportantStep, void> {
  let last: ImportantStep | undefined;
  for (const news of iterateNews(run, events, by))
    if (last === undefined || news.event <= last.first || news.event > last.event)
      yield (last = getImportantStep(run, news));
}
