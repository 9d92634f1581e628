/** Places and fills the record card: in the top right corner, or as one row below the cluster. */
import type { RecordCardRow } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { buildCountdownMark } from './countdownBars';
import { estimateTextWidth } from '../fontMetrics';
import { formatRecordText } from '../records/recordTexts';
import { distanceToBox } from '../geometry';
import { MIN_NODES_FOR_COMPACT_LAYOUT } from './labelSizes';
import type {
  Box,
  RecordCardLayout,
  RecordCardMark,
  RecordRowMark,
  StageViewOptions,
  TextMark,
} from '../types';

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
const CROWN_WIDTH = 26;
const MAX_OWNER_LENGTH = 6;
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

function buildRow(
  run: RunView,
  { id: owner, status, note, countdown }: RecordCardRow,
  box: Box,
  words: StageViewOptions['words'],
): RecordRowMark {
  const text = owner.length > MAX_OWNER_LENGTH ? `${owner.slice(0, MAX_OWNER_LENGTH - 1)}…` : owner;
  const y = box.y + box.h / 2;
  const name: TextMark = { text, x: box.x + PADDING, y, fontPx: 17, isBold: true };
  const nameEnd = name.x + estimateTextWidth(text, name.fontPx, true);
  const x = nameEnd + (status === 'leading' ? CROWN_WIDTH + MARGIN : PADDING);
  const mark = countdown ? buildCountdownMark(run, countdown) : null;
  const shift = mark && note ? 8 : 0;
  return {
    box,
    status,
    name,
    crown: status === 'leading' ? { x: nameEnd + CROWN_WIDTH / 2, y } : null,
    note: note
      ? { text: formatRecordText(note, words), x, y: y - shift, fontPx: 14, isBold: false }
      : null,
    bar: mark && { mark, box: { x, y: box.y + shift, w: box.x + box.w - PADDING - x, h: box.h } },
  };
}

export function buildRecordCardMark(
  run: RunView,
  { box, isStrip }: RecordCardLayout,
  words: StageViewOptions['words'],
): RecordCardMark | null {
  const card = run.algorithm.presentation.card?.(run.world);
  if (card === undefined) return null;
  const all = card.rows;
  const kept = all
    .toSorted((a, b) => STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status))
    .slice(0, isStrip ? 1 : CORNER_ROWS);
  const folded = all.filter((row) => row.status !== 'deleted' && !kept.includes(row)).length;
  const title = formatRecordText(card.title, words);
  const titleEnd = 2 * PADDING + estimateTextWidth(title, 16, true);
  const getRowBox = (index: number): Box =>
    isStrip
      ? { ...box, x: box.x + titleEnd, w: box.w - titleEnd }
      : { ...box, y: box.y + HEADING_HEIGHT + index * ROW_HEIGHT, h: ROW_HEIGHT };
  const x = box.x + PADDING;
  const y = box.y + (isStrip ? ROW_HEIGHT / 2 - (folded > 0 ? 8 : 0) : HEADING_HEIGHT / 2);
  const texts: TextMark[] = [{ text: title, x, y, fontPx: 16, isBold: true }];
  if (folded > 0) {
    const at = isStrip ? { x, y: y + 17 } : { x: box.x + titleEnd, y };
    texts.push({ text: `${folded} more`, ...at, fontPx: 14, isBold: false });
  }
  const last = getRowBox(Math.max(0, kept.length - 1));
  if (all.length === 0) {
    const at = { x: last.x + PADDING, y: last.y + last.h / 2 };
    texts.push({ text: formatRecordText(card.whenEmpty, words), ...at, fontPx: 14, isBold: false });
  }
  return {
    box: { ...box, h: last.y + last.h - box.y },
    texts,
    rows: all
      .filter((row) => kept.includes(row))
      .map((row, index) => buildRow(run, row, getRowBox(index), words)),
  };
}
