/** Tests which legend entries fit on the legend's lines. */
import { describe, expect, it } from 'vitest';
import { layoutLegendEntries } from './legendLayout';

const SPACE = { width: 100, lines: 2, gap: 10, morePx: 30 };
const formatLayout = (widths: readonly number[]): string =>
  layoutLegendEntries(widths, SPACE)
    .map(({ index, line }) => `${index}:${line}`)
    .join(' ');

describe('layoutLegendEntries', () => {
  it('uses the full width of each line when all entries fit', () => {
    expect(formatLayout([40, 50, 100])).toBe('0:0 1:0 2:1');
  });

  it('skips an entry that is too wide instead of leaving a line empty', () => {
    expect(formatLayout([40, 90, 30, 60, 20])).toBe('0:0 2:0 3:1');
  });

  it('fills the first line with later entries when some are omitted', () => {
    expect(formatLayout([40, 60, 90, 20])).toBe('0:0 1:1 3:0');
  });

  it('always includes the first entry', () => {
    expect(formatLayout([150, 20])).toBe('0:0 1:1');
  });
});
