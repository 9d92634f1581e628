/**
 * Tests that times and durations are formatted with a unit and only as precisely as the ticks
 * require.
 */
import { describe, expect, it } from 'vitest';
import { formatZoomedAxisTick } from '../../../i18n/formatAxisTick';
import { formatTimeSpan } from './timelineDescriptions';

describe('axis labels', () => {
  it.each([
    [0, 20_000, 100_000, '0'],
    [812_000, 1_000, 820_000, '812 ms'],
    [812_500, 500, 820_000, '812.5 ms'],
    [1_250_000, 50_000, 1_500_000, '1,250 ms'],
    [7_500_000, 500_000, 9_000_000, '7.5 s'],
    [9_950_000, 50_000, 10_200_000, '9.95 s'],
    [1_131_850_000, 50_000, 1_132_000_000, '18:51.85 min'],
    [1_800_000_000, 600_000_000, 3_600_000_000, '30:00 min'],
  ])('%i us, ticks every %i us up to %i us: %s', (us, stepUs, lastUs, expected) => {
    expect(formatZoomedAxisTick(us, stepUs, lastUs, 'en')).toBe(expected);
  });
});

describe('time spans', () => {
  it.each([
    [10_000, '10 ms'],
    [351_234, '351 ms'],
    [2_000_000, '2,000 ms'],
    [32_000_000, '32 s'],
    [3_600_000_000, '60 min'],
  ])('%i us: %s', (us, expected) => {
    expect(formatTimeSpan(us, 'en')).toBe(expected);
  });
});
