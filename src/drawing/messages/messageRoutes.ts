/**
 * Finds routes on which a message label of a given size can travel between two nodes without
 * covering other nodes or their labels. Routes depend only on the node layout, not on other
 * messages.
 */
import { distanceToBox, doBoxesOverlap } from '../geometry';
import { getPathBendAt } from './messagePaths';
import type { MessagePath, MessagePathCache } from './messagePaths';
import { areInDifferentPartitions } from '../layout/nodeLayout';
import { getCrownBox } from '../layout/nodeSizes';
import type { Box, MessageDrawingData, Point } from '../types';

/** One possible route for drawing a message as it travels between two nodes. */
export interface MessageRoute {
  readonly path: MessagePath;
  readonly w: number;
  readonly h: number;
  /** Sideways offset of the message's center from its path, in px. */
  readonly shift: number;
  /** Distance along the path at which the message's center starts, in px. */
  readonly first: number;
  readonly last: number;
  /** Distance from the message's center to its front edge, in px. */
  readonly ahead: number;
}

/** The space between a pill and its receiver, for the arrowhead, in px. */
export const ARROWHEAD_LENGTH = 10;
/** Distance between the points at which a route is checked for obstacles, in px. */
const SAMPLE_STEP = 5;
/**
 * Minimum length of a route, in px. On a shorter route, a message would appear to flash rather than
 * move.
 */
const MIN_TRAVEL_DISTANCE = 6;
const BISECTION_STEPS = 14;
/** A crown may reach this far into a pill without covering its text, in px. */
const PILL_PADDING = 5;
/**
 * Shortened routes for avoiding other messages, as [px removed at the start, px removed at the
 * end].
 */
const ROUTE_TRIMS = [
  [26, 0],
  [52, 0],
  [80, 0],
  [0, 20],
  [26, 20],
  [0, 44],
] as const;
/** A shortened route must keep at least this fraction of its length. */
const MIN_TRIMMED_FRACTION = 0.5;

/** On an edge that is too short for it, a pill up to this wide moves beside the edge's middle. */
const MAX_WIDTH_BESIDE_EDGE = 48;
const SHIFTS_BESIDE_EDGE = [0, 15, -15, 28, -28, 38, -38];

/** Returns half the extent of an axis-aligned box perpendicular to a path, in px. */
export function getHalfExtentAcrossPath(path: MessagePath, w: number, h: number): number {
  return (Math.abs(path.outX) * w + Math.abs(path.outY) * h) / 2;
}

/**
 * Returns the distance along the path from a box's center to where the path exits the box, in px.
 * The result can be negative if the box is shifted off the path.
 */
export function getDistanceToLeadingEdge(
  path: MessagePath,
  w: number,
  h: number,
  shift: number,
): number {
  const { ux, uy } = path;
  const x = -path.outX * shift;
  const y = -path.outY * shift;
  const toX = Math.abs(ux) < 1e-9 ? Infinity : ((ux > 0 ? w / 2 : -w / 2) - x) / ux;
  const toY = Math.abs(uy) < 1e-9 ? Infinity : ((uy > 0 ? h / 2 : -h / 2) - y) / uy;
  return Math.min(toX, toY);
}

/** Returns the center point of a message that has traveled `along` px along its path. */
export function getMessageCenter(
  { path, shift }: Pick<MessageRoute, 'path' | 'shift'>,
  along: number,
): Point {
  const aside = shift + getPathBendAt(path, along);
  return {
    x: path.start.x + path.ux * along + path.outX * aside,
    y: path.start.y + path.uy * along + path.outY * aside,
  };
}

/**
 * Returns where a message's line passes through it. For a wide pill beside its link, this is the
 * nearer end, so that the line bends little.
 */
export function getMessageAnchor({ x, y, w, h, leaves, angle }: MessageDrawingData): Point {
  const reach = (w - h) / 2;
  if (reach <= 0) return { x, y };
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const toLine = ((y - leaves.y) * cos - (x - leaves.x) * sin) * sin;
  return { x: x + Math.max(-reach, Math.min(reach, toLine)), y };
}

