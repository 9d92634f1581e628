/** Creates a link to the first step that matches a predicate, by running a session in Node. */
import { loadAlgorithm } from '../../src/algorithms/registry';
import type { Step } from '../../src/engine/protocol';
import type { Scenario } from '../../src/scenario/types';
import { createSession } from '../../src/session/createSession';
import { linkTo } from './moments';

/** Bounds the search for a step. */
const MOST_EVENTS = 20_000;

export interface StepAt {
  /** The event's number. The link opens just after this event. */
  readonly number: number;
  readonly step: Step;
  readonly fragment: string;
}

/** Throws if no step matches. */
export async function stepAt(scenario: Scenario, is: (step: Step) => boolean): Promise<StepAt> {
  const algorithm = await loadAlgorithm(scenario.algorithm);
  if (algorithm === null) throw new Error(`no algorithm ${scenario.algorithm}`);
  const session = createSession(scenario, algorithm, undefined, () => []);
  while (session.playhead.event < MOST_EVENTS && session.stepForward()) {
    const number = session.playhead.event - 1;
    const step = session.step(number);
    if (!is(step)) continue;
    const at = { event: number + 1, hash: session.hashAt() };
    return { number, step, fragment: await linkTo(scenario, at) };
  }
  throw new Error('the run has no such step');
}

export function applied(step: Step, rule: string): boolean {
  return step.effects.some((effect) => effect.do === 'rule' && effect.id === rule);
}
