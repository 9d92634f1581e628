/**
 * Creates a share link to the first simulation step that matches a predicate. The simulation runs
 * in Node.js.
 */
import { loadAlgorithm } from '../../src/algorithms/registry';
import type { Step } from '../../src/engine/protocol';
import type { Scenario } from '../../src/scenario/types';
import { createSession } from '../../src/session/createSession';
import { createShareLink } from './runMomentShareLinks';

/** The maximum number of events to simulate while searching for a matching step. */
const MAX_EVENTS = 20_000;

export interface StepWithShareLink {
  /** The event's number. The link opens just after this event. */
  readonly number: number;
  readonly step: Step;
  readonly fragment: string;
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
    return { number, step, fragment: await createShareLink(scenario, at) };
  }
  throw new Error('the run has no such step');
}

export function hasStepAppliedRule(step: Step, rule: string): boolean {
  return step.effects.some((effect) => effect.do === 'rule' && effect.id === rule);
}
