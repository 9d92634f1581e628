/**
 * Places message labels on the timeline. A label goes on its line between two lanes, clear of other
 * labels and line ends and crossing as few lines as possible, or else beside the line with a
 * callout. Simultaneous messages of one kind that do not fit share a label such as "3 × OK". A
 * label that fits nowhere is omitted, never shrunk.
 */
import { textWidth } from '../fontMetrics';
import type { Box } from './room';
import { boxAt, Room } from './room';
import type { TimelineView, Line, Plot, Words } from './types';

export const LANES_FONT_PX = 13;
export const LINE_PX = 17;
/** Shorter rows have no space for labels between the lanes. */
const WORDS_FROM_PX = 30;
/** With more labeled lines than this, no labels are shown, because they would hide the diagram. */
const WORDED_MAX = 140;
/** With more lines than this, labels avoid only the lines that are themselves labeled. */
const KEPT_CLEAR_MAX = 400;
/** Half the height reserved around a lane for a leadership span. */
const LANE_HALF_PX = 7;
/** Distance from a lane's center to the center of a label beside it. */
export const BESIDE_PX = LANE_HALF_PX + LINE_PX / 2;
/** Size reserved for the arrowhead or drop icon at the end of a line. */
const END_PX = 12;
/** Size reserved for the message shape near the start of a non-routine line. */
const SHAPE_PX = 15;
const SHAPE_AT_PX = 16;
/** Distance between a callout label and its line. */
const TIE_PX = 12;
/** Extra cost of placing a label beside its line instead of on it. */
const TIED = 0.5;
/** A label is omitted if its best position costs at least this much. */
const COVERED_MAX = 1.1;
const QUIET_WEIGHT = 0.25;
/** Messages that arrive within this distance of each other can share a label. */
const TOGETHER_PX = 56;
/** Maximum number of lanes between a shared label and the point where its lines meet. */
const REACH_LANES = 3;

/** A label to be placed, with the lines that it describes. */
interface Wish {
  readonly text: string;
  readonly lines: readonly Line[];
  readonly strong: boolean;
}

interface Spot {
  readonly x: number;
  readonly y: number;
  readonly tie: { readonly x: number; readonly y: number } | null;
  readonly cost: number;
}

/** Returns the placed labels, and the obstacle map including them. */
export function placeMessages(
  lines: readonly Line[],
  plot: Plot,
  view: TimelineView,
  labelOf: (sent: number) => string,
): { readonly words: readonly Words[]; readonly room: Room } {
  const worded = lines.filter(
    ({ kind, light, picked }) => kind !== null && light > 0 && (picked || !kind.routine),
  );
  const isWorded = plot.rowPx >= WORDS_FROM_PX && worded.length <= WORDED_MAX;
  const makeRoom = (): Room => roomOf(lines.length > KEPT_CLEAR_MAX ? worded : lines, plot);
  if (!isWorded) return { words: [], room: makeRoom() };
  const singles = inOrder(worded).map((line) => wishOf([line], view, labelOf));
  const first = place(singles, plot, makeRoom(), false);
  if (first.failed.length === 0) return first;
  const groups = together(worded, new Set(first.failed.flatMap((wish) => wish.lines)));
  const grouped = new Set(groups.flat());
  const wishes = [
    ...groups.map((group) => wishOf(group, view, labelOf)),
    ...singles.filter(({ lines: [line] }) => line !== undefined && !grouped.has(line)),
  ];
  return place(wishes, plot, makeRoom(), true);
}

/**
 * Sorts selected and highlighted lines first, then by send order, so that later messages never move
 * earlier labels.
 */
function inOrder(lines: readonly Line[]): readonly Line[] {
  const rank = ({ picked, light }: Line): number => (picked ? 2 : 0) + (light === 2 ? 1 : 0);
  return [...lines].sort((a, b) => rank(b) - rank(a) || a.sent - b.sent);
}

