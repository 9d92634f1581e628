/** Wraps text that is partly bold, since SVG does not wrap text itself. */
import { estimateTextWidth } from '../../drawing/fontMetrics';
import type { TextLine, TextPart } from '../../narration/steps/textLine';

/** Breaks at spaces, and inside a word only if the word is wider than a line. */
export function wrapStyledText(parts: TextLine, sizePx: number, width: number): TextLine[] {
  const lines: TextPart[][] = [[]];
  let used = 0;
  for (const { text, isBold } of parts) {
    const measure = (piece: string): number => estimateTextWidth(piece, sizePx, isBold);
    const pieces = text
      .split(/(?<= )/)
      .flatMap((word) => (measure(word) > width ? Array.from(word) : word));
    for (const piece of pieces) {
      if (used > 0 && used + measure(piece.trimEnd()) > width) {
        lines.push([]);
        used = 0;
      }
      const line = lines.at(-1)!;
      const joined = line.at(-1)?.isBold === isBold ? line.pop()!.text : '';
      line.push({ text: joined + piece, isBold });
      used += measure(piece);
    }
  }
  return lines;
}
