/** What a user's program did in one event. */
import type { PseudocodeRule } from '../engine/protocol';
import type { RunView } from './types';

/** Returns the lines that the program logged. Empty for a built-in algorithm. */
export function getProgramOutput(run: RunView, event: number): readonly string[] {
  if (run.algorithm.program === undefined) return [];
  return run.step(event).effects.flatMap((effect) => (effect.do === 'note' ? [effect.text] : []));
}

/** Returns the handlers that ran, each with its name (`id`) and its `sourceLines`. */
export function getProgramHandlers(run: RunView, event: number): readonly PseudocodeRule[] {
  const applied = run
    .step(event)
    .effects.flatMap((effect) => (effect.do === 'rule' ? [effect.id] : []));
  return run.algorithm.rules.filter(({ id }) => applied.includes(id));
}
