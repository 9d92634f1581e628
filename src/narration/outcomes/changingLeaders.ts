/** Recognizes a cluster whose leader keeps changing without a fault, as when its timeouts are too short. */
import { RUN_START, listLeaderChanges } from '../../measure/statusHistory';
import { getSettleUs } from '../../session/settleTime';
import type { Playhead, RunView } from '../../session/types';

const MIN_CHANGES = 5;

/** Returns the first command of the last instant that has one, apart from clients' requests. */
function findLastCommand({ commands }: RunView, to: Playhead): Playhead {
  const done = commands
    .flatMap(({ command, outcome }) =>
      outcome?.effect === 'done' && command.do !== 'request' ? outcome : [],
    )
    .filter(({ event }) => event < to.event)
    .sort((a, b) => a.event - b.event);
  return [RUN_START, ...done].find(({ us }) => us === done.at(-1)?.us) ?? RUN_START;
}

/**
 * True if the leader has often changed since the last command, and still changes faster than the cluster
 * settles. A few changes within one election do not count.
 */
export function hasChangingLeaders(run: RunView, to: Playhead): boolean {
  if (run.statusChanges.length <= MIN_CHANGES) return false;
  const changes = listLeaderChanges(run.statusChanges, { from: findLastCommand(run, to), to });
  if (changes.length < MIN_CHANGES) return false;
  const { algorithm, delayUs } = run;
  const settleUs = getSettleUs({ algorithm, delayUs, world: run.step(to.event - 1).world });
  const [first, last] = [changes[0]!, changes.at(-1)!];
  return last - first > 2 * settleUs && to.us - last < settleUs;
}
