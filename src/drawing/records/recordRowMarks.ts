/** Fills one row of a record card: its name, its owner, and its bar or value. */
import type { RecordCardRow, RecordText } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { MIN_FONT_PX, estimateTextWidth } from '../fontMetrics';
import { buildCountdownMark, layOutCountdown } from '../nodes/countdownBars';
import type { Box, CountdownLayout } from '../types';
import { buildBoxPath, buildRowCrownPath } from './recordShapes';
import { measureText, sliceBox, stackTexts, wrapText } from './recordTexts';
import type { StyledText } from './recordTexts';
import type { RecordContent, RecordRowMark } from './types';

/** The x coordinates at which the columns start, and at which the last one ends. */
export type CardColumns = Readonly<Record<'name' | 'owner' | 'value' | 'end', number>>;

/** What all rows of a card share. */
export interface RowStyle {
  readonly columns: CardColumns;
  readonly hasBars: boolean;
  readonly fontPx: number;
  readonly format: (text: RecordText | undefined) => string;
}

export const CELL_GAP = 6;
const NOTE_PX = 14;
const MIN_HEIGHT_FOR_NOTE = 38;
const MAX_VALUE_PX = 18;
const MIN_WIDTH_FOR_ONE_LINE = 112;
/** The height of a line of text with a bar below it. */
const STACK_HEIGHT = 32;

function styleCell({ status }: RecordCardRow, text: string, fontPx: number): StyledText {
  const isBold = status === 'leading' || status === 'alarm';
  return { text, fontPx, isBold, tone: status === 'deleted' ? 'deleted' : 'ink' };
}

const styleNote = (text: string, isBold = false): StyledText => ({ text, fontPx: NOTE_PX, isBold });

function buildOwnerCell(row: RecordCardRow, box: Box, { fontPx, format }: RowStyle): RecordContent {
  const { owner, status, crown = status === 'leading' && owner !== null ? 'solid' : null } = row;
  const name = styleCell(row, owner ?? '–', fontPx);
  // The name matters more than the crown.
  const hasCrown =
    crown !== null && measureText({ ...name, fontPx: MIN_FONT_PX }) + fontPx + CELL_GAP <= box.w;
  const crownSpace = hasCrown ? fontPx + CELL_GAP : 0;
  const texts = stackTexts({ ...box, w: box.w - crownSpace }, name);
  const end = box.x + measureText(texts[0]) + crownSpace;
  const center = { x: end - fontPx / 2, y: box.y + box.h / 2 };
  const warning: StyledText = {
    ...styleNote(format(row.warning), true),
    tone: 'alarm',
    isOptional: true,
  };
  return {
    shapes: hasCrown
      ? [{ role: `${crown}-crown`, path: buildRowCrownPath(center, fontPx, crown === 'stale') }]
      : [],
    texts: [...texts, ...stackTexts(sliceBox(box, end + CELL_GAP), warning)],
  };
}

/** Puts the value above the bar where the two do not fit side by side. A note takes that place first. */
function layOutBar(box: Box, longestValue: string, fontPx: number, hasNote: boolean) {
  const middle = box.y + box.h / 2;
  const canStack = box.h >= STACK_HEIGHT;
  const step = Math.min(11, Math.max(8, box.h / 4.5));
  const above = { ...box, y: middle - step - 9, h: canStack ? 18 : 0 };
  const line = hasNote && canStack ? { ...box, y: box.y + step } : box;
  const beside = layOutCountdown(longestValue, line, fontPx);
  const isStacked =
    canStack &&
    !hasNote &&
    (beside.valueAt === null || box.w < MIN_WIDTH_FOR_ONE_LINE) &&
    estimateTextWidth(longestValue, fontPx, true) <= box.w;
  if (!isStacked) return { layout: beside, noteBox: above };
  const layout: CountdownLayout = {
    track: { ...box, y: middle + step - 5, h: 10 },
    valueAt: { x: box.x, y: middle - step + 1 },
    fontPx,
  };
  return { layout, noteBox: above };
}

function buildValueCell(
  run: RunView,
  row: RecordCardRow,
  box: Box,
  { hasBars, format, ...style }: RowStyle,
): RecordContent & Pick<RecordRowMark, 'bar'> {
  const [text, note] = [format(row.value), styleNote(format(row.valueNote))];
  const fontPx = Math.max(MIN_FONT_PX, Math.min(MAX_VALUE_PX, style.fontPx - 2));
  const mark = row.countdown && buildCountdownMark(run, row.countdown);
  if (mark) {
    const { layout, noteBox } = layOutBar(box, mark.longestValue, fontPx, note.text !== '');
    return { shapes: [], texts: stackTexts(noteBox, note), bar: { ...layout, mark } };
  }
  if (!hasBars) {
    const value: StyledText = { ...styleCell(row, text, style.fontPx), align: 'end' };
    return { shapes: [], texts: stackTexts(box, value, { ...note, align: 'end' }), bar: null };
  }
  const hasRunOut = row.countdown !== undefined || row.status === 'deleted';
  const value: StyledText = { text, fontPx, isBold: hasRunOut, tone: hasRunOut ? 'alarm' : 'ink' };
  const { track, valueAt } = layOutBar(box, text, fontPx, false).layout;
  if (!hasRunOut || valueAt === null || note.text !== '')
    return { shapes: [], texts: stackTexts(box, ...wrapText(value, box), note), bar: null };
  return {
    shapes: [{ role: 'empty-bar', path: buildBoxPath(track, track.h / 2) }],
    texts: text === '' ? [] : [{ ...value, ...valueAt }],
    bar: null,
  };
}

export function buildRecordRowMark(
  run: RunView,
  row: RecordCardRow,
  box: Box,
  style: RowStyle,
): RecordRowMark {
  const { id, owner, status } = row;
  const { columns, fontPx, hasBars, format } = style;
  const name = styleCell(row, format(row.name), fontPx);
  const nameTexts = stackTexts(
    { x: columns.name, y: box.y + 1, w: columns.owner - CELL_GAP - columns.name, h: box.h - 2 },
    { ...name, isBold: name.isBold || (hasBars && status === 'waiting') },
    {
      ...styleNote(box.h < MIN_HEIGHT_FOR_NOTE ? '' : format(row.note), name.isBold),
      isOptional: true,
    },
  );
  const value = buildValueCell(run, row, sliceBox(box, columns.value, columns.end), style);
  // A short value at the right end leaves its space to the owner.
  const valueX =
    hasBars || value.bar
      ? columns.value
      : columns.end - Math.max(0, ...value.texts.map(measureText));
  const ownerCell = buildOwnerCell(row, sliceBox(box, columns.owner, valueX - CELL_GAP), style);
  return {
    id,
    owner,
    status,
    box,
    anchor: { x: box.x, y: box.y + box.h / 2 },
    shapes: [...ownerCell.shapes, ...value.shapes],
    texts: [...nameTexts, ...ownerCell.texts, ...value.texts],
    bar: value.bar,
  };
}
