/** Measures the reference loop, which all other rates are compared with. */
import { measureBestRate } from './measure';
import type { Bench } from './types';
import { runReference } from './reference';

const EVENTS = 2_000_000;

export const bench: Bench = {
  name: 'reference',
  run: () => {
    const value = measureBestRate(() => {
      const run = runReference(EVENTS);
      if (run.hasSafetyViolation || run.elections === 0)
        throw new Error('the reference loop elected no leader, or two in one term');
      return run.events;
    });
    return [{ id: 'reference', value, unit: 'events/s' }];
  },
};
