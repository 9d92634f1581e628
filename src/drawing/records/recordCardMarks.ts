/** Draws a record card into a box. The layout that calls it decides which rows to show. */
import type { RecordCard, RecordCardRow } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { MIN_FONT_PX, estimateTextWidth } from '../fontMetrics';
import type { Box, StageViewOptions, TextMark } from '../types';
import { CELL_GAP, buildRecordRowMark } from './recordRowMarks';
import type { CardColumns, RowStyle } from './recordRowMarks';
import { buildBoxPath, buildTopEdgePath, buildWarningPath } from './recordShapes';
import { formatRecordText, measureText, sliceBox, stackTexts } from './recordTexts';
import type { StyledText } from './recordTexts';
import type { RecordCardMark, RecordContent, RecordShapeMark } from './types';

export const BANNER_HEIGHT = 32;
const CORNER_RADIUS = 14;
const WARNING_WIDTH = 25;
const MIN_NAME_WIDTH = 88;
const MAX_FONT_PX = 22;

interface CardPlacement {
  readonly box: Box;
  readonly rows: readonly RecordCardRow[];
  /** The number of records that a last row, such as "5 more", stands for. */
  readonly folded?: number;
  /** With 0, the card has no heading. */
  readonly headingHeight: number;
  /** Defaults to an equal share of the box. */
  readonly rowHeight?: number;
  /** Space to the left of the rows, which the caller fills. */
  readonly indent?: number;
}

/** Bars keep their place while rows come and go, because the widths come from the headings and node IDs. */
function layOutColumns(
  { world }: RunView,
  { title, columns, rows }: RecordCard,
  { x, w }: Box,
  { fontPx, format }: Pick<RowStyle, 'fontPx' | 'format'>,
): CardColumns {
  const padding = w >= 300 ? 18 : Math.min(12, w / 18);
  const [name, end, inner] = [x + padding, x + w - padding, w - 2 * padding];
  const measure = (texts: readonly string[], px: number): number =>
    Math.max(...texts.map((text) => estimateTextWidth(text, px, true))) + CELL_GAP + 1;
  const limit = (width: number, min: number, max: number): number =>
    Math.max(min * inner, Math.min(max * inner, width));
  const ownerWidth = measure(world.candidates, fontPx) + fontPx + CELL_GAP;
  if (!columns) return { name, owner: name, value: name + limit(ownerWidth, 0, 0.5), end };
  if (columns.hasBars) {
    const owner = name + limit(Math.max(MIN_NAME_WIDTH, measure([format(title)], 16)), 0.33, 0.39);
    return { name, owner, value: owner + limit(ownerWidth + CELL_GAP / 2, 0.22, 0.3), end };
  }
  const valueWidth = Math.max(
    measure([columns.value, ...rows.map((row) => row.valueNote)].map(format), 14),
    measure(
      rows.map((row) => format(row.value)),
      fontPx,
    ),
  );
  return { name, owner: name + 0.42 * inner, value: end - limit(valueWidth, 0, 0.34), end };
}

function buildHeading(card: RecordCard, box: Box, style: RowStyle): readonly TextMark[] {
  const { format, hasBars, columns } = style;
  const { name, owner, value, end } = columns;
  const put = (from: number, to: number, text: StyledText) =>
    stackTexts(sliceBox(box, from, to), text);
  const title = { text: format(card.title), fontPx: Math.min(18, style.fontPx), isBold: true };
  if (card.unavailable) {
    const text = format(card.unavailable);
    const state = put(name, end, { ...title, text, tone: 'alarm', align: 'end' });
    return [...put(name, end - measureText(state[0]) - CELL_GAP, title), ...state];
  }
  if (!card.columns) return put(name, end, title);
  const plain = { fontPx: box.w >= 300 ? 15 : MIN_FONT_PX, isBold: false };
  return [
    ...put(name, owner - CELL_GAP, title),
    ...put(owner, value - CELL_GAP, { ...plain, text: format(card.columns.owner) }),
    ...put(value, end, {
      ...plain,
      text: format(card.columns.value),
      align: hasBars ? 'start' : 'end',
    }),
  ];
}

