/** Lists the rows around one place of a run. Each row needs a replay, so the others are never built. */
import { groupSentByStep, listStepMessages } from '../../../drawing/steps/stepMessages';
import type { SentGroup, StepMessage } from '../../../drawing/steps/stepMessages';
import { cutStep, iterateStepsAfter, iterateStepsBefore } from '../../../narration/steps/stepList';
import type { RunStep } from '../../../narration/steps/stepList';
import { insertBands, isBand } from '../../../narration/steps/stepRows';
import type { Band, StepRow } from '../../../narration/steps/stepRows';
import type { RunView } from '../../../session/types';
import type { StepMatcher } from './stepMatcher';

export interface RowRequest {
  /** The event count around which rows are listed. */
  readonly anchor: number;
  /** Rows end at this event count. */
  readonly until: number;
  readonly everyEvent: boolean;
  /** The bands whose events are rows. */
  readonly unfolded: readonly Band[];
  readonly matcher: StepMatcher | null;
}

export interface RowWindow {
  readonly rows: readonly StepRow[];
  readonly messages: readonly StepMessage[];
  /** What each step sends, by its first event. */
  readonly sent: ReadonlyMap<number, readonly SentGroup[]>;
  /** The event counts at which the search stopped, or null where it reached an end of the run. */
  readonly earlier: number | null;
  readonly later: number | null;
  /** True if a search stopped before it had found enough rows to fill the list. */
  readonly isSparse: boolean;
}

/** More than a tall window shows. */
export const STEPS_EACH_WAY = 24;
const MAX_SEARCHED_STEPS = 3000;
/** A search blocks the page, and steps that lie far apart each need a replay of their own. */
const MAX_SEARCHED_EVENTS = 15_000;
const EVERY_EVENT = { everyEvent: true };

/** Yields the steps after or before the anchor, and between them the events of unfolded bands. */
function* iterateRows(run: RunView, request: RowRequest, by: 1 | -1): Generator<RunStep, void> {
  const { anchor, everyEvent, unfolded } = request;
  const iterate = by > 0 ? iterateStepsAfter : iterateStepsBefore;
  const bands = (everyEvent ? [] : unfolded)
    .filter(({ first, until }) => (by > 0 ? until > anchor : first < anchor))
    .sort((a, b) => by * (a.first - b.first));
  function* unfoldBefore(event: number): Generator<RunStep, void> {
    while (bands.length > 0 && by * bands[0]!.first < by * event) {
      const { first, until } = bands.shift()!;
      const start = by > 0 ? Math.max(first, anchor) : Math.min(until, anchor);
      for (const step of iterate(run, start, EVERY_EVENT)) {
        if (step.first < first || step.first >= until) break;
        yield step;
      }
    }
  }
  for (const step of iterate(run, anchor, { everyEvent })) {
    // The step that the anchor divides counts as an earlier one.
    if (by > 0 && step.first < anchor) continue;
    yield* unfoldBefore(step.first);
    yield step;
  }
  yield* unfoldBefore(by * Infinity);
}

function collect(
  run: RunView,
  request: RowRequest,
  by: 1 | -1,
): { readonly steps: RunStep[]; readonly stop: number | null } {
  const steps: RunStep[] = [];
  let searched = 0;
  for (const whole of iterateRows(run, request, by)) {
    if (whole.first >= request.until) break;
    const isFar =
      request.matcher !== null &&
      searched > 0 &&
      Math.abs(whole.first - request.anchor) > MAX_SEARCHED_EVENTS;
    if (steps.length === STEPS_EACH_WAY || isFar || ++searched > MAX_SEARCHED_STEPS)
      return { steps, stop: by > 0 ? whole.first : whole.until };
    const step = cutStep(run, whole, request.until);
    if (request.matcher?.hasStep(step) ?? true) steps.push(step);
  }
  return { steps, stop: null };
}

/** An unfolded band keeps a row without events, which folds it again. */
function addBands(
  run: RunView,
  steps: readonly RunStep[],
  request: RowRequest,
): readonly StepRow[] {
  // Between filtered rows, more than waiting happens.
  if (request.matcher !== null) return steps;
  const unfolded = request.everyEvent ? [] : request.unfolded;
  return insertBands(run, steps).flatMap((row): readonly StepRow[] => {
    if (isBand(row))
      return unfolded.some(({ first, until }) => first <= row.first && row.first <= until)
        ? []
        : [row];
    const band = unfolded.find(({ first }) => first === row.first);
    return band ? [{ ...band, until: band.first }, row] : [row];
  });
}

export function listRowWindow(run: RunView, request: RowRequest): RowWindow {
  const around = { ...request, anchor: Math.min(request.anchor, request.until) };
  const [before, after] = [collect(run, around, -1), collect(run, around, 1)];
  const steps = [...before.steps.reverse(), ...after.steps];
  const events = steps.flatMap((step) => step.events);
  const messages = listStepMessages(run, events).filter(
    (message) => request.matcher?.hasMessage(message) ?? true,
  );
  return {
    rows: addBands(run, steps, request),
    messages,
    sent: groupSentByStep(steps, messages),
    earlier: before.stop,
    later: after.stop,
    isSparse: [before, after].some(
      (side) => side.stop !== null && side.steps.length < STEPS_EACH_WAY,
    ),
  };
}

/** Identifies a row while the rows around it change. */
export const getRowKey = (row: StepRow): string => `${isBand(row) ? 'band' : 'step'}-${row.first}`;
