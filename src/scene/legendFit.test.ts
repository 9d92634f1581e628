/** Shows which entries of a legend find room on its lines. */
import { describe, expect, it } from 'vitest';
import { fitEntries } from './legendFit';

const ROOM = { width: 100, lines: 2, gap: 10, morePx: 30 };
const linesOf = (widths: readonly number[]): string =>
  fitEntries(widths, ROOM)
    .map(({ index, line }) => `${index}:${line}`)
    .join(' ');

describe('the lines of the legend', () => {
  it('are used to their end where all entries fit', () => {
    expect(linesOf([40, 50, 100])).toBe('0:0 1:0 2:1');
  });

  it('do not stay empty for one entry that is too wide', () => {
    expect(linesOf([40, 90, 30, 60, 20])).toBe('0:0 2:0 3:1');
  });

  it('take later entries into the first one where some are left out', () => {
    expect(linesOf([40, 60, 90, 20])).toBe('0:0 1:1 3:0');
  });

  it('always have the first entry', () => {
    expect(linesOf([150, 20])).toBe('0:0 1:1');
  });
});
