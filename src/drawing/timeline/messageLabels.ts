/**
 * Places message labels on the timeline so that they do not overlap. A label goes on its message's
 * line, or beside the line with a callout. Crowded messages of one kind share a label such as "3 ×
 * OK". A label that fits nowhere is omitted.
 */
import { groupBy } from '../../lib/collections/groupBy';
import { estimateTextWidth } from '../fontMetrics';
import type { BoxEdges } from './labelObstacleMap';
import { createCenteredBox, LabelObstacleMap } from './labelObstacleMap';
import type { TimelineMessageLine, TimelinePlotArea, TimelineLabel } from './types';

export const TIMELINE_FONT_PX = 13;
export const TIMELINE_LABEL_LINE_HEIGHT_PX = 17;
/** In rows shorter than this, only messages that carry a value, such as an ID, get a label. */
const MIN_ROW_HEIGHT_PX = 24;
/** With more labeled lines than this, no labels are shown, because they would hide the diagram. */
const MAX_LABELED_LINES = 140;
/** With more message lines than this, label placement ignores the unlabeled lines. */
const MAX_OBSTACLE_LINES = 400;
/** Space kept free above and below each node's line, for the bar that shows its leadership. */
const LANE_HALF_PX = 7;
/** Vertical distance from a node's line on the timeline to the center of a label beside it. */
export const TIMELINE_LANE_LABEL_OFFSET_PX = LANE_HALF_PX + TIMELINE_LABEL_LINE_HEIGHT_PX / 2;
/** Size reserved for the arrowhead or drop icon at the end of a line. */
const END_ICON_PX = 12;
/** Size reserved for the message shape near the start of a non-routine line. */
const SHAPE_PX = 15;
const SHAPE_OFFSET_PX = 16;
/** Distance between a callout label and its line. */
const CALLOUT_LENGTH_PX = 12;
/** Extra cost of placing a label beside its line instead of on it. */
const CALLOUT_COST = 0.5;
/** A label is omitted if even its best position has a penalty score this high. */
const MAX_PLACEMENT_COST = 1.1;
/** Labels are abbreviated if that lets this many times more of them fit. */
const MIN_ABBREVIATION_GAIN = 1.1;
const ROUTINE_LINE_WEIGHT = 0.25;
/** Messages that arrive within this distance of each other can share a label. */
const GROUPING_DISTANCE_PX = 56;
/**
 * A label shared by several messages is at most this many rows from the point where their lines
 * meet.
 */
const MAX_GROUP_LABEL_LANES = 2;

/** A label to be placed, with the lines that it describes. */
interface LabelRequest {
  readonly text: string;
  readonly lines: readonly TimelineMessageLine[];
}

interface LabelCandidate {
  readonly x: number;
  readonly y: number;
  readonly tie: { readonly x: number; readonly y: number } | null;
  readonly cost: number;
}

/**
 * Places the labels for message lines, which are in send order. Also returns the occupied areas,
 * so that later labels can avoid them.
 */
export function placeTimelineMessageLabels(
  lines: readonly TimelineMessageLine[],
  plot: TimelinePlotArea,
  labelOf: (line: TimelineMessageLine) => string,
): { readonly words: readonly TimelineLabel[]; readonly room: LabelObstacleMap } {
  const significant = lines.filter(({ kind }) => !kind.routine);
  const createObstacles = (): LabelObstacleMap =>
    buildObstacleMap(lines.length > MAX_OBSTACLE_LINES ? significant : lines, plot);
  if (significant.length > MAX_LABELED_LINES) return { words: [], room: createObstacles() };
  // A line's shape and color show its type, but only a label can show the value that it carries.
  const labeled = plot.rowPx >= MIN_ROW_HEIGHT_PX ? significant : significant.filter(carriesValue);
  const full = placeSingleAndGroupLabels(labeled, plot, false, labelOf, createObstacles);
  if (!full.failed.some((request) => request.lines.some(carriesValue))) return full;
  const short = placeSingleAndGroupLabels(labeled, plot, true, labelOf, createObstacles);
  // Full names are worth a few omitted labels.
  return short.words.length > full.words.length * MIN_ABBREVIATION_GAIN ? short : full;
}

function carriesValue({ kind }: TimelineMessageLine): boolean {
  return kind.face.carries !== undefined;
}

function placeSingleAndGroupLabels(
  labeled: readonly TimelineMessageLine[],
  plot: TimelinePlotArea,
  usesInitials: boolean,
  labelOf: (line: TimelineMessageLine) => string,
  createObstacles: () => LabelObstacleMap,
): ReturnType<typeof placeLabels> {
  const singles = labeled.map((line) => createLabelRequest([line], usesInitials, labelOf));
  const first = placeLabels(singles, plot, createObstacles(), false);
  if (first.failed.length === 0) return first;
  const groups = groupSimultaneousLines(
    labeled,
    new Set(first.failed.flatMap((request) => request.lines)),
  );
  const grouped = new Set(groups.flat());
  const requests = [
    ...groups.map((group) => createLabelRequest(group, usesInitials, labelOf)),
    ...singles.filter(({ lines: [line] }) => line !== undefined && !grouped.has(line)),
  ];
  return placeLabels(requests, plot, createObstacles(), true);
}

