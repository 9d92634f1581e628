/** Finds where a step forward or back leads: to a listed step, or to an outcome. */
import type { Micros } from '../../../engine/protocol';
import { findFirst } from '../../../lib/collections/findFirst';
import { comparePositions } from '../../../measure/positions';
import { iterateOutcomes } from '../../../narration/outcomes/findOutcomes';
import type { ListOptions } from '../../../narration/outcomes/listedSteps';
import { iterateListedSteps } from '../../../narration/outcomes/listedSteps';
import { findStepEvent } from '../../../narration/steps/stepEvents';
import { getSettleUs } from '../../../session/settleTime';
import type { Playhead, RunView } from '../../../session/types';

const MIN_SEARCH_US = 60_000_000;

/** Returns how far a search looks ahead: a minute, and as long as a lock and its cluster take to settle. */
export function getSearchUs(run: RunView): Micros {
  const { handoverUs = 0 } = run.algorithm.presentation.periods(run.params);
  return MIN_SEARCH_US + handoverUs + 2 * getSettleUs(run);
}

/** Returns the position just after `event` events. */
export const toPosition = ({ trace }: RunView, event: number): Playhead => ({
  event,
  us: event === 0 ? 0 : trace.timeUs(event - 1),
});

/** The finder returns null if no step has been simulated yet. It then does not read the same events again. */
export function createStepFinder(run: RunView, options: ListOptions): () => Playhead | null {
  const { playhead } = run;
  const { event } = playhead;
  let searched = event;
  return () => {
    const step =
      findStepEvent(run, searched, 1) < 0
        ? undefined
        : iterateListedSteps(run, event, 1, options).next().value;
    if (!step) searched = run.trace.length;
    const outcomes = options.hidesOutcomes ? [] : iterateOutcomes(run, event, 1, step?.first);
    const outcome = findFirst(outcomes, (one) => comparePositions(one, playhead) > 0);
    if (outcome && outcome.event < (step?.until ?? Infinity)) return outcome;
    return step ? toPosition(run, step.until) : null;
  };
}

/** Returns the last step that ends before `events` events, or a later outcome before the playhead, or the start. */
export function findStepBehind(run: RunView, events: number, options: ListOptions): Playhead {
  const { us } = run.playhead;
  const outcomes = (limit: number): Iterable<Playhead> =>
    options.hidesOutcomes ? [] : iterateOutcomes(run, events, -1, limit);
  // An outcome can follow its last step without an event between them.
  const isAtOutcome =
    us > toPosition(run, events).us &&
    findFirst(outcomes(events), (one) => one.event === events && one.us <= us);
  const steps = iterateListedSteps(run, events, -1, options);
  const until = findFirst(steps, (one) => one.until < events + (isAtOutcome ? 1 : 0))?.until ?? 0;
  const outcome = findFirst(outcomes(until), (one) => one.us < us);
  return outcome && outcome.event >= until ? outcome : toPosition(run, until);
}
