/** Lays out the arrows of a diagram of steps. */
import type { Micros, NodeId } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { countSortedValuesAtMost } from '../../lib/collections/countSortedValuesAtMost';
import { isReplyShape } from '../../narration/rounds/roundSummary';
import { MIN_FONT_PX, estimateTextWidth } from '../fontMetrics';
import type { Point } from '../types';
import type { PlacedRow, StepArrow, StepMark } from './diagramTypes';
import type { StepMessage } from './stepMessages';

/** Where more arrows cross a row, it shows only single broadcasts, their replies and one node's messages. */
const MAX_CROSSING_ARROWS = 20;
/** Even a message that ends within its row points downward. */
const MIN_DROP = 8;
const MIN_PITCH = { toBend: 30, forWeights: 20 };
const MIN_LENGTH_WITH_VALUE = 50;

export interface ArrowSurroundings {
  readonly rows: readonly PlacedRow[];
  readonly marks: readonly StepMark[];
  readonly xs: ReadonlyMap<NodeId, number>;
  readonly pitch: number;
  /** Messages that end at this event or later are in flight. */
  readonly until: number;
  /** Where the arrows of messages in flight end. */
  readonly endY: number;
  readonly boldEvents: ReadonlySet<number>;
  readonly preferredNode: NodeId | null;
  readonly getUs: (event: number) => Micros;
}

interface Flight {
  readonly message: StepMessage;
  readonly end: StepArrow['end'];
  readonly from: Point;
  readonly to: Point;
}

/** An event without a row is drawn between its neighbors, or in its band. */
function createEventLocator({
  rows,
  getUs,
}: ArrowSurroundings): (event: number, isEnd: boolean) => number {
  const ends = rows.map(({ until }) => until);
  return (event, isEnd) => {
    const at = countSortedValuesAtMost(ends, event);
    const row = rows[at];
    if (row !== undefined && row.events.length > 0 && event >= row.first) return row.y;
    // A message that is lost or ignored at the very time of a step, as in a round, ends in its row.
    const simultaneous = [row, rows[at - 1]].find(
      (one) =>
        isEnd && one !== undefined && one.events.length > 0 && getUs(one.first) === getUs(event),
    );
    if (simultaneous !== undefined) return simultaneous.y;
    if (row === undefined) return rows.at(-1)?.bottom ?? 0;
    return event >= row.first ? row.y : row.top;
  };
}

function listFlights(messages: readonly StepMessage[], around: ArrowSurroundings): Flight[] {
  const locate = createEventLocator(around);
  return messages.flatMap((message) => {
    const { sentBy, endedBy, fate } = message;
    const [x1, x2] = [around.xs.get(message.from), around.xs.get(message.to)];
    if (x1 === undefined || x2 === undefined) return [];
    const isFlying = endedBy < 0 || endedBy >= around.until;
    const y1 = locate(sentBy, false);
    const y2 = Math.max(isFlying ? around.endY : locate(endedBy, true), y1 + MIN_DROP);
    const end = isFlying ? 'flying' : fate === 'delivered' ? 'delivered' : 'lost';
    return [{ message, end, from: { x: x1, y: y1 }, to: { x: x2, y: y2 } }];
  });
}

/** Returns the control point of a curve that bends around the first mark in the arrow's way. */
function findControlPoint({ from, to }: Flight, marks: readonly StepMark[]): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const normal = { x: (from.y - to.y) / length, y: (to.x - from.x) / length };
  const getOffset = ({ x, y }: Point): number => (x - from.x) * normal.x + (y - from.y) * normal.y;
  const obstacle = marks.find(
    (mark) => mark.y > from.y && mark.y < to.y && Math.abs(getOffset(mark)) < mark.radius + 4,
  );
  let bend = 0;
  if (obstacle !== undefined) {
    const offset = getOffset(obstacle);
    const side = Math.abs(offset) < 0.5 ? -normal.y : offset;
    bend = (side > 0 ? -2 : 2) * (obstacle.radius + 8 - Math.abs(offset));
  }
  return { x: (from.x + to.x) / 2 + normal.x * bend, y: (from.y + to.y) / 2 + normal.y * bend };
}

const formatPoint = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

