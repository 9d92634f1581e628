/** Fits the algorithm's main rule into the middle of the disc. */
import type { Presentation } from '../engine/protocol';
import { MIN_FONT_PX, estimateTextWidth } from './fontMetrics';
import { doesSegmentIntersectBox } from './geometry';
import type { NodeLayout } from './layout/nodeLayout';
import type { CenterTextMark, StageScene, StageViewOptions, TextMark } from './types';

const TITLE_PX = 21;
const DETAIL_PX = 16;
const LINE_HEIGHT = 26;

/** Lines that would be too small are left out, and the text fades while anything crosses it. */
export function buildCenterTextMark(
  { centerText }: Presentation,
  { table, clearance, partitionGap, positions }: NodeLayout,
  { messages, ties }: Pick<StageScene, 'messages' | 'ties'>,
  words: StageViewOptions['words'],
): CenterTextMark | null {
  if (centerText === undefined || partitionGap !== null || positions.size < 3) return null;
  const room = 1.9 * (table.radius * table.wide - clearance);
  const fit = (text: string, largestPx: number, isBold: boolean): Omit<TextMark, 'y'> => {
    const fontPx = Math.min(largestPx, Math.floor(room / estimateTextWidth(text, 1, isBold)));
    return { text, fontPx, isBold, x: table.x - estimateTextWidth(text, fontPx, isBold) / 2 };
  };
  const lines = [
    fit(words(centerText.title), TITLE_PX, true),
    fit(words(centerText.detail), DETAIL_PX, false),
  ].filter(({ fontPx }) => fontPx >= MIN_FONT_PX);
  if (lines.length === 0) return null;
  const x = Math.min(...lines.map((line) => line.x));
  const h = lines.length * LINE_HEIGHT;
  const box = { x, y: table.y - h / 2, w: 2 * (table.x - x), h };
  return {
    lines: lines.map((line, row) => ({ ...line, y: box.y + (row + 0.5) * LINE_HEIGHT })),
    isFaded:
      messages.some(
        ({ form, leaves, meets }) => form !== 'tick' && doesSegmentIntersectBox(leaves, meets, box),
      ) ||
      ties.some(
        ({ start, bend, end }) =>
          doesSegmentIntersectBox(start, bend, box) || doesSegmentIntersectBox(bend, end, box),
      ),
  };
}
