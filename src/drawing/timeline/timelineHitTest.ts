/** Finds the timeline item under the pointer, and the next item for keyboard navigation. */
import type { TimelineMessageClassifier } from './messageClassifier';
import type { TimelineMessageIndex } from './messageIndex';
import { isNodeStepEventKind } from './causalCone';
import { timelineXToTime, timeToTimelineX, timelineLaneToY } from './buildTimelineScene';
import type { TimelineScene, TimelineMessageLine, TimelinePlotArea } from './types';

export type TimelineHit =
  | { readonly on: 'event'; readonly event: number; readonly lane: number }
  | { readonly on: 'mark'; readonly event: number; readonly until: number }
  | { readonly on: 'message'; readonly sent: number };

/** Maximum number of events scanned on each side of the pointer. */
const MAX_EVENTS_SCANNED = 4000;

/** The distance by which a pointer may miss an event or a line and still hit it, in px. */
export interface TimelineHitTolerance {
  readonly event: number;
  readonly line: number;
}

export const MOUSE_HIT_TOLERANCE: TimelineHitTolerance = { event: 9, line: 6 };
export const TOUCH_HIT_TOLERANCE: TimelineHitTolerance = { event: 20, line: 14 };

interface HitTestSources {
  readonly index: TimelineMessageIndex;
  readonly kinds: TimelineMessageClassifier;
}

/**
 * True if an event appears on a node's timeline row, because the node handled it or it is a command
 * that affected the node.
 */
export function isEventOnLane(
  { index, kinds }: HitTestSources,
  event: number,
  lane: number,
): boolean {
  const { trace } = index.run;
  const kind = trace.kind(event);
  if (kind === 'command') return index.targetsOf(event).includes(lane);
  if (!isNodeStepEventKind(kind) || trace.actorOf(event) !== lane) return false;
  const sent = trace.messageOf(event);
  return sent < 0 || kinds.isVisible(sent, index.types[index.type[sent] as number] as string);
}

/**
 * Returns the adjacent event on a node's timeline row, or null if there is none. `step` is 1 for
 * the next event and -1 for the previous one.
 */
export function findAdjacentEventOnLane(
  sources: HitTestSources,
  event: number,
  lane: number,
  step: 1 | -1,
): number | null {
  const { events } = sources.index;
  for (let at = event + step; at >= 0 && at < events; at += step) {
    if (isEventOnLane(sources, at, lane)) return at;
  }
  return null;
}

/** Returns the event on a lane that is closest to the given time. */
export function findNearestEventOnLane(
  sources: HitTestSources,
  us: number,
  lane: number,
): number | null {
  const { trace } = sources.index.run;
  const at = Math.min(sources.index.events, trace.countAt(us));
  const before = findAdjacentEventOnLane(sources, at, lane, -1);
  const after = findAdjacentEventOnLane(sources, at - 1, lane, 1);
  if (before === null || after === null) return before ?? after;
  return us - trace.timeUs(before) <= trace.timeUs(after) - us ? before : after;
}

/** Returns the item at (x, y). Key event markers take priority, then events, then message lines. */
export function hitTestTimeline(
  scene: TimelineScene,
  sources: HitTestSources,
  x: number,
  y: number,
  tolerance: TimelineHitTolerance,
): TimelineHit | null {
  const { plot } = scene;
  if (x < plot.left - tolerance.event || x > plot.right + tolerance.event) return null;
  if (y < plot.top) {
    const mark = findNearest(scene.marks, (one) => Math.abs(one.signX - x), tolerance.event + 2);
    return mark === null ? null : { on: 'mark', event: mark.event, until: mark.until };
  }
  if (y > plot.bottom) return null;
  const event = findEventAt(plot, sources, x, y, tolerance);
  if (event !== null) return event;
  const line = findNearest(scene.lines, (one) => distanceToLine(one, x, y), tolerance.line);
  return line === null ? null : { on: 'message', sent: line.sent };
}

function findNearest<T>(list: readonly T[], far: (one: T) => number, within: number): T | null {
  let best: T | null = null;
  let minDistance = within;
  for (const one of list) {
    const now = far(one);
    if (now > minDistance) continue;
    minDistance = now;
    best = one;
  }
  return best;
}

function findEventAt(
  plot: TimelinePlotArea,
  sources: HitTestSources,
  x: number,
  y: number,
  tolerance: TimelineHitTolerance,
): TimelineHit | null {
  const { index } = sources;
  const { trace, world } = index.run;
  const lane = Math.floor((y - plot.top) / plot.rowPx);
  if (lane < 0 || lane >= world.ids.length) return null;
  if (Math.abs(y - timelineLaneToY(plot, lane)) > Math.min(tolerance.event + 1, plot.rowPx / 2))
    return null;
  const middle = Math.min(index.events, trace.countAt(timelineXToTime(plot, x)));
  let best: number | null = null;
  let minDistance: number = tolerance.event;
  for (const step of [1, -1] as const) {
    let at = step === 1 ? middle : middle - 1;
    for (
      let seen = 0;
      seen < MAX_EVENTS_SCANNED && at >= 0 && at < index.events;
      seen++, at += step
    ) {
      const far = Math.abs(timeToTimelineX(plot, trace.timeUs(at)) - x);
      if (far > minDistance) break;
      if (!isEventOnLane(sources, at, lane)) continue;
      minDistance = far;
      best = at;
    }
  }
  return best === null ? null : { on: 'event', event: best, lane };
}

/**
 * Returns the distance from a point to a message line, including the horizontal segment after its
 * bend.
 */
function distanceToLine(line: TimelineMessageLine, x: number, y: number): number {
  const { x1, y1, kneeX, x2, y2 } = line;
  const first = distanceToSegment(x, y, x1, y1, kneeX, y2);
  return kneeX === x2 ? first : Math.min(first, distanceToSegment(x, y, kneeX, y2, x2, y2));
}

function distanceToSegment(
  x: number,
  y: number,
  ax: number,
  ay: number,
  bx: number,
  by: number,
): number {
  const dx = bx - ax;
  const dy = by - ay;
  const lengthSquared = dx * dx + dy * dy;
  const share =
    lengthSquared === 0
      ? 0
      : Math.min(1, Math.max(0, ((x - ax) * dx + (y - ay) * dy) / lengthSquared));
  return Math.hypot(x - ax - share * dx, y - ay - share * dy);
}
