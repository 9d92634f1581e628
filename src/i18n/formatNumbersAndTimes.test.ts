/** Tests the units of long times, and that the fast formatting path gives the same results as `Intl.NumberFormat`. */
import { expect, it } from 'vitest';
import {
  formatLeaderBarAxisTick,
  formatPlaybackClockTime,
  formatTime,
  formatNumber,
} from './formatNumbersAndTimes';

const createEnglishFormat = (minDecimals: number, maxDecimals: number): Intl.NumberFormat =>
  new Intl.NumberFormat('en', {
    minimumFractionDigits: minDecimals,
    maximumFractionDigits: maxDecimals,
  });

it('formats times in the first two seconds like Intl.NumberFormat', () => {
  const [timeFormat, clockFormat] = [createEnglishFormat(0, 1), createEnglishFormat(1, 1)];
  const mismatches: string[] = [];
  for (let us = 0; us < 2_000_000; us += 50) {
    const actual = `${formatTime(us, 'en')}, ${formatPlaybackClockTime(us, 'en')}`;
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
  [9_999_960, '10 s', '10.0000 s'],
  [12_345_600, '12.3456 s', '12.3456 s'],
  [59_999_990, '1:00 min', '1:00.0000'],
  [1_131_872_500, '18:51.8725 min', '18:51.8725'],
  [3_605_500_000, '60:05.5 min', '60:05.5000'],
])('formats %i us as %s, and as %s on the clock', (us, time, clock) => {
  expect([formatTime(us, 'en'), formatPlaybackClockTime(us, 'en')]).toEqual([time, clock]);
});

it('gives all ticks of an axis the same unit', () => {
  const format = (ticks: readonly number[]): readonly string[] =>
    ticks.map((us) => formatLeaderBarAxisTick(us, ticks.at(-1) ?? 0, 'en'));
  expect(format([0, 400_000, 800_000])).toEqual(['0', '400 ms', '800 ms']);
  expect(format([0, 500_000, 1_000_000])).toEqual(['0', '0.5 s', '1 s']);
  expect(format([60_000_000, 600_000_000])).toEqual(['1 min', '10 min']);
});

it('uses Intl.NumberFormat for other languages', () => {
  expect(formatNumber(2.5, 1, 'de')).toBe('2,5');
});
