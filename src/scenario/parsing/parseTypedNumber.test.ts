/** Tests which typed number formats are accepted and which are ambiguous. */
import { expect, it } from 'vitest';
import {
  parseTypedNumber,
  parseTypedNumberList,
  getAmbiguousNumberReadings,
} from './parseTypedNumber';

it('parses numbers with a decimal point and thousands separators', () => {
  const typed = ['20', ' 1.5 ', '1,500', '1 500', '12,500.25', '.5', '−3', '-2.5', '1,500,000'];
  expect(typed.map(parseTypedNumber)).toEqual([
    20, 1.5, 1500, 1500, 12500.25, 0.5, -3, -2.5, 1_500_000,
  ]);
  expect(['', 'soon', '1.2.3', '1e3', '1,50,000', 'Infinity', '.'].map(parseTypedNumber)).toEqual(
    Array(7).fill(null),
  );
});

it('accepts a decimal comma when it is unambiguous', () => {
  expect(['0,125', '0,5', '1500,5'].map(parseTypedNumber)).toEqual([0.125, 0.5, 1500.5]);
});

it('returns both readings when a comma could be a decimal or thousands separator', () => {
  expect(['1,5', '−12,50', '1,5000'].map(parseTypedNumber)).toEqual([null, null, null]);
  expect(['1,5', '−12,50', '1,5000'].map(getAmbiguousNumberReadings)).toEqual([
    ['1.5', '15'],
    ['-12.50', '-1250'],
    ['1.5000', '15000'],
  ]);
  expect(['1,500', '0,5', '1.5', '15', 'soon', ''].map(getAmbiguousNumberReadings)).toEqual(
    Array(6).fill(null),
  );
});

it('splits a list at commas and leaves ambiguous items as strings', () => {
  expect(parseTypedNumberList(' 5,  7.5;x')).toEqual([5, 7.5, 'x']);
  expect(parseTypedNumberList('0,50,100')).toEqual([0, 50, 100]);
  expect(parseTypedNumberList('1000, 1 20')).toEqual([1000, 1, 20]);
  expect(parseTypedNumberList('0, 1,500')).toEqual([0, '1,500']);
});
