/** Types for the lines, tags and headings that a declared layout adds to the cluster view. */
import type { LegendKey } from './legend/legendSymbolIds';
import type { Box, Point, TextMark } from './types';

export interface FigureLineMark {
  /** `plain` is gray, `leading` gold and `alarm` thick orange. */
  readonly tone: 'ink' | 'plain' | 'leading' | 'alarm';
  readonly isDashed?: boolean;
  readonly points: readonly Point[];
  /** How far from a corner its curve starts, in px. Without it, the line is one smooth curve. */
  readonly cornerRadius?: number;
  readonly end?: 'arrow' | 'dot' | undefined;
  readonly eye?: Point | undefined;
  /** The line's entry in the legend, and a text key that replaces the entry's usual text. */
  readonly legend?: LegendKey;
  readonly word?: string;
}

/** A short text in a pill, such as "5 more". */
export interface FigureTagMark {
  readonly box: Box;
  readonly text: TextMark;
  readonly legend?: LegendKey;
}

export interface FigureMarks {
  readonly lines: readonly FigureLineMark[];
  readonly tags: readonly FigureTagMark[];
  readonly texts: readonly TextMark[];
}
