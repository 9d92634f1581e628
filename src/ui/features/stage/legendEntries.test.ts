/** Tests which legend entries are shown during playback, and in which order. */
import { expect, it } from 'vitest';
import type { Explained } from '../../../scene/legend';
import { staying } from './legendEntries';

const picture = (legend: Explained['legend'], legendWords = {}): Explained => ({
  legend,
  legendWords,
  legendInitials: {},
  legendLetters: {},
});

const keysOf = (entries: ReturnType<typeof staying>): readonly string[] =>
  entries.map(({ key }) => key);

it("puts urgent entries first and removes them as soon as they no longer apply", () => {
  const before = staying([], picture(['leader', 'tick', 'countdown']), 0);
  expect(keysOf(before)).toEqual(['leader', 'tick', 'countdown']);
  const split = staying(before, picture(['split', 'countdown', 'request']), 100);
  expect(keysOf(split)).toEqual(['split', 'tick', 'countdown', 'request']);
});

it("keeps an entry in place for four seconds after its mark disappears", () => {
  const before = staying([], picture(['tick', 'countdown']), 0);
  expect(keysOf(staying(before, picture(['countdown']), 3999))).toEqual(['tick', 'countdown']);
  expect(keysOf(staying(before, picture(['countdown']), 4000))).toEqual(['countdown']);
});

it("keeps the label of a lingering entry", () => {
  const before = staying([], picture(['request'], { request: 'word.vote' }), 0);
  expect(staying(before, picture([]), 100)[0]?.of.legendWords.request).toBe('word.vote');
});
