/** Measures the yardstick, the reference loop that all other rates are compared with. */
import { measureBestRate } from './measure';
import type { Bench } from './types';
import { runYardstick } from './yardstick';

const EVENTS = 2_000_000;

export const bench: Bench = {
  name: 'yardstick',
  run: () => {
    const value = measureBestRate(() => {
      const run = runYardstick(EVENTS);
      if (run.hasSafetyViolation || run.elections === 0)
        throw new Error('the yardstick elected no leader, or two in one term');
      return run.events;
    });
    return [{ id: 'yardstick', value, unit: 'events/s' }];
  },
};