function wishOf(
  lines: readonly Line[],
  view: TimelineView,
  labelOf: (sent: number) => string,
): Wish {
  const { kind, picked, sent } = lines[0] as Line;
  // Messages that are counted together may differ in their key field.
  const name = lines.every((line) => labelOf(line.sent) === labelOf(sent))
    ? labelOf(sent)
    : (kind?.type ?? '');
  const word = view.initials && !picked ? (kind?.face.initial ?? '') : name;
  const text = lines.length === 1 ? word : `${lines.length} × ${word}`;
  return { text, lines, strong: picked };
}

/** Builds the map of everything on the timeline that a label should avoid. */
function roomOf(lines: readonly Line[], plot: Plot): Room {
  const room = new Room();
  for (const { sent, kind, light, x1, y1, kneeX, x2, y2 } of lines) {
    const isStory = light > 0 && kind !== null && !kind.routine;
    const weight = isStory ? 1 : QUIET_WEIGHT;
    room.line({ owner: sent, x1, y1, x2: kneeX, y2, weight });
    room.take(boxAt(x2, y2, END_PX, END_PX));
    const far = Math.hypot(kneeX - x1, y2 - y1);
    if (!isStory || far < 40) continue;
    const share = SHAPE_AT_PX / far;
    const at = { x: x1 + (kneeX - x1) * share, y: y1 + (y2 - y1) * share };
    room.take(boxAt(at.x, at.y, SHAPE_PX, SHAPE_PX));
  }
  // Keeps labels out of the marker row above the plot and the axis below it.
  room.take({ left: -Infinity, right: Infinity, top: -Infinity, bottom: plot.top - 6 });
  room.take({ left: -Infinity, right: Infinity, top: plot.bottom + 4, bottom: Infinity });
  return room;
}

function place(
  wishes: readonly Wish[],
  plot: Plot,
  room: Room,
  mayTie: boolean,
): { readonly words: readonly Words[]; readonly room: Room; readonly failed: readonly Wish[] } {
  const words: Words[] = [];
  const failed: Wish[] = [];
  for (const wish of wishes) {
    const width = textWidth(wish.text, LANES_FONT_PX) + 4;
    const spots =
      wish.lines.length === 1
        ? alone(wish.lines[0] as Line, plot, width, mayTie)
        : hubs(wish, plot, width);
    const owners = wish.lines.map(({ sent }) => sent);
    // A label that the edge cuts off can lose its count, or read as another name.
    const uncut = spots.filter(({ x }) =>
      [plot.left, plot.right].every((edge) => Math.abs(x - edge) >= width / 2),
    );
    const best = cheapest(uncut, room, width, owners);
    if (best === null) {
      failed.push(wish);
      continue;
    }
    const { x, y, tie } = best;
    room.take(boxAt(x, y, width, LINE_PX));
    words.push({
      text: wish.text,
      x,
      y,
      align: 'center',
      strong: wish.strong,
      muted: false,
      sinceX: Math.min(...wish.lines.map(({ x1 }) => x1)),
      ...(tie !== null && { tie }),
    });
  }
  return { words, room, failed };
}

function cheapest(
  spots: readonly Spot[],
  room: Room,
  width: number,
  owners: readonly number[],
): Spot | null {
  let best: Spot | null = null;
  let least = COVERED_MAX;
  for (const spot of spots) {
    if (spot.cost >= least) continue;
    const box: Box = boxAt(spot.x, spot.y, width, LINE_PX);
    if (!room.isFree(box)) continue;
    const cost = spot.cost + room.crossed(box, owners);
    if (cost >= least) continue;
    least = cost;
    best = spot;
  }
  return best;
}

/**
 * Returns y coordinates in the gaps between lanes that a line crosses, nearest to the line's
 * midpoint first.
 */
