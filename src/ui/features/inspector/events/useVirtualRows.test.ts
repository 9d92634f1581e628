/** Tests row positions in virtualized lists of any length. */
import { describe, expect, it } from 'vitest';
import { computeVirtualRows } from './useVirtualRows';

describe('a list that fits', () => {
  it('stacks rows and renders a few beyond each edge', () => {
    const { heightPx, placed, first, last } = computeVirtualRows(1000, 32, 3200, 320);
    expect([heightPx, first, last]).toEqual([32_000, 100, 109]);
    expect(placed[0]).toEqual({ line: 94, topPx: 94 * 32 });
    expect(placed.at(-1)?.line).toBe(115);
  });

  it('scrolls by one row to an adjacent row, and brings a distant row into view', () => {
    const lines = computeVirtualRows(1000, 32, 3200, 320);
    expect(lines.scrollFor(105)).toBeNull();
    expect(lines.scrollFor(99)).toBe(99 * 32);
    expect(lines.scrollFor(110)).toBe(111 * 32 - 320);
    const far = lines.scrollFor(700) ?? 0;
    const scrolled = computeVirtualRows(1000, 32, far, 320);
    expect(scrolled.first).toBeLessThanOrEqual(700);
    expect(scrolled.last).toBeGreaterThanOrEqual(700);
  });
});

describe('a list taller than a browser can draw', () => {
  const COUNT = 1_000_000;

  it('reaches both ends', () => {
    const top = computeVirtualRows(COUNT, 32, 0, 320);
    expect(top.heightPx).toBe(8_000_000);
    expect(top.placed[0]).toEqual({ line: 0, topPx: 0 });
    const end = computeVirtualRows(COUNT, 32, 8_000_000 - 320, 320);
    expect(end.placed.at(-1)?.line).toBe(COUNT - 1);
    // The last row ends at the bottom of the element.
    expect((end.placed.at(-1)?.topPx ?? 0) + 32).toBeCloseTo(8_000_000, 3);
  });

  it('can scroll to any row', () => {
    for (const line of [1, 4321, 500_000, 999_998]) {
      const to = computeVirtualRows(COUNT, 32, 0, 320).scrollFor(line);
      const scrolled = computeVirtualRows(COUNT, 32, to ?? 0, 320);
      expect(scrolled.first).toBeLessThanOrEqual(line);
      expect(scrolled.last).toBeGreaterThanOrEqual(line);
    }
  });
});