function routeArrow(
  flight: Flight,
  target: StepMark | undefined,
  obstacles: readonly StepMark[],
): Pick<StepArrow, 'path' | 'tip' | 'middle'> {
  const { from, to, end } = flight;
  const control = findControlPoint(flight, obstacles);
  const angle = Math.atan2(to.y - control.y, to.x - control.x);
  const goBack = (by: number): Point => ({
    x: to.x - by * Math.cos(angle),
    y: to.y - by * Math.sin(angle),
  });
  const gap = end === 'lost' ? 0 : (target?.radius ?? 1) + (target?.isFocused ? 7 : 2);
  const last = goBack(gap + 4);
  return {
    path: `M${formatPoint(from)}Q${formatPoint(control)} ${formatPoint(last)}`,
    tip: { ...goBack(gap), degrees: Math.round((angle * 180) / Math.PI) },
    middle: {
      x: (from.x + last.x + 2 * control.x) / 4 - Math.cos(angle),
      y: (from.y + last.y + 2 * control.y) / 4 - Math.sin(angle),
    },
  };
}

/** Arrows that all leave one node, or all reach one, do not cross each other. */
const isFan = (flights: readonly Flight[]): boolean =>
  (['from', 'to'] as const).some((end) => new Set(flights.map((one) => one[end].x)).size === 1);

/** Returns the flights that are left out because their row is crowded. */
function findCrowdedFlights(flights: readonly Flight[], node: NodeId | null): ReadonlySet<Flight> {
  return new Set(
    [...groupBy(flights, ({ from }) => from.y)].flatMap(([y, own]) => {
      const crossing = flights.filter(({ from, to }) => from.y <= y && to.y > y).length;
      if (crossing <= MAX_CROSSING_ARROWS) return [];
      return [...groupBy(own, ({ message }) => message.type).values()]
        .flatMap((ofType) => (isFan(ofType) ? [] : ofType))
        .filter(({ message }) => message.from !== node && message.to !== node);
    }),
  );
}

const WEIGHTS: readonly StepArrow['weight'][] = ['faint', 'normal', 'bold'];

/** Returns the arrows, the faintest first, and whether some are left out. */
export function layoutArrows(
  messages: readonly StepMessage[],
  around: ArrowSurroundings,
): { readonly arrows: readonly StepArrow[]; readonly isThinned: boolean } {
  const { rows, marks, pitch, boldEvents } = around;
  const all = listFlights(messages, around);
  const crowded = findCrowdedFlights(all, around.preferredNode);
  const acting = new Set([
    ...rows.flatMap(({ events }) => events),
    ...messages.map(({ sentBy }) => sentBy),
  ]);
  const markAt = new Map(marks.map((mark) => [formatPoint(mark), mark]));
  const bySender = groupBy(all, ({ from }) => formatPoint(from));
  const values: NonNullable<StepArrow['value']>[] = [];
  const placeValue = ({ message, from, to }: Flight, { x, y }: Point): StepArrow['value'] => {
    const { carries } = message.face;
    const length = Math.hypot(to.x - from.x, to.y - from.y);
    if (carries === undefined || length < MIN_LENGTH_WITH_VALUE) return null;
    const text = String(carries);
    const width = Math.max(24, estimateTextWidth(text, MIN_FONT_PX, true) + 10);
    const isCovering = values.some(
      (one) => Math.abs(one.y - y) < 18 && Math.abs(one.x - x) < (one.width + width) / 2,
    );
    if (isCovering) return null;
    values.push({ text, x, y, width });
    return values.at(-1)!;
  };
  const arrows = all
    .filter((flight) => !crowded.has(flight))
    .map((flight): StepArrow => {
      const { message, end, from, to } = flight;
      const isAlone = bySender.get(formatPoint(from))?.length === 1;
      const isBold = boldEvents.has(message.sentBy) || boldEvents.has(message.endedBy);
      const isUsed = end === 'flying' || acting.has(message.endedBy) || (end === 'lost' && isAlone);
      const rank = isBold && pitch > MIN_PITCH.forWeights ? 2 : Number(isUsed || isBold);
      const obstacles = pitch > MIN_PITCH.toBend ? marks : [];
      const route = routeArrow(flight, markAt.get(formatPoint(to)), obstacles);
      return {
        ...route,
        sent: message.index,
        origin: from.y > 0 && !markAt.has(formatPoint(from)) ? from : null,
        end,
        weight: WEIGHTS[rank]!,
        color: message.face.color,
        isReply: isReplyShape(message.face.shape),
        value: isAlone ? placeValue(flight, route.middle) : null,
      };
    })
    .sort((a, b) => WEIGHTS.indexOf(a.weight) - WEIGHTS.indexOf(b.weight));
  return { arrows, isThinned: crowded.size > 0 };
}