function gaps({ y1, y2 }: Line, { top, rowPx }: Plot): readonly number[] {
  const [low, high] = y1 < y2 ? [y1, y2] : [y2, y1];
  const found: number[] = [];
  const first = Math.round((low - top) / rowPx - 0.5) + 1;
  for (let edge = top + first * rowPx; edge < high; edge += rowPx) {
    found.push(edge);
    const room = rowPx / 2 - BESIDE_PX;
    if (room > 8) found.push(edge - room, edge + room);
  }
  const middle = (low + high) / 2;
  return found
    .filter((y) => y > low && y < high)
    .sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle) || a - b);
}

/**
 * Lists positions for one message's label: on the line in each lane gap, then beside the line with
 * a callout.
 */
function alone(line: Line, plot: Plot, width: number, mayTie: boolean): readonly Spot[] {
  const { x1, y1, kneeX, y2 } = line;
  const at = gaps(line, plot).map((y) => ({ y, x: x1 + ((kneeX - x1) * (y - y1)) / (y2 - y1) }));
  const on = at.map(({ x, y }, index) => ({ x, y, tie: null, cost: index * 0.01 }));
  if (!mayTie) return on;
  const aside = width / 2 + TIE_PX;
  return [
    ...on,
    ...at.flatMap(({ x, y }, index) =>
      [aside, -aside].map((by) => ({ x: x + by, y, tie: { x, y }, cost: TIED + index * 0.01 })),
    ),
  ];
}

/** Lists positions for a shared label, near the point where its lines start or end. */
function hubs({ lines }: Wish, { rowPx }: Plot, width: number): readonly Spot[] {
  const [first] = lines as readonly [Line, ...Line[]];
  const isOut = lines.every(({ x1, y1 }) => x1 === first.x1 && y1 === first.y1);
  const hub = isOut
    ? { x: first.x1, y: first.y1 }
    : { x: Math.max(...lines.map(({ x2 }) => x2)), y: first.y2 };
  // Lines leave to the right and arrive from the left, so the opposite side is tried first.
  const sides = isOut ? [-1, 1] : [1, -1];
  const spots: Spot[] = [];
  for (let lane = 0; lane < REACH_LANES; lane++) {
    for (const up of [-1, 1]) {
      const y = hub.y + up * (BESIDE_PX + lane * rowPx);
      for (const [rank, side] of sides.entries()) {
        const x = hub.x + side * (width / 2 + TIE_PX);
        spots.push({ x, y, tie: hub, cost: 0.05 * (lane + rank) });
      }
    }
  }
  return spots;
}

/**
 * Groups lines of one kind that were sent together, or else arrive together, if any of their labels
 * did not fit.
 */
function together(lines: readonly Line[], failed: ReadonlySet<Line>): readonly (readonly Line[])[] {
  const free = lines.filter(({ picked }) => !picked);
  const groups: Line[][] = [];
  const taken = new Set<Line>();
  const settle = (group: Line[]): void => {
    if (group.length < 2 || !group.some((line) => failed.has(line))) return;
    groups.push(group);
    for (const line of group) taken.add(line);
  };
  for (const group of by(free, ({ kind, light, x1, y1 }) => `${kind?.key} ${light} ${x1} ${y1}`)) {
    settle(group);
  }
  const rest = free.filter((line) => !taken.has(line) && line.end === 'delivered');
  for (const row of by(rest, ({ kind, light, y2 }) => `${kind?.key} ${light} ${y2}`)) {
    let group: Line[] = [];
    for (const line of row.sort((a, b) => a.x2 - b.x2 || a.sent - b.sent)) {
      const last = group.at(-1);
      if (last !== undefined && line.x2 - last.x2 > TOGETHER_PX) {
        settle(group);
        group = [];
      }
      group.push(line);
    }
    settle(group);
  }
  return groups;
}

function by(lines: readonly Line[], keyOf: (line: Line) => string): readonly Line[][] {
  const groups = new Map<string, Line[]>();
  for (const line of lines) {
    const key = keyOf(line);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [line]);
    else group.push(line);
  }
  return [...groups.values()];
}
