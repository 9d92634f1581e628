/** Tests which legend entries are shown during playback, and in which order. */
import { expect, it } from 'vitest';
import type { StageLegendContent } from '../../../drawing/legend/buildLegend';
import { mergeLegendEntries } from './legendEntries';

const createLegend = (
  legend: StageLegendContent['legend'],
  legendWords = {},
): StageLegendContent => ({
  legend,
  legendWords,
  legendInitials: {},
  unlabeled: legend,
});

const getKeys = (entries: ReturnType<typeof mergeLegendEntries>): readonly string[] =>
  entries.map(({ key }) => key);

const FULL = ['leader', 'countdown', 'request', 'tick'] as const;

it('shows the four most important entries in a fixed order', () => {
  const before = mergeLegendEntries([], createLegend(FULL), 0);
  const after = mergeLegendEntries(before, createLegend(['split', 'countdown', 'tie']), 100);
  expect(getKeys(after)).toEqual(['leader', 'split', 'countdown', 'request']);
});

it('keeps an entry whose mark has disappeared while there is room', () => {
  const before = mergeLegendEntries([], createLegend(['countdown', 'tick']), 0);
  const after = mergeLegendEntries(before, createLegend(['countdown']), 60_000);
  expect(getKeys(after)).toEqual(['countdown', 'tick']);
});

it('gives the place of a long-gone mark to a less important one', () => {
  const before = mergeLegendEntries([], createLegend(FULL), 0);
  const now = createLegend(['leader', 'countdown', 'tick', 'tie']);
  expect(getKeys(mergeLegendEntries(before, now, 2999))).toEqual(FULL);
  expect(getKeys(mergeLegendEntries(before, now, 3000))).toEqual(now.legend);
});

it('does not alternate between the texts of a mark with several meanings', () => {
  const before = mergeLegendEntries([], createLegend(['tick'], { tick: 'Ping' }), 0);
  const touch = createLegend(['tick'], { tick: 'Touch' });
  expect(mergeLegendEntries(before, touch, 500)[0]?.of.legendWords.tick).toBe('Ping');
  expect(mergeLegendEntries(before, touch, 3000)[0]?.of.legendWords.tick).toBe('Touch');
});

it('keeps the label of a lingering entry', () => {
  const before = mergeLegendEntries([], createLegend(['request'], { request: 'word.vote' }), 0);
  expect(mergeLegendEntries(before, createLegend([]), 100)[0]?.of.legendWords.request).toBe(
    'word.vote',
  );
});
