/** What the line under the stage tells while the run plays, and in which order. */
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

it('tells news before all that was there, and no longer than it is true', () => {
  const before = staying([], picture(['leader', 'tick', 'countdown']), 0);
  expect(keysOf(before)).toEqual(['leader', 'tick', 'countdown']);
  const split = staying(before, picture(['split', 'countdown', 'request']), 100);
  expect(keysOf(split)).toEqual(['split', 'tick', 'countdown', 'request']);
});

it('keeps what has gone in its place for four seconds', () => {
  const before = staying([], picture(['tick', 'countdown']), 0);
  expect(keysOf(staying(before, picture(['countdown']), 3999))).toEqual(['tick', 'countdown']);
  expect(keysOf(staying(before, picture(['countdown']), 4000))).toEqual(['countdown']);
});

it('leaves its words to what has gone', () => {
  const before = staying([], picture(['request'], { request: 'word.vote' }), 0);
  expect(staying(before, picture([]), 100)[0]?.of.legendWords.request).toBe('word.vote');
});