/**
 * Converts a message's progress (0 to 1) to px along its route. If `isCut` is set, the message
 * stops short of the break in the link.
 */
export function getDistanceAlongRoute(route: MessageRoute, share: number, isCut: boolean): number {
  const { path, first, last, ahead } = route;
  if (!isCut) return first + share * (last - first);
  const stop = Math.max(first, path.partitionLineAt * path.length - ahead);
  if (share <= path.partitionLineAt) return first + (share / path.partitionLineAt) * (stop - first);
  return (
    stop + ((share - path.partitionLineAt) / (1 - path.partitionLineAt)) * Math.max(0, last - stop)
  );
}

/**
 * Creates the route for an unlabeled message, which runs directly from the sender's edge to the
 * receiver's. By default it keeps to one side, so that oncoming messages can pass.
 */
export function createMessageDotRoute(
  path: MessagePath,
  size: number,
  shift = size / 2,
): MessageRoute {
  const margin = Math.min(size / 2, path.length / 2);
  return {
    path,
    w: size,
    h: size,
    shift,
    first: margin,
    last: path.length - margin,
    ahead: margin,
  };
}

/** Adapts a message's route to its new path while the nodes are moving to new positions. */
export function moveRouteToPath(route: MessageRoute, path: MessagePath): MessageRoute {
  if (route.path === path) return route;
  const last = Math.max(route.first, route.last + path.length - route.path.length);
  return { ...route, path, last };
}

/** Returns a function that shortens a route at both ends, or discards it if too little remains. */
function createRouteTrimmer(
  startTrim: number,
  endTrim: number,
): (route: MessageRoute) => readonly MessageRoute[] {
  return (route) => {
    const first = route.first + startTrim;
    const last = route.last - endTrim;
    return last - first < (route.last - route.first) * MIN_TRIMMED_FRACTION
      ? []
      : [{ ...route, first, last }];
  };
}

export class MessageRouteFinder {
  private readonly cache = new Map<string, readonly MessageRoute[]>();
  private readonly nodes: readonly Point[];
  private readonly rim: number;

  /** `obstacles` holds the boxes that routes must avoid, such as the nodes' labels. */
  constructor(
    readonly paths: MessagePathCache,
    private readonly obstacles: readonly Box[],
  ) {
    this.nodes = [...paths.positions.values()];
    this.rim = paths.plan.clearance + 2;
  }

  /**
   * Returns all unobstructed routes for a message label of size `w` by `h`, best first. The list is
   * empty if the label does not fit.
   */
  getRoutes(path: MessagePath, w: number, h: number): readonly MessageRoute[] {
    const key = `${path.from}>${path.to} ${w} ${h}`;
    let routes = this.cache.get(key);
    if (routes === undefined) {
      if (this.cache.size > 4000) this.cache.clear();
      routes = this.find(path, w, h);
      this.cache.set(key, routes);
    }
    return routes;
  }

  /**
   * Searches for unobstructed routes. Tries the path itself first, then positions shifted away from
   * the link's center line, then positions shifted toward it.
   */
  private find(path: MessagePath, w: number, h: number): readonly MessageRoute[] {
    const lean = getHalfExtentAcrossPath(path, w, h);
    const shifts = [0, lean, lean / 2, -lean / 2, -lean];
    const fullRoutes = shifts
      .map((shift) => this.fit(path, w, h, shift))
      .filter((route) => route !== null);
    const candidates = [
      ...fullRoutes,
      ...ROUTE_TRIMS.flatMap(([startTrim, endTrim]) =>
        fullRoutes.flatMap(createRouteTrimmer(startTrim, endTrim)),
      ),
      ...this.fitBesideEdge(path, w, h),
    ];
    const { plan } = this.paths;
    if (
      (plan.partitionGap === null && !path.course) ||
      !areInDifferentPartitions(plan, path.from, path.to)
    )
      return candidates;
    // If the link is cut, the message must have room to stop on the sender's side of the cut.
    const stop = path.partitionLineAt * path.length;
    return candidates.filter(({ first, ahead }) => first + ahead <= stop);
  }