/** Colors a stripe of the card, and follows the card's corners. */
function buildStripe(role: RecordShapeMark['role'], stripe: Box, card: Box): RecordShapeMark {
  const getRadius = (gap: number): number =>
    Math.max(0, Math.min(CORNER_RADIUS - gap, stripe.h / 2));
  const below = card.y + card.h - stripe.y - stripe.h;
  return { role, path: buildBoxPath(stripe, getRadius(stripe.y - card.y), getRadius(below)) };
}

function buildBanner(
  text: string,
  box: Box,
  card: Box,
  { columns, fontPx }: RowStyle,
): RecordContent {
  const icon = buildWarningPath({ x: columns.name, y: box.y + box.h / 2 });
  const line: StyledText = { text, fontPx: Math.min(19, fontPx), isBold: true, tone: 'inverse' };
  return {
    shapes: [buildStripe('banner', box, card), { role: 'warning', path: icon }],
    texts: stackTexts(sliceBox(box, columns.name + WARNING_WIDTH, columns.end), line),
  };
}

/** Moves what a missing column or heading would have said into the row's last column. */
function adaptRow(row: RecordCardRow, card: RecordCard, hasHeading: boolean): RecordCardRow {
  if (card.unavailable && !hasHeading) return { ...row, valueNote: card.unavailable };
  return !card.columns && row.note ? { ...row, valueNote: row.note } : row;
}

function chooseRowStyle(
  run: RunView,
  card: RecordCard,
  row: Box,
  words: StageViewOptions['words'],
): RowStyle {
  const format: RowStyle['format'] = (text) => formatRecordText(text, words);
  const largest = Math.min(card.columns ? row.w / 13.3 : 18, 10 + row.h / 4.25, MAX_FONT_PX);
  const fontPx = Math.max(MIN_FONT_PX, Math.floor(largest));
  const hasBars = !card.columns || card.columns.hasBars === true;
  return { format, fontPx, hasBars, columns: layOutColumns(run, card, row, { fontPx, format }) };
}

export function buildRecordCardMark(
  run: RunView,
  card: RecordCard,
  { box, rows, folded = 0, headingHeight, rowHeight, indent = 0 }: CardPlacement,
  words: StageViewOptions['words'],
): RecordCardMark {
  const bannerBox = { ...box, y: box.y + headingHeight, h: card.alarm ? BANNER_HEIGHT : 0 };
  const top = bannerBox.y + bannerBox.h;
  const count = Math.max(1, rows.length + Math.sign(folded));
  const h = rowHeight ?? (box.y + box.h - top) / count;
  const getRowBox = (index: number): Box => ({ ...box, y: top + index * h, h });
  const style = chooseRowStyle(run, card, sliceBox(getRowBox(0), box.x + indent), words);
  const { format, columns } = style;
  const marks = rows.map((row, index) =>
    buildRecordRowMark(run, adaptRow(row, card, headingHeight > 0), getRowBox(index), style),
  );
  const last = getRowBox(rows.length);
  const whenEmpty = (headingHeight === 0 && card.unavailable) || card.whenEmpty;
  const remark = folded > 0 ? `${folded} more` : rows.length === 0 ? format(whenEmpty) : '';
  const banner = card.alarm ? [buildBanner(format(card.alarm), bannerBox, box, style)] : [];
  const rules = Array.from({ length: count + Math.sign(rows.length) }, (_, index) =>
    getRowBox(index),
  ).filter(({ y }) => y > box.y && y < box.y + box.h - CORNER_RADIUS);
  return {
    box,
    rows: marks,
    isUnavailable: card.unavailable !== undefined,
    shapes: [
      buildStripe('card', box, box),
      ...marks.flatMap(({ status, box: stripe }) =>
        status === 'leading' || status === 'alarm' ? buildStripe(status, stripe, box) : [],
      ),
      { role: 'rule', path: rules.map(buildTopEdgePath).join('') },
      buildStripe('outline', box, box),
      ...banner.flatMap(({ shapes }) => shapes),
    ],
    texts: [
      ...buildHeading(card, { ...box, h: headingHeight }, style),
      ...banner.flatMap(({ texts }) => texts),
      ...stackTexts(sliceBox(last, columns.name, columns.end), {
        text: remark,
        fontPx: 16,
        isBold: false,
      }),
    ],
  };
}