function createLabelRequest(
  lines: readonly TimelineMessageLine[],
  usesInitials: boolean,
  labelOf: (line: TimelineMessageLine) => string,
): LabelRequest {
  const first = lines[0] as TimelineMessageLine;
  // Messages that share a label may carry different values. Their full label is used only if it is
  // the same for all of them.
  const name = lines.every((line) => labelOf(line) === labelOf(first))
    ? labelOf(first)
    : first.kind.type;
  // Abbreviating the type keeps the value that the message carries: `E(24)`.
  const value = /^\S+?(\(.*?\))/.exec(name)?.[1] ?? '';
  const word = usesInitials ? `${first.kind.face.initial}${value}` : name;
  const text = lines.length === 1 ? word : `${lines.length} × ${word}`;
  return { text, lines };
}

/** Builds the map of everything on the timeline that a label should avoid. */
function buildObstacleMap(
  lines: readonly TimelineMessageLine[],
  plot: TimelinePlotArea,
): LabelObstacleMap {
  const room = new LabelObstacleMap();
  for (const { sent, kind, x1, y1, kneeX, x2, y2 } of lines) {
    const isSignificant = !kind.routine;
    const weight = isSignificant ? 1 : ROUTINE_LINE_WEIGHT;
    room.addLine({ owner: sent, x1, y1, x2: kneeX, y2, weight });
    room.addBox(createCenteredBox(x2, y2, END_ICON_PX, END_ICON_PX));
    const length = Math.hypot(kneeX - x1, y2 - y1);
    if (!isSignificant || length < 40) continue;
    const share = SHAPE_OFFSET_PX / length;
    const at = { x: x1 + (kneeX - x1) * share, y: y1 + (y2 - y1) * share };
    room.addBox(createCenteredBox(at.x, at.y, SHAPE_PX, SHAPE_PX));
  }
  // Keeps labels out of the marker row above the plot and the axis below it.
  room.addBox({ left: -Infinity, right: Infinity, top: -Infinity, bottom: plot.top - 6 });
  room.addBox({ left: -Infinity, right: Infinity, top: plot.bottom + 4, bottom: Infinity });
  return room;
}

function placeLabels(
  requests: readonly LabelRequest[],
  plot: TimelinePlotArea,
  room: LabelObstacleMap,
  allowCallouts: boolean,
): {
  readonly words: readonly TimelineLabel[];
  readonly room: LabelObstacleMap;
  readonly failed: readonly LabelRequest[];
} {
  const words: TimelineLabel[] = [];
  const failed: LabelRequest[] = [];
  for (const request of requests) {
    const width = estimateTextWidth(request.text, TIMELINE_FONT_PX) + 4;
    const candidates =
      request.lines.length === 1
        ? getSingleLabelCandidates(
            request.lines[0] as TimelineMessageLine,
            plot,
            width,
            allowCallouts,
          )
        : getGroupLabelCandidates(request, plot, width);
    const owners = request.lines.map(({ sent }) => sent);
    // Skip positions where the plot's edge would clip the label. A clipped label could be misread.
    const uncut = candidates.filter(({ x }) =>
      [plot.left, plot.right].every((edge) => Math.abs(x - edge) >= width / 2),
    );
    const best = findBestCandidate(uncut, room, width, owners);
    if (best === null) {
      failed.push(request);
      continue;
    }
    const { x, y, tie } = best;
    room.addBox(createCenteredBox(x, y, width, TIMELINE_LABEL_LINE_HEIGHT_PX));
    words.push({
      text: request.text,
      x,
      y,
      align: 'center',
      strong: false,
      muted: false,
      sinceX: Math.min(...request.lines.map(({ x1 }) => x1)),
      ...(tie !== null && { tie }),
    });
  }
  return { words, room, failed };
}

function findBestCandidate(
  candidates: readonly LabelCandidate[],
  room: LabelObstacleMap,
  width: number,
  owners: readonly number[],
): LabelCandidate | null {
  let best: LabelCandidate | null = null;
  let minCost = MAX_PLACEMENT_COST;
  for (const candidate of candidates) {
    if (candidate.cost >= minCost) continue;
    const box: BoxEdges = createCenteredBox(
      candidate.x,
      candidate.y,
      width,
      TIMELINE_LABEL_LINE_HEIGHT_PX,
    );
    if (!room.isFree(box)) continue;
    const cost = candidate.cost + room.getCrossingCost(box, owners);
    if (cost >= minCost) continue;
    minCost = cost;
    best = candidate;
  }
  return best;
}

/**
 * Returns the y coordinates between the node rows that a message line crosses, nearest to the
 * line's midpoint first.
 */
