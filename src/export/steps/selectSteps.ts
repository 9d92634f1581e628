/** Chooses the steps that a picture shows. */
import type { Micros } from '../../engine/protocol';
import { cutStep, iterateStepsAfter, iterateStepsBefore } from '../../narration/steps/stepList';
import type { RunStep, StepOptions } from '../../narration/steps/stepList';
import { findBand, findLastFault } from '../../narration/steps/stepRows';
import type { RunView } from '../../session/types';
import type { ExportTimeRange } from '../eventLogExport';

/** More steps would make a PNG too tall for browsers, and a slide too small to read. */
export const MAX_STEPS = { picture: 100, slide: 20 } as const;
/** A run with at most this many steps is shown from its start. */
const MAX_STEPS_OF_SHORT_RUN = 10;

export interface StepsRequest extends StepOptions {
  /** Defaults to the latest election and the fault before it, up to the playhead. */
  readonly range?: ExportTimeRange;
}

export interface StepSelection {
  readonly steps: readonly RunStep[];
  /** The event count and the time at which the picture ends. */
  readonly end: { readonly event: number; readonly us: Micros };
  /** The limit for which earlier steps of the range are left out, or null if none are. */
  readonly exceeded: keyof typeof MAX_STEPS | null;
}

/** Returns the first event of the latest election, or the fault that led to it. */
function findElectionCause(run: RunView): number {
  const at = run.elections.findLastIndex(({ startEvent }) => startEvent < run.playhead.event);
  const start = run.elections[at]?.startEvent;
  if (start === undefined) return findLastFault(run, run.playhead.event)?.event ?? 0;
  const fault = findLastFault(run, start + 1);
  return fault !== null && fault.us >= (run.elections[at - 1]?.endUs ?? 0) ? fault.event : start;
}

/**
 * Returns the event count at which the election at the playhead is won and the news has spread, which
 * takes at most one step for each node. Returns the playhead's if the election is over or never ends.
 */
export function findElectionEnd(run: RunView): number {
  const { event } = run.playhead;
  const endEvent = run.elections.findLast(({ startEvent }) => startEvent < event)?.endEvent ?? -1;
  if (endEvent + 1 < event) return event;
  let [end, left] = [endEvent + 1, run.world.candidates.length];
  for (const { first, until, isCommand } of iterateStepsAfter(run, end)) {
    const waits = findBand(run, end, { event: first, us: run.trace.timeUs(first) }) !== null;
    if (isCommand || waits || left-- === 0) break;
    end = until;
  }
  return end;
}

/**
 * Lists the last steps that have an event in [from, to). Reads backward and stops at the limit, so
 * the cost does not grow with the run.
 */
export function listLastSteps(
  run: RunView,
  to: number,
  most: number,
  from = 0,
  options?: StepOptions,
): readonly RunStep[] {
  const steps: RunStep[] = [];
  for (const whole of iterateStepsBefore(run, to, options)) {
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
  return {
    steps: steps.slice(-MAX_STEPS[limit]),
    end,
    exceeded: steps.length > MAX_STEPS[limit] ? limit : null,
  };
}
