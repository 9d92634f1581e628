/** Chooses the steps that a picture shows. */
import { listShownComments } from '../../comments/placeComments';
import type { Micros } from '../../engine/protocol';
import { findCause, findElection } from '../../narration/outcomes/findElection';
import { listOutcomes } from '../../narration/outcomes/findOutcomes';
import type { ListOptions } from '../../narration/outcomes/listedSteps';
import { iterateListedSteps } from '../../narration/outcomes/listedSteps';
import { cutStep } from '../../narration/steps/stepList';
import type { RunStep } from '../../narration/steps/stepList';
import { findBand } from '../../narration/steps/stepRows';
import type { Playhead, RunView } from '../../session/types';
import type { ExportTimeRange } from '../eventLogExport';
import { listOutcomeRows } from './outcomeRows';

/** More steps would make a PNG too tall for browsers, and a slide too small to read. */
export const MAX_STEPS = { picture: 100, slide: 20 } as const;
/** A run with at most this many steps is shown from its start. */
const MAX_STEPS_OF_SHORT_RUN = 10;

export interface StepsRequest extends ListOptions {
  /** Defaults to the latest election and the fault before it, up to the playhead. */
  readonly range?: ExportTimeRange;
}

export interface StepSelection {
  readonly steps: readonly RunStep[];
  readonly outcomes: readonly Playhead[];
  /** The event count and the time at which the picture ends. */
  readonly end: { readonly event: number; readonly us: Micros };
  /** The limit for which earlier steps of the range are left out, or null if none are. */
  readonly exceeded: keyof typeof MAX_STEPS | null;
}

/** Returns the first event of the latest election, or the fault that led to it. */
function findElectionCause(run: RunView): number {
  const loss = run.elections.findLast(({ startEvent }) => startEvent < run.playhead.event);
  return (loss ? findCause(run, loss) : findElection(run, run.playhead).from).event;
}

/**
 * Returns the position at which the election at the playhead is won and the news has spread, which
 * takes at most one step for each node, or the outcome that follows. Returns the playhead if the
 * election is over or never ends.
 */
export function findElectionEnd(run: RunView): Playhead {
  const { event } = run.playhead;
  const endEvent = run.elections.findLast(({ startEvent }) => startEvent < event)?.endEvent ?? -1;
  if (endEvent + 1 < event) return run.playhead;
  let [end, left] = [endEvent + 1, run.world.candidates.length];
  let next = run.trace.length;
  for (const { first, until, isCommand } of iterateListedSteps(run, end, 1)) {
    const start = { event: first, us: run.trace.timeUs(first) };
    if (isCommand || findBand(run, { first: end, until: end }, start) || left-- === 0) {
      next = first;
      break;
    }
    end = until;
  }
  return listOutcomes(run, end, next)[0] ?? { event: end, us: run.trace.timeUs(end - 1) };
}

/**
 * Lists the last steps that have an event in [from, to). Reads backward and stops at the limit, so
 * the cost does not grow with the run.
 */
export function listLastSteps(
  run: RunView,
  to: number,
  most: number,
  from: number,
  options: ListOptions,
): readonly RunStep[] {
  const steps: RunStep[] = [];
  for (const whole of iterateListedSteps(run, to, -1, {
    kept: listShownComments(run),
    ...options,
  })) {
    const step = cutStep(run, whole, to);
    if (step.until <= from || steps.push(step) === most) break;
  }
  return steps.reverse();
}

export function selectSteps(run: RunView, request: StepsRequest, isSlide: boolean): StepSelection {
  const { range } = request;
  const end = range ? { event: run.trace.countAt(range.toUs), us: range.toUs } : run.playhead;
  const listLast = (most: number, from: number): readonly RunStep[] =>
    listLastSteps(run, end.event, most, from, request);
  const isShort = (): boolean =>
    listLast(MAX_STEPS_OF_SHORT_RUN + 1, 0).length <= MAX_STEPS_OF_SHORT_RUN;
  const from = range ? run.trace.countAt(range.fromUs - 1) : isShort() ? 0 : findElectionCause(run);
  const limit = isSlide ? 'slide' : 'picture';
  const steps = listLast(MAX_STEPS[limit] + 1, from);
  const shown = steps.slice(-MAX_STEPS[limit]);
  return {
    steps: shown,
    outcomes: shown[0] ? listOutcomeRows(run, shown[0].until, end, request) : [],
    end,
    exceeded: steps.length > MAX_STEPS[limit] ? limit : null,
  };
}
