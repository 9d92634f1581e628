/** Gives every view the record of an election. */
import type { MeasuredElection } from '../../measure/elections';
import { measureElection } from '../../measure/elections';
import type { Election, Playhead, RunView } from '../../session/types';
import { hasChangingLeaders } from './changingLeaders';
import { listOutcomes } from './findOutcomes';

/** Returns the latest election up to a position. The one before it ends at its `from`. */
export const findElection = (run: RunView, { event, us }: Playhead): MeasuredElection =>
  measureElection(
    run,
    { event, us },
    {
      hasOutcome: (from, to) => listOutcomes(run, from, to).length > 0,
      isUnstable: (position) => hasChangingLeaders(run, position),
    },
  );

/** Returns the start of the election in which a node lost its leader, or the loss itself if the cluster had settled since. */
export function findCause(run: RunView, { startEvent, startUs: us }: Election): Playhead {
  const { from } = findElection(run, { event: startEvent + 1, us });
  const hasSettled = listOutcomes(run, from.event + 1, startEvent).length > 0;
  return hasSettled ? { event: startEvent, us } : from;
}
