/**
 * What the end of a run means: up to which instant its figures count, and why it goes no further, in
 * words.
 */
import type { Micros } from '../engine/protocol';
import { untilUsOf } from '../scenario/shift';
import type { RunEnd, RunView } from './types';

export { GUARD_TEXT, isGuardReason } from '../engine/guards';

/** Why a run ended, in plain words. */
const WHY: Readonly<Record<RunEnd['reason'], string>> = {
  until: 'the scenario reached its end time',
  quiet: 'no events were left to process',
  held: 'all remaining events were on hold',
  guardInstant: 'too many events occurred at the same instant',
  guardEvents: 'the run reached the event limit',
  guardMessages: 'too many messages were in flight',
  error: 'the simulator encountered an internal error',
};

export function whyEnded(reason: RunEnd['reason']): string {
  return WHY[reason];
}

/**
 * Up to where the figures of an ended run count. If no event is left before the scenario's end, two
 * leaders are two leaders until then. `reachedUs`: how far somebody has waited, for a scenario without
 * an end.
 */
export function countedUs(
  ended: Pick<RunEnd, 'reason' | 'us'>,
  untilUs: Micros | null,
  reachedUs: Micros,
): Micros {
  const staysAsItIs = ended.reason === 'quiet' || ended.reason === 'held';
  return staysAsItIs ? (untilUs ?? reachedUs) : ended.us;
}

/** The same of a run that may still go on: then as far as it has been computed. */
export function countedUsOf({ ended, frontier, scenario }: RunView): Micros {
  if (ended === null) return frontier.us;
  return countedUs(ended, untilUsOf(scenario), frontier.us);
}
