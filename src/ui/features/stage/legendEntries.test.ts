/** Tests which legend entries are shown during playback, and in which order. */
import { expect, it } from 'vitest';
import type { LegendContent } from '../../../scene/legend';
import { mergeLegendEntries } from './legendEntries';

const createLegend = (legend: LegendContent['legend'], legendWords = {}): LegendContent => ({
  legend,
  legendWords,
  legendInitials: {},
  legendLetters: {},
});

const getKeys = (entries: ReturnType<typeof mergeLegendEntries>): readonly string[] =>
  entries.map(({ key }) => key);

it('puts urgent entries first and removes them as soon as they no longer apply', () => {
  const before = mergeLegendEntries([], createLegend(['leader', 'tick', 'countdown']), 0);
  expect(getKeys(before)).toEqual(['leader', 'tick', 'countdown']);
  const split = mergeLegendEntries(before, createLegend(['split', 'countdown', 'request']), 100);
  expect(getKeys(split)).toEqual(['split', 'tick', 'countdown', 'request']);
});

it('keeps an entry in place for four seconds after its mark disappears', () => {
  const before = mergeLegendEntries([], createLegend(['tick', 'countdown']), 0);
  expect(getKeys(mergeLegendEntries(before, createLegend(['countdown']), 3999))).toEqual([
    'tick',
    'countdown',
  ]);
  expect(getKeys(mergeLegendEntries(before, createLegend(['countdown']), 4000))).toEqual([
    'countdown',
  ]);
});

it('keeps the label of a lingering entry', () => {
  const before = mergeLegendEntries([], createLegend(['request'], { request: 'word.vote' }), 0);
  expect(mergeLegendEntries(before, createLegend([]), 100)[0]?.of.legendWords.request).toBe(
    'word.vote',
  );
});
