/** Shows what may be typed as a number of events. */
import { expect, it } from 'vitest';
import { eventIn } from './places';

it('reads a number of events, grouped or not', () => {
  expect(['0', ' 1204 ', '1,204', '1 204'].map((text) => eventIn(text, 2000))).toEqual([
    0, 1204, 1204, 1204,
  ]);
  expect(['', '-1', '1.5', '1,20', 'x', '30000'].map((text) => eventIn(text, 2000))).toEqual(
    Array(6).fill(null),
  );
});
