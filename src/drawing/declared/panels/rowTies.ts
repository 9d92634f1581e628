/** Draws the lines that join a card's rows to their owners. */
import type { HistoryRow } from '../../../engine/protocol';
import type { FigureLineMark, FigureMarks } from '../../figureTypes';
import { estimateTextWidth } from '../../fontMetrics';
import { doBoxesOverlap, doesSegmentIntersectBox, trimSegment } from '../../geometry';
import { CROWN_REACH } from '../../layout/nodeSizes';
import { formatRecordText } from '../../records/recordTexts';
import type { RecordCardMark } from '../../records/types';
import type {
  Box,
  ClusterCircleMark,
  NodeDrawingData,
  Point,
  StageScene,
  StageViewOptions,
  TextMark,
} from '../../types';

const FONT_PX = 16;
/** The level part of a line before its row. It also keeps a label off the panel. */
const APPROACH = 20;
/** How far above or below its owner a line may run, in node radii. */
const DETOURS = [0, -2.4, 2.4, -4, 4];
/** In radians. */
const RIM_STEP = 0.25;

/** Includes the ring and the crown. */
function getNodeBox({ x, y, radius, glyph }: NodeDrawingData): Box {
  const [side, top] = [1.2 * radius, (glyph === 'crown' ? CROWN_REACH : 1.2) * radius];
  return { x: x - side, y: y - top, w: 2 * side, h: top + side };
}

const isCrossing = (points: readonly Point[], box: Box): boolean =>
  points.some((to, at) => at > 0 && doesSegmentIntersectBox(points[at - 1] as Point, to, box));

/** Goes around the disc on the shorter side, for an owner that other nodes hide from the card. */
function followRim(owner: NodeDrawingData, end: Point, table: ClusterCircleMark): readonly Point[] {
  const getAngle = ({ x, y }: Point): number => Math.atan2(y - table.y, (x - table.x) / table.wide);
  const [from, to] = [getAngle(owner), getAngle(end)];
  const steps = Math.max(1, Math.round(Math.abs(to - from) / RIM_STEP));
  const away = 2.1 * owner.radius;
  return Array.from({ length: steps }, (_, step) => {
    const angle = from + ((to - from) * step) / (steps - 0.7);
    return {
      x: table.x + (table.radius * table.wide + away) * Math.cos(angle),
      y: table.y + (table.radius + away) * Math.sin(angle),
    };
  });
}

/** Lists the ways from an owner to its row, most direct first. */
function listCourses(
  owner: NodeDrawingData,
  end: Point,
  table: ClusterCircleMark,
): readonly (readonly Point[])[] {
  const { x, y, radius } = owner;
  const getX = (share: number): number => x + radius + (end.x - APPROACH / 2 - x - radius) * share;
  const direct = DETOURS.flatMap((detour) => {
    const leave = { x: getX(0.35), y: y + detour * radius };
    return [
      [leave, { x: getX(0.65), y: end.y }],
      [leave, { ...leave, x: getX(0.85) }, { x: getX(0.92), y: end.y }],
    ];
  });
  return [...direct, ...(table.radius > 0 ? [followRim(owner, end, table)] : [])]
    .filter((bends) => bends.every((bend) => bend.y > 0))
    .map((bends) => [trimSegment(owner, bends[0] as Point, radius)[0], ...bends, end]);
}

/** Returns the label at a free place near the line's end, or further along it. */
function placeLabel(
  text: string,
  end: Point,
  owner: Point,
  isFree: (box: Box) => boolean,
): readonly TextMark[] {
  const [w, h] = [estimateTextWidth(text, FONT_PX, true), FONT_PX + 8];
  const x = end.x - APPROACH - w;
  const y = [16, -16, 28, -26, 40, 52, 64, 76]
    .map((offset) => end.y + (owner.y < end.y ? -offset : offset))
    .find((middle) => isFree({ x, y: middle - h / 2, w, h }));
  return y === undefined ? [] : [{ text, x, y, fontPx: FONT_PX, isBold: true, tone: 'alarm' }];
}

/** A line that would have to pass through another node is left out, because it would seem to start there. */
export function drawRowTies(
  rows: readonly HistoryRow[],
  card: RecordCardMark,
  { nodes, table }: Pick<StageScene, 'nodes' | 'table'>,
  area: Box,
  words: StageViewOptions['words'],
): FigureMarks {
  if (!rows.some(({ tie }) => tie)) return { lines: [], tags: [], texts: [] };
  const [bodies, labels] = [
    nodes.map(getNodeBox),
    nodes.flatMap(({ label }) => (label && label.form !== 'small' ? label.box : [])),
  ];
  const tied = rows.flatMap(({ tie, owner, status }, index) => {
    const [node, end] = [nodes.find(({ id }) => id === owner), card.rows[index]?.anchor];
    if (!tie || !node || !end) return [];
    const others = bodies.toSpliced(nodes.indexOf(node), 1);
    const courses = listCourses(node, end, table);
    const findAvoiding = (boxes: readonly Box[]): readonly Point[] | undefined =>
      courses.find((course) => !boxes.some((box) => isCrossing(course, box)));
    const points = findAvoiding([...labels, ...others]) ?? findAvoiding(others);
    return points ? [{ ...tie, status, node, end, points }] : [];
  });
  const lines = tied.map(({ points, status, legend }): FigureLineMark => ({
    points,
    end: 'dot',
    isDashed: status === 'deleted',
    ...(status === 'waiting'
      ? { tone: 'plain' }
      : { tone: 'alarm', legend: 'caused', word: legend }),
  }));
  const isFree = (box: Box): boolean =>
    box.y >= area.y &&
    box.y + box.h <= area.y + area.h &&
    ![...bodies, ...labels].some((other) => doBoxesOverlap(other, box)) &&
    !lines.some(({ points }) => isCrossing(points, box));
  const texts = tied.flatMap(({ label, end, node }) =>
    label ? placeLabel(formatRecordText(label, words), end, node, isFree) : [],
  );
  return { lines, tags: [], texts };
}
