/** Tests which legend entries fit on the legend's lines. */
import { describe, expect, it } from 'vitest';
import { layoutLegendEntries } from './legendLayout';

const SPACE = { width: 100, lines: 2, gap: 10 };
const formatLayout = (widths: readonly number[]): string =>
  layoutLegendEntries(widths, SPACE)
    .map(({ index, line }) => `${index}:${line}`)
    .join(' ');

describe('layoutLegendEntries', () => {
  it('uses the full width of each line when all entries fit', () => {
    expect(formatLayout([40, 50, 100])).toBe('0:0 1:0 2:1');
  });

  it('skips an entry that does not fit and keeps the order of the rest', () => {
    expect(formatLayout([40, 60, 90, 20])).toBe('0:0 1:1 3:1');
  });

  it('skips an entry that is wider than a line', () => {
    expect(formatLayout([150, 20])).toBe('1:0');
  });
});
