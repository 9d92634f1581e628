/** The card below a store's server: the end of its log, and the table that it has built from the log. */
import type { RecordText, Replica } from '../../../engine/protocol';
import { MIN_FONT_PX } from '../../fontMetrics';
import { buildBoxPath, buildCheckPath, buildTopEdgePath } from '../../records/recordShapes';
import { formatRecordText, measureText, sliceBox, stackTexts } from '../../records/recordTexts';
import type { RecordCardMark, RecordShapeMark } from '../../records/types';
import type { Box, StageViewOptions, TextMark } from '../../types';

const MIN_ROW_HEIGHT = 17;
const MAX_LOG_ROWS = 7;
const MAX_FONT_PX = 20;
const TABLE_GAP = 6;
const CORNER_RADIUS = 8;

/** Returns how many entries fit beside the table and the two headings. */
export const countLogRows = (height: number, { table }: Replica): number =>
  Math.min(MAX_LOG_ROWS, Math.floor((height - TABLE_GAP) / MIN_ROW_HEIGHT) - table.length - 2);

/** The rows end at `longestLog` on every card, so that equal indexes are level. */
export function buildReplicaCard(
  replica: Replica,
  { box, longestLog, isUp }: { box: Box; longestLog: number; isUp: boolean },
  words: StageViewOptions['words'],
): RecordCardMark {
  const logRows = countLogRows(box.h, replica);
  const h = (box.h - TABLE_GAP) / (logRows + replica.table.length + 2);
  const fontPx = Math.max(MIN_FONT_PX, Math.min(MAX_FONT_PX, 0.72 * h, box.w / 9));
  const padding = box.w / 22;
  const log = { ...box, h: (logRows + 1) * h };
  const table = { ...box, y: box.y + log.h + TABLE_GAP, h: box.h - log.h - TABLE_GAP };
  const texts: TextMark[] = [];
  const shapes = [log, table].flatMap((part): RecordShapeMark[] => [
    { role: 'card', path: buildBoxPath(part, CORNER_RADIUS) },
    { role: 'outline', path: buildBoxPath(part, CORNER_RADIUS) },
    { role: 'rule', path: buildTopEdgePath({ ...part, y: part.y + h }) },
  ]);
  const getRow = ({ x, y, w }: Box, line: number): Box => ({
    x: x + padding,
    y: y + line * h,
    w: w - 2 * padding,
    h,
  });
  /** Returns the part of the row that is left after the text. */
  const write = (row: Box, text: RecordText, style: Partial<TextMark> = {}): Box => {
    const line = { text: formatRecordText(text, words), fontPx, isBold: false, ...style };
    texts.push(...stackTexts(row, line));
    return sliceBox(row, row.x + measureText(line) + padding);
  };

  write(getRow(log, 0), replica.labels.log, { isBold: true });
  const first = Math.max(1, longestLog - logRows + 1);
  for (let index = first; index <= replica.lastIndex; index++) {
    const row = getRow(log, index - first + 1);
    const isApplied = index <= replica.applied;
    const check = { x: row.x + row.w - 0.7 * fontPx, y: row.y + h / 2 };
    const rest = write(row, String(index));
    const tone = isApplied ? 'ink' : 'muted';
    write(sliceBox(rest, rest.x, check.x), replica.describeEntry(index), { tone });
    if (isApplied) shapes.push({ role: 'check', path: buildCheckPath(check, 0.7 * fontPx) });
  }
  write(getRow(table, 0), replica.labels.table, { isBold: true });
  for (const [line, { name, value }] of replica.table.entries())
    write(write(getRow(table, line + 1), name), value, { isBold: true, align: 'end' });
  return { box, shapes, texts, rows: [], isUnavailable: !isUp };
}
