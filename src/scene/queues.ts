/**
 * Lays out messages that have arrived but are waiting, either held by the user or in the inbox of a
 * busy or paused node. They queue along their path, with the first at the receiver's rim, at the
 * highest detail level that fits.
 */
import type { Flight } from '../session/types';
import { overlap } from './geometry';
import type { FlightPath, FlightPaths } from './flightPaths';
import type { Looks } from './messageLooks';
import type { Naming } from './pillSizes';
import { dotSize, sizeOf, textOf } from './pillSizes';
import type { Route, Routes } from './routes';
import { POINT, bareRoute, middleAt } from './routes';
import type { Box, Detail } from './types';

export interface Waiting {
  readonly flight: Flight;
  readonly look: Looks;
}

export interface Place {
  readonly route: Route;
  readonly along: number;
  readonly text: string;
}

export interface Queues {
  /**
   * The detail level of the waiting messages. If none is waiting, this is the maximum level
   * allowed.
   */
  readonly detail: Detail;
  /** Positions by send index. */
  readonly places: ReadonlyMap<number, Place>;
}

/** With more waiting messages than this, all are drawn as dots. */
const WRITTEN_MAX = 60;
/** Gap between two queued pills, in addition to the rear pill's arrow tip, in px. */
const GAP = 2;

function byPath(
  waiting: readonly Waiting[],
  paths: FlightPaths,
): ReadonlyMap<FlightPath, Waiting[]> {
  const found = new Map<FlightPath, Waiting[]>();
  for (const one of waiting) {
    const path = paths.of(one.flight.from, one.flight.to);
    const queue = found.get(path);
    if (queue === undefined) found.set(path, [one]);
    else queue.push(one);
  }
  return found;
}

/** Returns the minimum distance along the path between the centers of two queued pills. */
function apart({ path, w, h }: Route, before: Route): number {
  const toX = (w + before.w) / 2 / Math.max(1e-6, Math.abs(path.ux));
  const toY = (h + before.h) / 2 / Math.max(1e-6, Math.abs(path.uy));
  return Math.min(toX, toY) + POINT + GAP;
}

/**
 * Lays out one path's queue using the route at index `choice`. Returns null if the queue does not
 * fit.
 */
function queueAt(
  queue: readonly Waiting[],
  path: FlightPath,
  detail: Exclude<Detail, 'dots'>,
  routes: Routes,
  naming: Naming,
  choice: number,
): ReadonlyMap<number, Place> | null {
  const places = new Map<number, Place>();
  let last: Place | null = null;
  for (const { flight, look } of queue) {
    const text = textOf(look, detail, naming);
    const { w, h } = sizeOf(look.face.shape, text, detail);
    const route = routes.of(path, w, h)[choice];
    if (route === undefined) return null;
    const along: number = last === null ? route.last : last.along - apart(route, last.route);
    if (along < route.first) return null;
    last = { route, along, text };
    places.set(flight.sent, last);
  }
  return places;
}

function boxOf({ route, along }: Place, share: number): Box {
  const { x, y } = middleAt(route, along);
  const w = route.w * share;
  const h = route.h * share;
  return { x: x - w / 2, y: y - h / 2, w, h };
}

/** Fraction of a dot's bounding box that must not overlap other dots. */
const DOT_SHARE = 0.7;
/** Indexes of the routes to try for each queue, best first. */
const CHOICES = Array.from({ length: 30 }, (_, choice) => choice);

class Row {
  readonly places = new Map<number, Place>();
  private readonly boxes: Box[] = [];

  /** `share` is the fraction of each mark's size that must not overlap other marks. */
  constructor(private readonly share: number) {}

  isFree(places: ReadonlyMap<number, Place>): boolean {
    return [...places.values()].every((place) => {
      const box = boxOf(place, this.share);
      return !this.boxes.some((other) => overlap(other, box));
    });
  }

  add(places: ReadonlyMap<number, Place>): void {
    for (const [sent, place] of places) {
      this.places.set(sent, place);
      this.boxes.push(boxOf(place, this.share));
    }
  }
}

/** Lays out every queue as pills at one detail level. Returns null if any queue does not fit. */
function written(
  lines: ReadonlyMap<FlightPath, readonly Waiting[]>,
  detail: Exclude<Detail, 'dots'>,
  routes: Routes,
  naming: Naming,
): ReadonlyMap<number, Place> | null {
  const row = new Row(1);
  for (const [path, queue] of lines) {
    const found = CHOICES.map((choice) =>
      queueAt(queue, path, detail, routes, naming, choice),
    ).find((places) => places !== null && row.isFree(places));
    if (found === undefined || found === null) return null;
    row.add(found);
  }
  return row.places;
}

/**
 * Lays out every queue as dots. A queue moves back from the rim if other dots are there, and is
 * packed tighter on a short path.
 */
function dotted(lines: ReadonlyMap<FlightPath, readonly Waiting[]>, size: number): Row {
  const row = new Row(DOT_SHARE);
  for (const [path, queue] of lines) {
    const route = bareRoute(path, size);
    const room = route.last - route.first;
    const step = Math.min(size + 2, room / Math.max(1, queue.length - 1));
    const at = (back: number): ReadonlyMap<number, Place> =>
      new Map(
        queue.map(({ flight }, index) => {
          return [flight.sent, { route, along: route.last - back - step * index, text: '' }];
        }),
      );
    const most = room - step * (queue.length - 1);
    let places = at(0);
    for (let back = size / 2; back <= most && !row.isFree(places); back += size / 2) {
      places = at(back);
    }
    row.add(row.isFree(places) ? places : at(0));
  }
  return row;
}

/**
 * Returns how far along its path a moving message can go before it reaches the end of the queue, in
 * px.
 */
export function behindQueue({ places }: Queues, sent: ReadonlySet<number>, route: Route): number {
  let last = route.last;
  for (const [one, place] of places) {
    if (sent.has(one)) last = Math.min(last, place.along - apart(route, place.route));
  }
  return Math.max(route.first, last);
}

/** Positions all waiting messages at the highest detail level that fits, up to `limit`. */
export function queuesOf(
  waiting: readonly Waiting[],
  most: Detail,
  routes: Routes,
  naming: Naming,
): Queues {
  const lines = byPath(waiting, routes.paths);
  if (most !== 'dots' && waiting.length <= WRITTEN_MAX) {
    const details = most === 'words' ? (['words', 'initials'] as const) : (['initials'] as const);
    for (const detail of details) {
      const places = written(lines, detail, routes, naming);
      if (places !== null) return { detail, places };
    }
  }
  return { detail: 'dots', places: dotted(lines, dotSize(routes.paths.plan.detail)).places };
}
