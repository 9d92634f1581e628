/** Tests the units of long times, and that the fast formatting path gives the same results as `Intl.NumberFormat`. */
import { describe, expect, it } from 'vitest';
import { formatNumber } from './formatNumber';
import { getTimeFormatter } from './timeFormatter';

const times = getTimeFormatter({});

const createEnglishFormat = (minDecimals: number, maxDecimals: number): Intl.NumberFormat =>
  new Intl.NumberFormat('en', {
    minimumFractionDigits: minDecimals,
    maximumFractionDigits: maxDecimals,
  });

it('formats times in the first two seconds like Intl.NumberFormat', () => {
  const [timeFormat, clockFormat] = [createEnglishFormat(0, 1), createEnglishFormat(1, 1)];
  const mismatches: string[] = [];
  for (let us = 0; us < 2_000_000; us += 50) {
    const actual = `${times.instant(us)}, ${times.clock(us)}`;
    const expected = `${timeFormat.format(us / 1000)} ms, ${clockFormat.format(us / 1000)} ms`;
    if (actual !== expected) mismatches.push(`${actual}, not ${expected}`);
  }
  expect(mismatches).toEqual([]);
});

it('formats integers and fractions like Intl.NumberFormat', () => {
  for (const decimals of [0, 1, 2, 4]) {
    const format = createEnglishFormat(0, decimals);
    for (let value = -5; value < 1200; value += 0.25) {
      expect(formatNumber(value, decimals, 'en')).toBe(format.format(value));
    }
  }
});

it.each([
  [9_999_900, '9,999.9 ms', '9,999.9 ms'],
  [9_999_960, '10 s', '10,000.0 ms'],
  [12_345_600, '12,345.6 ms', '12,345.6 ms'],
  [59_999_990, '1 min 0 s', '1:00.0000'],
  [1_131_872_500, '18 min 51.8725 s', '18:51.8725'],
  [120_000_400, '2 min 0.0004 s', '2:00.0004'],
  [3_605_500_000, '60 min 5.5 s', '60:05.5000'],
])('formats %i us as %s, and as %s on the clock', (us, time, clock) => {
  expect([times.instant(us), times.clock(us)]).toEqual([time, clock]);
});

it('gives all ticks of an axis the same unit', () => {
  const format = (ticks: readonly number[]): readonly string[] =>
    ticks.map((us) => times.axis(us, ticks.at(-1) ?? 0));
  expect(format([0, 400_000, 800_000])).toEqual(['0', '400 ms', '800 ms']);
  expect(format([0, 500_000, 1_000_000])).toEqual(['0', '0.5 s', '1 s']);
  expect(format([60_000_000, 600_000_000])).toEqual(['1 min', '10 min']);
});

it('uses Intl.NumberFormat for other languages', () => {
  expect(formatNumber(2.5, 1, 'de')).toBe('2,5');
});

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
    expect(times.fineAxis(us, stepUs, lastUs)).toBe(expected);
  });
});

describe('durations', () => {
  it.each([
    [10_000, '10 ms'],
    [351_234, '351.2 ms'],
    [1_240_000, '1,240 ms'],
    [10_611_800, '10.6 s'],
    [2_000_000, '2 s'],
    [32_000_000, '32 s'],
    [3_600_000_000, '60 min'],
  ])('%i us: %s', (us, expected) => {
    expect(times.duration(us)).toBe(expected);
  });
});

it('never shows textbook time in seconds', () => {
  const { instant, duration, column, axis } = getTimeFormatter({ timing: 'textbook' });
  expect([instant(1000), duration(20e6), column(20_000, 's'), axis(2e6, 20e6)]).toEqual([
    '1 delay',
    '20,000 delays',
    '20,000 delays',
    '2,000 delays',
  ]);
});
