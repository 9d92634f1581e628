/** Tests which inputs are accepted as an event number. */
import { expect, it } from 'vitest';
import { parseEventNumber } from './parseEventNumber';

it('parses an event number with or without digit grouping', () => {
  expect(['0', ' 1204 ', '1,204', '1 204'].map((text) => parseEventNumber(text, 2000))).toEqual([
    0, 1204, 1204, 1204,
  ]);
  expect(
    ['', '-1', '1.5', '1,20', 'x', '30000'].map((text) => parseEventNumber(text, 2000)),
  ).toEqual(Array(6).fill(null));
});
