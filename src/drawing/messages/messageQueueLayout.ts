/**
 * Lays out messages that have arrived but are not yet processed, because the user holds them or the
 * receiver is busy or paused. They are drawn in a queue in front of the receiver, with the longest
 * labels that fit.
 */
import type { InFlightMessage } from '../../session/types';
import { doBoxesOverlap } from '../geometry';
import type { MessagePath, MessagePathCache } from './messagePaths';
import type { MessageAppearance } from './messageAppearance';
import type { MessageLabelOptions } from './messagePillSizes';
import { getMessageDotSize, measureMessagePill, formatMessagePillText } from './messagePillSizes';
import type { MessageRoute, MessageRouteFinder } from './messageRoutes';
import { createMessageDotRoute, getMessageCenter } from './messageRoutes';
import type { Box, LabelDetailLevel } from '../types';

export interface WaitingMessage {
  readonly flight: InFlightMessage;
  readonly look: MessageAppearance;
}

export interface QueuedMessagePosition {
  readonly route: MessageRoute;
  readonly along: number;
  readonly text: string;
}

export interface MessageQueueLayout {
  /**
   * How the waiting messages are labeled: in full, with their values or as dots. Defaults to the most
   * detailed style allowed when no message is waiting.
   */
  readonly detail: LabelDetailLevel;
  /** The position of each waiting message, keyed by the message's index in send order. */
  readonly places: ReadonlyMap<number, QueuedMessagePosition>;
}

/** With more waiting messages than this, all are drawn as dots. */
const MAX_QUEUED_PILLS = 60;
/** Gap between two queued messages, in px. */
const GAP = 8;

function groupByPath(
  waiting: readonly WaitingMessage[],
  paths: MessagePathCache,
): ReadonlyMap<MessagePath, WaitingMessage[]> {
  const found = new Map<MessagePath, WaitingMessage[]>();
  for (const one of waiting) {
    const path = paths.get(one.flight.from, one.flight.to);
    const queue = found.get(path);
    if (queue === undefined) found.set(path, [one]);
    else queue.push(one);
  }
  return found;
}

/** Returns the minimum distance along the path between the centers of two queued pills. */
export function getPillSpacing({ path, w, h }: MessageRoute, before: MessageRoute): number {
  const toX = (w + before.w) / 2 / Math.max(1e-6, Math.abs(path.ux));
  const toY = (h + before.h) / 2 / Math.max(1e-6, Math.abs(path.uy));
  return Math.min(toX, toY) + GAP;
}

/**
 * Lays out one path's queue using the route at index `choice`. Returns null if the queue does not
 * fit.
 */
function layoutQueue(
  queue: readonly WaitingMessage[],
  path: MessagePath,
  detail: Exclude<LabelDetailLevel, 'dots'>,
  routes: MessageRouteFinder,
  labelOptions: MessageLabelOptions,
  choice: number,
): ReadonlyMap<number, QueuedMessagePosition> | null {
  const places = new Map<number, QueuedMessagePosition>();
  let last: QueuedMessagePosition | null = null;
  for (const { flight, look } of queue) {
    const text = formatMessagePillText(look, detail, labelOptions);
    const { w, h } = measureMessagePill(look.face.shape, text, detail);
    const route = routes.getRoutes(path, w, h)[choice];
    if (route === undefined) return null;
    const along: number =
      last === null ? route.last : last.along - getPillSpacing(route, last.route);
    if (along < route.first) return null;
    last = { route, along, text };
    places.set(flight.sent, last);
  }
  return places;
}

function getBox({ route, along }: QueuedMessagePosition, share: number): Box {
  const { x, y } = getMessageCenter(route, along);
  const w = route.w * share;
  const h = route.h * share;
  return { x: x - w / 2, y: y - h / 2, w, h };
}

/** Fraction of a dot's bounding box that must not overlap other dots. */
const DOT_BOX_RATIO = 0.7;
/** Indexes of the routes to try for each queue, best first. */
const ROUTE_INDEXES = Array.from({ length: 30 }, (_, choice) => choice);

