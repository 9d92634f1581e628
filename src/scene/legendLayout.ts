/**
 * Decides which legend entries fit on the legend's lines. The page and exported images share this
 * layout.
 */

export interface LegendSpace {
  readonly width: number;
  readonly lines: number;
  /** Horizontal gap between entries, in px. */
  readonly gap: number;
  /** Width reserved at the end of the last line when some entries are omitted. */
  readonly morePx: number;
}

export interface LegendEntryPosition {
  readonly index: number;
  readonly x: number;
  readonly line: number;
}

/**
 * Lays out entries of the given widths in order. If they do not all fit, each takes the first line
 * with enough space, and one that is too wide is skipped in favor of later ones.
 */
export function layoutLegendEntries(
  widths: readonly number[],
  space: LegendSpace,
): readonly LegendEntryPosition[] {
  const all = flowEntries(widths, space, false);
  return all.length === widths.length ? all : flowEntries(widths, space, true);
}

function flowEntries(
  widths: readonly number[],
  { width, lines, gap, morePx }: LegendSpace,
  isOverflowing: boolean,
): readonly LegendEntryPosition[] {
  const usedWidths = new Array<number>(lines).fill(0);
  const positions: LegendEntryPosition[] = [];
  for (const [index, entryWidth] of widths.entries()) {
    const first = isOverflowing ? 0 : (positions.at(-1)?.line ?? 0);
    const hasRoom = (x: number, line: number): boolean =>
      line >= first &&
      x + entryWidth <= (isOverflowing && line === lines - 1 ? width - morePx : width);
    const line = index === 0 ? 0 : usedWidths.findIndex(hasRoom);
    const x = usedWidths[line];
    if (x === undefined) continue;
    positions.push({ index, x, line });
    usedWidths[line] = x + entryWidth + gap;
  }
  return positions;
}
