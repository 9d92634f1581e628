/** Translates the texts of cards and panels, and fits them into their space. */
import type { RecordText } from '../../engine/protocol';
import { MIN_FONT_PX, estimateTextWidth, fitFontPx } from '../fontMetrics';
import type { Box, StageViewOptions, TextMark } from '../types';

/** A text before it is placed. `fontPx` is the size that it gets if there is room. */
export interface StyledText extends Omit<TextMark, 'x' | 'y'> {
  /** True to leave the text out rather than shorten it. */
  readonly isOptional?: boolean;
}

/** In font sizes. */
const LINE_HEIGHT = 1.25;

export const formatRecordText = (
  text: RecordText | undefined,
  words: StageViewOptions['words'],
): string => (typeof text === 'object' ? words(text.key, text.values) : (text ?? ''));

export const measureText = (line: StyledText | undefined): number =>
  line ? estimateTextWidth(line.text, line.fontPx, line.isBold) : 0;

/** Shrinks a text to a width, and then cuts out its middle, because names differ at either end. */
function fitText(line: StyledText, width: number): StyledText {
  const fitted = { ...line, fontPx: fitFontPx(line.text, line.fontPx, line.isBold, width) };
  for (let kept = line.text.length - 2; fitted.text !== '' && measureText(fitted) > width; kept--)
    fitted.text =
      kept < 2 || line.isOptional
        ? ''
        : `${line.text.slice(0, (kept + 1) >> 1)}…${line.text.slice(-(kept >> 1))}`;
  return fitted;
}

/** Centers lines vertically in a box. They shrink to fit, and the last ones are left out if necessary. */
export function stackTexts(box: Box, ...lines: readonly StyledText[]): readonly TextMark[] {
  const kept = lines
    .map((line) => fitText(line, box.w))
    .filter(({ text }) => text !== '')
    .slice(0, Math.max(0, box.h / LINE_HEIGHT / MIN_FONT_PX));
  const least = kept.length * MIN_FONT_PX;
  const extra = kept.reduce((sum, { fontPx }) => sum + fontPx, -least);
  const share = extra > 0 ? Math.min(1, (box.h / LINE_HEIGHT - least) / extra) : 1;
  let bottom = box.y + (box.h - (least + share * extra) * LINE_HEIGHT) / 2;
  return kept.map((line) => {
    const size = MIN_FONT_PX + share * (line.fontPx - MIN_FONT_PX);
    bottom += size * LINE_HEIGHT;
    const x = box.x + box.w * { start: 0, middle: 0.5, end: 1 }[line.align ?? 'start'];
    return { ...line, fontPx: Math.floor(size), x, y: bottom - (size * LINE_HEIGHT) / 2 };
  });
}

/** Breaks a text that is too wide at the space nearest to its middle, if the box has room for two lines. */
export function wrapText(line: StyledText, { w, h }: Box): readonly StyledText[] {
  const { text } = line;
  const isTooWide = measureText({ ...line, fontPx: MIN_FONT_PX + 1 }) > w;
  if (!isTooWide || h < 2 * LINE_HEIGHT * MIN_FONT_PX) return [line];
  const [at] = Array.from(text.matchAll(/ /g), ({ index }) => index).sort(
    (a, b) => Math.abs(2 * a - text.length) - Math.abs(2 * b - text.length),
  );
  if (at === undefined) return [line];
  const fontPx = Math.min(line.fontPx, MIN_FONT_PX + 1);
  return [text.slice(0, at), text.slice(at + 1)].map((half) => ({ ...line, fontPx, text: half }));
}

/** Returns the part of a box between two x coordinates. */
export const sliceBox = (box: Box, from: number, to = box.x + box.w): Box => ({
  ...box,
  x: from,
  w: to - from,
});