class OccupiedSpace {
  readonly places = new Map<number, QueuedMessagePosition>();
  private readonly boxes: Box[] = [];

  /** `share` is the fraction of each mark's size that must not overlap other marks. */
  constructor(private readonly share: number) {}

  isFree(places: ReadonlyMap<number, QueuedMessagePosition>): boolean {
    return [...places.values()].every((place) => {
      const box = getBox(place, this.share);
      return !this.boxes.some((other) => doBoxesOverlap(other, box));
    });
  }

  add(places: ReadonlyMap<number, QueuedMessagePosition>): void {
    for (const [sent, place] of places) {
      this.places.set(sent, place);
      this.boxes.push(getBox(place, this.share));
    }
  }
}

/**
 * Lays out all waiting messages with the same style of label. Returns null if any queue does not
 * fit.
 */
function layoutAsPills(
  lines: ReadonlyMap<MessagePath, readonly WaitingMessage[]>,
  detail: Exclude<LabelDetailLevel, 'dots'>,
  routes: MessageRouteFinder,
  labelOptions: MessageLabelOptions,
): ReadonlyMap<number, QueuedMessagePosition> | null {
  const occupied = new OccupiedSpace(1);
  for (const [path, queue] of lines) {
    const found = ROUTE_INDEXES.map((choice) =>
      layoutQueue(queue, path, detail, routes, labelOptions, choice),
    ).find((places) => places !== null && occupied.isFree(places));
    if (found === undefined || found === null) return null;
    occupied.add(found);
  }
  return occupied.places;
}

/**
 * Lays out all waiting messages as unlabeled dots. A queue moves away from the receiver to avoid
 * other dots, and is packed tighter on a short path.
 */
function layoutAsDots(
  lines: ReadonlyMap<MessagePath, readonly WaitingMessage[]>,
  size: number,
): OccupiedSpace {
  const occupied = new OccupiedSpace(DOT_BOX_RATIO);
  for (const [path, queue] of lines) {
    const route = createMessageDotRoute(path, size);
    const available = route.last - route.first;
    const step = Math.min(size + 2, available / Math.max(1, queue.length - 1));
    const at = (back: number): ReadonlyMap<number, QueuedMessagePosition> =>
      new Map(
        queue.map(({ flight }, index) => {
          return [flight.sent, { route, along: route.last - back - step * index, text: '' }];
        }),
      );
    const limit = available - step * (queue.length - 1);
    let places = at(0);
    for (let back = size / 2; back <= limit && !occupied.isFree(places); back += size / 2) {
      places = at(back);
    }
    occupied.add(occupied.isFree(places) ? places : at(0));
  }
  return occupied;
}

/**
 * Returns how far along its path a moving message can go before it reaches the end of the queue, in
 * px.
 */
export function getDistanceToQueueEnd(
  { places }: MessageQueueLayout,
  sent: ReadonlySet<number>,
  route: MessageRoute,
): number {
  let last = route.last;
  for (const [one, place] of places) {
    if (sent.has(one)) last = Math.min(last, place.along - getPillSpacing(route, place.route));
  }
  return Math.max(route.first, last);
}

/**
 * Positions all waiting messages with the most detailed labels that fit, up to the level `limit`.
 */
export function layoutMessageQueues(
  waiting: readonly WaitingMessage[],
  limit: LabelDetailLevel,
  routes: MessageRouteFinder,
  labelOptions: MessageLabelOptions,
): MessageQueueLayout {
  const lines = groupByPath(waiting, routes.paths);
  if (limit !== 'dots' && waiting.length <= MAX_QUEUED_PILLS) {
    const details = limit === 'words' ? (['words', 'compact'] as const) : (['compact'] as const);
    for (const detail of details) {
      const places = layoutAsPills(lines, detail, routes, labelOptions);
      if (places !== null) return { detail, places };
    }
  }
  return {
    detail: 'dots',
    places: layoutAsDots(lines, getMessageDotSize(routes.paths.plan.detail)).places,
  };
}
