/** Simulates a run ahead, in slices, until it has an outcome. */
import type { MeasuredElection } from '../../measure/elections';
import { getSettleUs } from '../../session/settleTime';
import type { Session } from '../../session/types';
import { findElection } from './findElection';
import { listOutcomes } from './findOutcomes';

const EVENTS_PER_SLICE = 100;
/** A run that never settles is given up after this many events. */
const MAX_EVENTS = 20_000;

/** Returns the election up to the first outcome after the playhead, or else up to the last event. */
export function* computeOutcome(run: Session): Generator<void, MeasuredElection> {
  const { playhead, trace } = run;
  const settleUs = getSettleUs(run);
  for (let slices = 0; ; slices++) {
    const wasOver = run.ended !== null || slices * EVENTS_PER_SLICE > MAX_EVENTS;
    run.computeTo(run.frontier.us + settleUs, EVENTS_PER_SLICE);
    const outcome = listOutcomes(run, playhead.event).find(({ us }) => us >= playhead.us);
    const last = { event: trace.length, us: trace.timeUs(trace.length - 1) };
    if (outcome || wasOver) return findElection(run, outcome ?? last);
    yield;
  }
}
