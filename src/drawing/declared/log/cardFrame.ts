/** What the Log and Writes cards share: the sheet with its rules, and their text styles. */
import { buildBoxPath, buildTopEdgePath } from '../../records/recordShapes';
import type { StyledText } from '../../records/recordTexts';
import type { RecordContent, RecordCardMark, RecordShapeMark } from '../../records/types';
import type { Box } from '../../types';

export const CORNER_RADIUS = 14;
export const PADDING = 12;

export const bold = (text: string, fontPx: number): StyledText => ({ text, fontPx, isBold: true });
export const plain = (text: string, fontPx = 14): StyledText => ({ text, fontPx, isBold: false });

/** `rules` are the boxes that have a line along their top. */
export function buildCard(
  box: Box,
  rules: readonly Box[],
  parts: readonly RecordContent[],
  stripes: readonly RecordShapeMark[] = [],
): RecordCardMark {
  const path = buildBoxPath(box, CORNER_RADIUS);
  return {
    box,
    rows: [],
    isUnavailable: false,
    shapes: [
      { role: 'card', path },
      ...stripes,
      { role: 'rule', path: rules.map(buildTopEdgePath).join('') },
      { role: 'outline', path },
      ...parts.flatMap(({ shapes }) => shapes),
    ],
    texts: parts.flatMap(({ texts }) => texts),
  };
}
