/** Tests that the fast formatting path gives the same results as `Intl.NumberFormat`. */
import { expect, it } from 'vitest';
import { clock, instant, number } from './format';

const english = (least: number, most: number): Intl.NumberFormat =>
  new Intl.NumberFormat('en', { minimumFractionDigits: least, maximumFractionDigits: most });

it("formats times in the first two seconds like Intl.NumberFormat", () => {
  const [read, ticking] = [english(0, 1), english(1, 1)];
  const wrong: string[] = [];
  for (let us = 0; us < 2_000_000; us += 50) {
    const found = `${instant(us, 'en')}, ${clock(us, 'en')}`;
    const wanted = `${read.format(us / 1000)} ms, ${ticking.format(us / 1000)} ms`;
    if (found !== wanted) wrong.push(`${found}, not ${wanted}`);
  }
  expect(wrong).toEqual([]);
});

it("formats integers and fractions like Intl.NumberFormat", () => {
  for (const decimals of [0, 1, 2, 4]) {
    const format = english(0, decimals);
    for (let value = -5; value < 1200; value += 0.25) {
      expect(number(value, decimals, 'en')).toBe(format.format(value));
    }
  }
});

it("uses Intl.NumberFormat for other languages", () => {
  expect(number(2.5, 1, 'de')).toBe('2,5');
});