  private fitBesideEdge(path: MessagePath, w: number, h: number): readonly MessageRoute[] {
    if (w > MAX_WIDTH_BESIDE_EDGE || path.length > 2 * w) return [];
    const first = (path.length - MIN_TRAVEL_DISTANCE) / 2;
    const last = first + MIN_TRAVEL_DISTANCE;
    return SHIFTS_BESIDE_EDGE.map((shift) => ({
      path,
      w,
      h,
      shift,
      first,
      last,
      ahead: w / 2,
    })).filter((route) => this.isClear(route, this.paths.plan.nodeRadius));
  }

  private fit(path: MessagePath, w: number, h: number, shift: number): MessageRoute | null {
    const { positions } = this.paths;
    const a = positions.get(path.from);
    const b = positions.get(path.to);
    if (a === undefined || b === undefined) return null;
    const edge = getDistanceToLeadingEdge(path, w, h, shift);
    // A given path may start at a card, which the pill must not cover.
    const behind = path.course ? getDistanceToLeadingEdge(path, w, h, 0) : -Infinity;
    const first = Math.max(behind, this.findStartOffset(path, w, h, shift, a));
    const last = Math.min(
      this.findEndOffset(path, w, h, shift, b),
      path.length - edge - ARROWHEAD_LENGTH,
    );
    if (last - first < MIN_TRAVEL_DISTANCE) return null;
    const route = { path, w, h, shift, first, last, ahead: edge };
    return this.isClear(route) ? route : null;
  }

  /** Finds the first position along the path at which the box is clear of the sender's ring. */
  private findStartOffset(
    path: MessagePath,
    w: number,
    h: number,
    shift: number,
    a: Point,
  ): number {
    let low = -this.rim;
    let high = path.length;
    for (let round = 0; round < BISECTION_STEPS; round++) {
      const middle = (low + high) / 2;
      if (this.touches(getMessageCenter({ path, shift }, middle), w, h, a)) low = middle;
      else high = middle;
    }
    return high;
  }

  /**
   * Finds the last position along the path at which the box is still clear of the receiver's ring.
   */
  private findEndOffset(path: MessagePath, w: number, h: number, shift: number, b: Point): number {
    let low = 0;
    let high = path.length + this.rim;
    for (let round = 0; round < BISECTION_STEPS; round++) {
      const middle = (low + high) / 2;
      if (this.touches(getMessageCenter({ path, shift }, middle), w, h, b)) high = middle;
      else low = middle;
    }
    return low;
  }

  /** Any node may wear a crown, and a route must not change when one does. */
  private touches(at: Point, w: number, h: number, node: Point, margin = this.rim): boolean {
    const box = { x: at.x - w / 2, y: at.y - h / 2, w, h };
    const text = { ...box, y: box.y + PILL_PADDING, h: h - 2 * PILL_PADDING };
    return (
      distanceToBox(node, box) < margin ||
      doBoxesOverlap(getCrownBox(node, this.paths.plan.nodeRadius), text)
    );
  }

  /** True if the box overlaps no node or label anywhere along the route. */
  private isClear(route: MessageRoute, clearance = this.paths.plan.clearance): boolean {
    const { w, h, first, last } = route;
    const steps = Math.max(1, Math.ceil((last - first) / SAMPLE_STEP));
    for (let step = 0; step <= steps; step++) {
      const at = getMessageCenter(route, first + ((last - first) * step) / steps);
      if (this.nodes.some((node) => this.touches(at, w, h, node, clearance))) return false;
      const box = { x: at.x - w / 2, y: at.y - h / 2, w, h };
      if (this.obstacles.some((obstacle) => doBoxesOverlap(obstacle, box))) return false;
    }
    return true;
  }
}
