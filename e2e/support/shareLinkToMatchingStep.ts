/**
 * Creates a share link to the first simulation step that matches a predicate. The simulation runs
 * in Node.js.
 */
import { loadAlgorithm } from '../../src/algorithms/registry';
import type { Step } from '../../src/engine/protocol';
import type { Scenario } from '../../src/scenario/types';
import { createSession } from '../../src/session/createSession';
import type { RunMomentWithShareLink } from './runMomentShareLinks';
import { createShareLink } from './runMomentShareLinks';

/** The maximum number of events to simulate while searching for a matching step. */
const MAX_EVENTS = 20_000;

/** The moment just after a step. */
export interface StepWithShareLink extends RunMomentWithShareLink {
  readonly step: Step;
}

/**
 * Returns the first simulation step that matches the predicate, with a share link to it. Throws if
 * no step matches.
 */
export async function findFirstMatchingStep(
  scenario: Scenario,
  predicate: (step: Step) => boolean,
): Promise<StepWithShareLink> {
  const algorithm = await loadAlgorithm(scenario.algorithm);
  if (algorithm === null) throw new Error(`no algorithm ${scenario.algorithm}`);
  const session = createSession(scenario, algorithm, undefined, () => []);
  while (session.playhead.event < MAX_EVENTS && session.stepForward()) {
    const number = session.playhead.event - 1;
    const step = session.step(number);
    if (!predicate(step)) continue;
    const at = { event: number + 1, hash: session.hashAt() };
    return {
      scenario,
      ...at,
      us: step.event.us,
      step,
      fragment: await createShareLink(scenario, at),
    };
  }
  throw new Error('the run has no such step');
}

export function hasStepAppliedRule(step: Step, rule: string): boolean {
  return step.effects.some((effect) => effect.do === 'rule' && effect.id === rule);
}
