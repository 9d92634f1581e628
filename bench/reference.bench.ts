/** Measures the reference loop, which all other times are compared with. */
import { measureNsPerEvent } from './measure';
import type { Bench } from './types';
import { runReference } from './reference';

const EVENTS = 1_500_000;

export function measureReferenceNs(): number {
  return measureNsPerEvent(() => {
    const run = runReference(EVENTS);
    if (run.hasSafetyViolation || run.elections === 0)
      throw new Error('the reference loop elected no leader, or two in one term');
    return run.events;
  });
}

/** Its ratio to the reference shows how much the machine's speed varies. */
export const bench: Bench = {
  name: 'reference',
  run: () => [{ id: 'reference', value: measureReferenceNs(), unit: 'ns/event' }],
};
