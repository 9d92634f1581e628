/** Reads a store, and builds its card without fitting the texts again in every frame. */
import type { RecordCard } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import { buildCountdownMark } from '../../nodes/countdownBars';
import { buildRecordCardMark } from '../../records/recordCardMarks';
import type { RecordCardMark } from '../../records/types';
import type { StageViewOptions } from '../../types';
import { createMemo, oncePerEvent } from '../frameMemo';

export const getStore = oncePerEvent(({ algorithm, world }) =>
  algorithm.presentation.store?.(world),
);

const contentMemo = createMemo<string>();
const markMemo = createMemo<RecordCardMark>();

export function buildStoreCard(
  run: RunView,
  card: RecordCard,
  placement: Parameters<typeof buildRecordCardMark>[2],
  words: StageViewOptions['words'],
): RecordCardMark {
  const { rows, box, folded, headingHeight, rowHeight } = placement;
  // A renewal changes only a deadline, which no text depends on.
  const content = contentMemo(run, [card, ...rows], () =>
    JSON.stringify({ ...card, rows: rows.map((row) => ({ ...row, countdown: !!row.countdown })) }),
  );
  const bars = rows.map(({ countdown }) => countdown && buildCountdownMark(run, countdown));
  const sizes = [box.x, box.y, box.w, box.h, folded, headingHeight, rowHeight];
  const inputs = [run.revision, words, content, ...sizes, ...bars.map((bar) => bar?.longestValue)];
  const still = markMemo(run, inputs, () => buildRecordCardMark(run, card, placement, words));
  return {
    ...still,
    rows: still.rows.map((row, index) => {
      const mark = bars[index];
      return row.bar && mark ? { ...row, bar: { ...row.bar, mark } } : row;
    }),
  };
}
