/** Tests how times are written in reports. */
import { expect, it } from 'vitest';
import { formatRoundedTime } from './textFormats';

it('rounds times, unless they would look equal or zero', () => {
  expect(formatRoundedTime(962.847)).toBe('962.8 ms');
  expect(formatRoundedTime(149.97)).toBe('150 ms');
  expect(formatRoundedTime(149.97, 'ms', 150)).toBe('149.97 ms');
  expect(formatRoundedTime(150, 'ms', 149.97)).toBe('150 ms');
  expect(formatRoundedTime(0.001)).toBe('0.001 ms');
});
