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

/**
 * Entries of these widths in their order. Where not all have room, each takes the first line that has some: one that is too
 * wide gives way to later ones.
 */
export function fitEntries(widths: readonly number[], room: LegendRoom): readonly Fitted[] {
  const all = flow(widths, room, false);
  return all.length === widths.length ? all : flow(widths, room, true);
}

function flow(
  widths: readonly number[],
  { width, lines, gap, morePx }: LegendRoom,
  isFull: boolean,
): readonly Fitted[] {
  const taken = new Array<number>(lines).fill(0);
  const fitted: Fitted[] = [];
  for (const [index, wide] of widths.entries()) {
    const first = isFull ? 0 : (fitted.at(-1)?.line ?? 0);
    const hasRoom = (x: number, line: number): boolean =>
      line >= first && x + wide <= (isFull && line === lines - 1 ? width - morePx : width);
    const line = index === 0 ? 0 : taken.findIndex(hasRoom);
    const x = taken[line];
    if (x === undefined) continue;
    fitted.push({ index, x, line });
    taken[line] = x + wide + gap;
  }
  return fitted;
}
