/** The only look-ahead that a step needs: at most one maximum network delay. */
import type { Micros } from '../../../engine/protocol';
import { findStepOfNews } from '../../../narration/steps/importantSteps';
import { getStepCompleteUs } from '../../../narration/steps/stepList';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import type { Session } from '../../../session/types';

const MAX_EVENTS_AHEAD = 20_000;

/** Simulates until the step that has the last of `events` events can no longer grow. */
export function completeStep(session: Session, events: number): void {
  const step = findStepOfNews(session, { event: events });
  if (step === null) return;
  // A command ends the step, and the leader bar should not show it early.
  const next = session.commands.find(({ us, command }) => us > step.us && !command.after);
  const limits: readonly Micros[] = [
    getStepCompleteUs(session, step),
    (next?.us ?? Infinity) - 1,
    getRunEndUs(session.scenario) ?? Infinity,
  ];
  session.computeTo(Math.min(...limits), MAX_EVENTS_AHEAD);
}
