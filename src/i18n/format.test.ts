/** Tests that the fast formatting path gives the same results as `Intl.NumberFormat`. */
import { expect, it } from 'vitest';
import { formatClock, formatTime, formatNumber } from './format';

const createEnglishFormat = (minDecimals: number, maxDecimals: number): Intl.NumberFormat =>
  new Intl.NumberFormat('en', {
    minimumFractionDigits: minDecimals,
    maximumFractionDigits: maxDecimals,
  });

it('formats times in the first two seconds like Intl.NumberFormat', () => {
  const [timeFormat, clockFormat] = [createEnglishFormat(0, 1), createEnglishFormat(1, 1)];
  const mismatches: string[] = [];
  for (let us = 0; us < 2_000_000; us += 50) {
    const actual = `${formatTime(us, 'en')}, ${formatClock(us, 'en')}`;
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

it('uses Intl.NumberFormat for other languages', () => {
  expect(formatNumber(2.5, 1, 'de')).toBe('2,5');
});
