/** The marks of record cards and paper panels. */
import type { RecordCardRow } from '../../engine/protocol';
import type { Box, CountdownLayout, CountdownMark, Point, TextMark } from '../types';

/** An SVG path. The style sheet colors it by its role. */
export interface RecordShapeMark {
  readonly role:
    | 'card'
    | 'outline'
    | 'rule'
    | 'leading'
    | 'alarm'
    | 'banner'
    | 'warning'
    | 'check'
    | 'solid-crown'
    | 'stale-crown'
    | 'empty-bar'
    | 'entry'
    | 'committed'
    | 'commit-bar'
    | 'next'
    | 'tear'
    | 'cross'
    | 'ok';
  readonly path: string;
  /** The term whose color fills a log entry. Null for several entries, such as a snapshot. */
  readonly term?: number | null;
}

export interface RecordContent {
  readonly shapes: readonly RecordShapeMark[];
  readonly texts: readonly TextMark[];
}

export interface RecordRowMark
  extends RecordContent, Pick<RecordCardRow, 'id' | 'owner' | 'status'> {
  readonly box: Box;
  /** The middle of the left edge, where a line from the owner ends. */
  readonly anchor: Point;
  readonly bar: (CountdownLayout & { readonly mark: CountdownMark }) | null;
}

export interface RecordCardMark extends RecordContent {
  readonly box: Box;
  readonly rows: readonly RecordRowMark[];
  readonly isUnavailable: boolean;
}

export interface PanelMark {
  readonly box: Box;
  readonly texts: readonly TextMark[];
}
