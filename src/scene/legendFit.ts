/**
 * Decides which legend entries fit on the legend's lines. The page and exported images share this
 * layout.
 */

export interface LegendRoom {
  readonly width: number;
  readonly lines: number;
  /** Horizontal gap between entries, in px. */
  readonly gap: number;
  /** Width reserved at the end of the last line when some entries are omitted. */
  readonly morePx: number;
}

export interface Fitted {
  readonly index: number;
  readonly x: number;
  readonly line: number;
}

/**
 * Lays out entries of the given widths in order. If they do not all fit, each takes the first line
 * with enough space, and one that is too wide is skipped in favor of later ones.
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
