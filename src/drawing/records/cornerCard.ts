/** Places an algorithm's small card: in the top right corner, or as one row below the cluster. */
import type { RecordCardRow } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { distanceToBox } from '../geometry';
import { MIN_NODES_FOR_COMPACT_LAYOUT } from '../nodes/labelSizes';
import type { RecordCardLayout, StageViewOptions } from '../types';
import { buildRecordCardMark } from './recordCardMarks';
import { formatRecordText, measureText, sliceBox, stackTexts } from './recordTexts';
import type { RecordCardMark } from './types';

const CORNER_WIDTH = 196;
const CORNER_ROWS = 2;
const HEADING_HEIGHT = 32;
const ROW_HEIGHT = 40;
const [MIN_STRIP_WIDTH, MAX_STRIP_WIDTH] = [280, 360];
/** In a lower view, the cluster needs all the space. */
const MIN_VIEW_HEIGHT = 300;
/** Nodes and their rings stay this far inside the largest circle that fits the view. */
const CIRCLE_INSET = 24;
const MARGIN = 4;
const PADDING = 12;
const STATUS_ORDER: readonly RecordCardRow['status'][] = ['leading', 'waiting', 'deleted'];

/** The result does not depend on the playhead, so the cluster stays in place. */
export function layOutRecordCard(
  { algorithm, world }: RunView,
  { width, height }: StageViewOptions,
): RecordCardLayout | null {
  if (!algorithm.presentation.card || height < MIN_VIEW_HEIGHT) return null;
  const h = HEADING_HEIGHT + CORNER_ROWS * ROW_HEIGHT;
  const corner = { x: width - CORNER_WIDTH - 2 * MARGIN, y: MARGIN, w: CORNER_WIDTH, h };
  const isCornerFree =
    !algorithm.workload &&
    world.ids.length < MIN_NODES_FOR_COMPACT_LAYOUT &&
    distanceToBox({ x: width / 2, y: height / 2 }, corner) >= height / 2 - CIRCLE_INSET;
  if (isCornerFree) return { box: corner, isStrip: false, cluster: { width, height } };
  const w = Math.min(MAX_STRIP_WIDTH, width - 8 * MARGIN);
  if (w < MIN_STRIP_WIDTH) return null;
  const box = { x: (width - w) / 2, y: height - ROW_HEIGHT - MARGIN, w, h: ROW_HEIGHT };
  return { box, isStrip: true, cluster: { width, height: box.y } };
}

export function buildCornerCardMarks(
  run: RunView,
  { box, isStrip }: RecordCardLayout,
  words: StageViewOptions['words'],
): readonly RecordCardMark[] {
  const card = run.algorithm.presentation.card?.(run.world);
  if (card === undefined) return [];
  const kept = card.rows
    .toSorted((a, b) => STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status))
    .slice(0, isStrip ? 1 : CORNER_ROWS);
  const rows = card.rows.filter((row) => kept.includes(row));
  const folded = card.rows.filter((row) => row.status !== 'deleted' && !kept.includes(row)).length;
  const title = { text: formatRecordText(card.title, words), fontPx: 16, isBold: true };
  const more = { text: folded > 0 ? `${folded} more` : '', fontPx: 14, isBold: false };
  const headingHeight = isStrip ? 0 : HEADING_HEIGHT;
  const h = headingHeight + Math.max(1, rows.length) * ROW_HEIGHT;
  const indent = isStrip ? PADDING + measureText(title) : 0;
  const mark = buildRecordCardMark(
    run,
    card,
    { box: { ...box, h }, rows, headingHeight, indent },
    words,
  );
  const inner = sliceBox(box, box.x + PADDING, box.x + box.w - PADDING);
  const added = isStrip
    ? stackTexts(inner, title, more)
    : stackTexts({ ...inner, h: headingHeight }, { ...more, align: 'end' });
  return [{ ...mark, texts: [...mark.texts, ...added] }];
}
