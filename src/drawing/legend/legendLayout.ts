/**
 * Decides which legend entries fit on the legend's lines. The page and exported images share this
 * layout.
 */

export interface AvailableLegendSpace {
  readonly width: number;
  readonly lines: number;
  /** Horizontal gap between entries, in px. */
  readonly gap: number;
}

export interface LegendEntryPosition {
  readonly index: number;
  readonly x: number;
  readonly line: number;
}

/** Lays out entries of the given widths in order, and skips any that does not fit. */
export function layoutLegendEntries(
  widths: readonly number[],
  { width, lines, gap }: AvailableLegendSpace,
): readonly LegendEntryPosition[] {
  const positions: LegendEntryPosition[] = [];
  let [x, line] = [0, 0];
  for (const [index, entryWidth] of widths.entries()) {
    if (x + entryWidth > width) {
      if (entryWidth > width || line + 1 >= lines) continue;
      [x, line] = [0, line + 1];
    }
    positions.push({ index, x, line });
    x += entryWidth + gap;
  }
  return positions;
}