function getLaneGapYs(
  { y1, y2 }: TimelineMessageLine,
  { top, rowPx }: TimelinePlotArea,
): readonly number[] {
  const [low, high] = y1 < y2 ? [y1, y2] : [y2, y1];
  const found: number[] = [];
  const first = Math.round((low - top) / rowPx - 0.5) + 1;
  for (let edge = top + first * rowPx; edge < high; edge += rowPx) {
    found.push(edge);
    const room = rowPx / 2 - TIMELINE_LANE_LABEL_OFFSET_PX;
    if (room > 8) found.push(edge - room, edge + room);
  }
  const middle = (low + high) / 2;
  return found
    .filter((y) => y > low && y < high)
    .sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle) || a - b);
}

/**
 * Lists possible positions for one message's label. Positions on the line come first, then
 * positions beside it.
 */
function getSingleLabelCandidates(
  line: TimelineMessageLine,
  plot: TimelinePlotArea,
  width: number,
  allowCallouts: boolean,
): readonly LabelCandidate[] {
  const { x1, y1, kneeX, y2 } = line;
  const at = getLaneGapYs(line, plot).map((y) => ({
    y,
    x: x1 + ((kneeX - x1) * (y - y1)) / (y2 - y1),
  }));
  const on = at.map(({ x, y }, index) => ({ x, y, tie: null, cost: index * 0.01 }));
  if (!allowCallouts) return on;
  const aside = width / 2 + CALLOUT_LENGTH_PX;
  // A short line has no room for a label between its icons, so the label may go above or below it.
  const middle = { x: (x1 + kneeX) / 2, y: (y1 + y2) / 2 };
  const stacked = (carriesValue(line) ? [-1, 1] : []).map((side) => ({
    x: middle.x,
    y: middle.y + side * (TIMELINE_LABEL_LINE_HEIGHT_PX + LANE_HALF_PX / 2),
    tie: middle,
    cost: CALLOUT_COST / 2,
  }));
  return [
    ...on,
    ...stacked,
    ...at.flatMap(({ x, y }, index) =>
      [aside, -aside].map((by) => ({
        x: x + by,
        y,
        tie: { x, y },
        cost: CALLOUT_COST + index * 0.01,
      })),
    ),
  ];
}

/** Lists positions for a shared label, near the point where its lines start or end. */
function getGroupLabelCandidates(
  { lines }: LabelRequest,
  { rowPx }: TimelinePlotArea,
  width: number,
): readonly LabelCandidate[] {
  const [first] = lines as readonly [TimelineMessageLine, ...TimelineMessageLine[]];
  const isOut = lines.every(({ x1, y1 }) => x1 === first.x1 && y1 === first.y1);
  const hub = isOut
    ? { x: first.x1, y: first.y1 }
    : { x: Math.max(...lines.map(({ x2 }) => x2)), y: first.y2 };
  // Try the side with no lines first. Outgoing lines leave to the right, and incoming lines arrive
  // from the left.
  const sides = isOut ? [-1, 1] : [1, -1];
  const candidates: LabelCandidate[] = [];
  for (let lane = 0; lane < MAX_GROUP_LABEL_LANES; lane++) {
    for (const up of [-1, 1]) {
      const y = hub.y + up * (TIMELINE_LANE_LABEL_OFFSET_PX + lane * rowPx);
      for (const [rank, side] of sides.entries()) {
        const x = hub.x + side * (width / 2 + CALLOUT_LENGTH_PX);
        candidates.push({ x, y, tie: hub, cost: 0.05 * (lane + rank) });
      }
    }
  }
  return candidates;
}

/**
 * Groups messages of the same kind that are sent or arrive together, so that they can share a
 * label. Messages are grouped only if one of their labels did not fit.
 */
function groupSimultaneousLines(
  lines: readonly TimelineMessageLine[],
  failed: ReadonlySet<TimelineMessageLine>,
): readonly (readonly TimelineMessageLine[])[] {
  const groups: TimelineMessageLine[][] = [];
  const taken = new Set<TimelineMessageLine>();
  const settle = (group: TimelineMessageLine[]): void => {
    if (group.length < 2 || !group.some((line) => failed.has(line))) return;
    groups.push(group);
    for (const line of group) taken.add(line);
  };
  for (const group of groupBy(lines, ({ kind, x1, y1 }) => `${kind.key} ${x1} ${y1}`).values()) {
    settle(group);
  }
  const rest = lines.filter((line) => !taken.has(line) && line.end === 'delivered');
  for (const row of groupBy(rest, ({ kind, y2 }) => `${kind.key} ${y2}`).values()) {
    let group: TimelineMessageLine[] = [];
    for (const line of row.sort((a, b) => a.x2 - b.x2 || a.sent - b.sent)) {
      const last = group.at(-1);
      if (last !== undefined && line.x2 - last.x2 > GROUPING_DISTANCE_PX) {
        settle(group);
        group = [];
      }
      group.push(line);
    }
    settle(group);
  }
  return groups;
}
