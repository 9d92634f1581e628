/** Tests how times are written in reports. */
import { expect, it } from 'vitest';
import { formatRoundedMs } from './textFormats';

it('rounds times, unless they would look equal or zero', () => {
  expect(formatRoundedMs(962.847)).toBe('962.8 ms');
  expect(formatRoundedMs(149.97)).toBe('150 ms');
  expect(formatRoundedMs(149.97, 150)).toBe('149.97 ms');
  expect(formatRoundedMs(150, 149.97)).toBe('150 ms');
  expect(formatRoundedMs(0.001)).toBe('0.001 ms');
});
