/** Draws the Writes card, or the votes that replace it. In a narrow view, either is one row of the Log card. */
import { buildCheckPath, buildTopEdgePath } from '../../records/recordShapes';
import type { StyledText } from '../../records/recordTexts';
import { measureText, sliceBox, stackTexts } from '../../records/recordTexts';
import type { RecordCardMark, RecordContent, RecordShapeMark } from '../../records/types';
import type { Box } from '../../types';
import { PADDING, bold, buildCard, plain } from './cardFrame';
import type { WriteRow } from './logContent';
import { selectWrites } from './logContent';

export const WRITE_ROW_HEIGHT = 30;
const ICON_WIDTH = 18;
const GAP = 8;

const inset = (box: Box): Box => sliceBox(box, box.x + PADDING, box.x + box.w - PADDING);
/** Where the column "Stored on" starts. */
const getMiddle = ({ x, w }: Box): number => x + 0.3 * w;

function buildWriteRow(write: WriteRow, row: Box): RecordContent {
  const { command, node, storedOn, isAtRisk, answer } = write;
  const [box, middle] = [inset(row), getMiddle(row)];
  const name = stackTexts(sliceBox(box, box.x, middle - GAP), bold(command, 15));
  const receiver = sliceBox(box, box.x + measureText(name[0]) + GAP, middle - GAP / 2);
  const result: StyledText = {
    ...bold(answer, 14),
    tone: answer === 'OK' ? 'good' : 'alarm',
    align: 'end',
  };
  const iconX = box.x + box.w - measureText(result) - ICON_WIDTH;
  const check: RecordShapeMark = {
    role: 'ok',
    path: buildCheckPath({ x: iconX, y: box.y + box.h / 2 }, 12),
  };
  const copies: StyledText = {
    ...plain(storedOn),
    isBold: isAtRisk,
    tone: isAtRisk ? 'alarm' : 'ink',
  };
  return {
    shapes: answer === 'OK' ? [check] : [],
    texts: [
      ...name,
      ...stackTexts(receiver, { ...plain(`to ${node}`), isOptional: true }),
      ...stackTexts(sliceBox(box, middle, iconX + (answer === 'OK' ? 0 : ICON_WIDTH - 4)), copies),
      ...stackTexts(box, result),
    ],
  };
}

/** `votes` are the lines of `describeVotes`. */
const styleVotes = ([title = '', yes = '', no = '']: readonly string[]): readonly StyledText[] => [
  bold(title, 16),
  { ...plain(yes, 15), tone: 'ink' },
  { ...plain(no, 15), tone: 'alarm' },
];

/** Shows the votes if there are any. */
export function buildWritesCard(
  box: Box,
  writes: readonly WriteRow[],
  votes: readonly string[],
): RecordCardMark {
  const count = Math.round(box.h / WRITE_ROW_HEIGHT) - 1;
  const getRow = (place: number): Box => ({
    ...box,
    y: box.y + place * WRITE_ROW_HEIGHT,
    h: WRITE_ROW_HEIGHT,
  });
  if (votes.length > 0) {
    const texts = styleVotes(votes).flatMap((line, at) => stackTexts(inset(getRow(at)), line));
    return buildCard(box, [getRow(1)], [{ shapes: [], texts }]);
  }
  const heading = inset(getRow(0));
  const texts = [
    ...stackTexts(heading, bold('Writes', 16)),
    ...stackTexts(sliceBox(heading, getMiddle(box)), plain('Stored on', 13)),
    ...stackTexts(heading, { ...plain('The client got', 13), align: 'end' }),
    ...stackTexts(inset(getRow(1)), plain(writes.length === 0 ? 'None yet' : '')),
  ];
  const rows = selectWrites(writes, count).map((write, at) => buildWriteRow(write, getRow(at + 1)));
  const rules = Array.from({ length: Math.max(1, rows.length) }, (_, at) => getRow(at + 1));
  return buildCard(box, rules, [{ shapes: [], texts }, ...rows]);
}

function buildVotesRow(row: Box, votes: readonly string[]): RecordContent {
  const box = inset(row);
  const lines = styleVotes(votes).map((line) => ({ ...line, fontPx: 13 }));
  // The voters matter more than the term, which the candidate's label has too.
  if (lines.reduce((sum, line) => sum + measureText(line) + GAP, -GAP) > box.w)
    lines[0]!.text = lines[0]!.text.replace(/ in term \d+$/, '');
  let { x } = box;
  const texts = lines.flatMap((line) => {
    const placed = stackTexts(sliceBox(box, x, box.x + box.w), line);
    x += measureText(line) + GAP;
    return placed;
  });
  return { shapes: [], texts };
}

export function buildFooter(
  row: Box,
  writes: readonly WriteRow[],
  votes: readonly string[],
): RecordContent {
  const [write] = selectWrites(writes, 1);
  const { shapes, texts } =
    votes.length > 0
      ? buildVotesRow(row, votes)
      : write
        ? buildWriteRow(write, row)
        : { shapes: [], texts: stackTexts(inset(row), plain('No writes yet')) };
  return { shapes: [{ role: 'rule', path: buildTopEdgePath(row) }, ...shapes], texts };
}
