/** Draws the lines that join a card's rows to their owners. */
import type { HistoryRow } from '../../../engine/protocol';
import type { FigureLineMark, FigureMarks } from '../../figureTypes';
import { estimateTextWidth } from '../../fontMetrics';
import { doBoxesOverlap, doesSegmentIntersectBox, trimSegment } from '../../geometry';
import { CROWN_REACH } from '../../layout/nodeSizes';
import { getNodeLabelBoxes } from '../../nodes/nodeLabelLayout';
import { formatRecordText } from '../../records/recordTexts';
import type { RecordCardMark } from '../../records/types';
import type { Box, NodeDrawingData, Point, StageViewOptions, TextMark } from '../../types';

const FONT_PX = 16;
/** The level part of a line before its row. It also keeps a label off the panel. */
const APPROACH = 20;
/** How far above or below its owner a line may run, in node radii. */
const DETOURS = [0, -2.4, 2.4, -4, 4];

/** Includes the ring and the crown. */
function getNodeBox({ x, y, radius, glyph }: NodeDrawingData): Box {
  const [side, top] = [1.2 * radius, (glyph === 'crown' ? CROWN_REACH : 1.2) * radius];
  return { x: x - side, y: y - top, w: 2 * side, h: top + side };
}

const isCrossing = (points: readonly Point[], box: Box): boolean =>
  points.slice(1).some((to, at) => doesSegmentIntersectBox(points[at] as Point, to, box));

/** Returns the first course that crosses the fewest obstacles. */
function findCourse(
  owner: NodeDrawingData,
  end: Point,
  obstacles: readonly Box[],
): readonly Point[] {
  const { x, y, radius } = owner;
  const getX = (share: number): number => x + radius + (end.x - APPROACH / 2 - x - radius) * share;
  const courses = DETOURS.flatMap((detour) => {
    const level = y + detour * radius;
    const leave = { x: getX(0.35), y: level };
    return [
      [leave, { x: getX(0.65), y: end.y }],
      [leave, { x: getX(0.85), y: level }, { x: getX(0.92), y: end.y }],
    ].map((bends) => [trimSegment(owner, leave, radius)[0], ...bends, end]);
  });
  let [best, fewest]: [readonly Point[], number] = [[], Infinity];
  for (const points of courses.filter(([, leave]) => leave!.y > 0)) {
    const crossed = obstacles.filter((box) => isCrossing(points, box)).length;
    if (crossed === 0) return points;
    if (crossed < fewest) [best, fewest] = [points, crossed];
  }
  return best;
}

/** Returns the label at the free place that is nearest to the line's end, if there is one. */
function placeLabel(text: string, end: Point, isFree: (box: Box) => boolean): readonly TextMark[] {
  const [w, h] = [estimateTextWidth(text, FONT_PX, true), FONT_PX + 8];
  const x = end.x - APPROACH - w;
  const y = [-16, 16, -28, 28, -40, 40, -52, 52, -64]
    .map((offset) => end.y + offset)
    .find((middle) => isFree({ x, y: middle - h / 2, w, h }));
  return y === undefined ? [] : [{ text, x, y, fontPx: FONT_PX, isBold: true, tone: 'alarm' }];
}

export function drawRowTies(
  rows: readonly HistoryRow[],
  card: RecordCardMark,
  nodes: readonly NodeDrawingData[],
  words: StageViewOptions['words'],
): FigureMarks {
  const tied = rows.flatMap(({ tie, owner, status }, index) => {
    const [node, end] = [nodes.find(({ id }) => id === owner), card.rows[index]?.anchor];
    return tie && node && end ? [{ ...tie, status, node, end }] : [];
  });
  const obstacles =
    tied.length > 0 ? [...nodes.map(getNodeBox), ...nodes.flatMap(getNodeLabelBoxes)] : [];
  const lines = tied.map(({ node, end, status, legend }): FigureLineMark => ({
    points: findCourse(node, end, obstacles.toSpliced(nodes.indexOf(node), 1)),
    end: 'dot',
    isDashed: status === 'deleted',
    ...(status === 'waiting'
      ? { tone: 'plain' }
      : { tone: 'alarm', legend: 'caused', word: legend }),
  }));
  const isFree = (box: Box): boolean =>
    !obstacles.some((other) => doBoxesOverlap(other, box)) &&
    !lines.some(({ points }) => isCrossing(points, box));
  const texts = tied.flatMap(({ label, end }) =>
    label ? placeLabel(formatRecordText(label, words), end, isFree) : [],
  );
  return { lines, tags: [], texts };
}
