/** Distinguishes an inclusive deadline from a timeout. The trace records both as timer events. */
import type { RunView } from '../../session/types';

/** True if the timer only yields to the messages that arrive at this instant, and has not expired. */
export function isDeadlineEvent(run: RunView, event: number): boolean {
  const { timer, sends } = run.trace.event(event);
  const rule = timer && run.algorithm.presentation.waits[timer.name]?.deadlineRule;
  // Checked first, because reading the step replays events.
  if (!rule || sends[1] > sends[0]) return false;
  return run.step(event).effects.some((effect) => effect.do === 'rule' && effect.id === rule);
}
