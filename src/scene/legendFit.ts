/** Which entries of the legend have room on its lines: the same on the page and in a picture that is taken along. */

export interface LegendRoom {
  readonly width: number;
  readonly lines: number;
  /** Between two entries. */
  readonly gap: number;
  /** Kept free at the end of the last line, where some are left out. */
  readonly morePx: number;
}

export interface Fitted {
  readonly index: number;
  readonly x: number;
  readonly line: number;
}

/** Entries of these widths in their order; one that is too wide for what is left gives way to later ones. */
export function fitEntries(widths: readonly number[], room: LegendRoom): readonly Fitted[] {
  const all = flow(widths, room, 0);
  return all.length === widths.length ? all : flow(widths, room, room.morePx);
}

function flow(
  widths: readonly number[],
  { width, lines, gap }: LegendRoom,
  keptPx: number,
): readonly Fitted[] {
  const endOf = (line: number): number => (line === lines - 1 ? width - keptPx : width);
  const fitted: Fitted[] = [];
  let [x, line] = [0, 0];
  for (const [index, wide] of widths.entries()) {
    if (index > 0 && x + wide > endOf(line)) {
      if (line + 1 >= lines || wide > endOf(line + 1)) continue;
      [x, line] = [0, line + 1];
    }
    fitted.push({ index, x, line });
    x += wide + gap;
  }
  return fitted;
}
