/** Computes the on-screen paths that messages follow between nodes. */
import type { NodeId } from '../../engine/protocol';
import type { LinkCourse, NodeLayout } from '../layout/nodeLayout';
import { getStopBeforePartitionGap } from '../network/partitionGapGeometry';
import type { Point } from '../types';

/**
 * A message path may shift sideways to avoid a nearby node, by at most this fraction of a node's
 * outer radius.
 */
const MAX_DETOUR_OFFSET_RATIO = 0.92;
/** Gap between a nearby node's ring and the center of a passing message, in px. */
const PILL_NODE_CLEARANCE = 17;

/** Gap to keep between an unlabeled message and a node that it passes, in px. */
const DOT_NODE_CLEARANCE = 5;
const MAX_BEND_RATIO = 0.3;

/** The path of messages in one direction between two nodes. */
export interface MessagePath {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The point where a message's trail leaves the sender. */
  readonly rim: Point;
  /** The point where the path leaves the ring around the sender. */
  readonly start: Point;
  readonly end: Point;
  /** Direction of travel, from the sender's center to the receiver's. */
  readonly angle: number;
  readonly ux: number;
  readonly uy: number;
  /** Unit vector that points away from the link's center line. */
  readonly outX: number;
  readonly outY: number;
  readonly length: number;
  /**
   * Outward bend at the path's midpoint to avoid other nodes, in px. Negative values bend inward.
   */
  readonly bow: number;
  /** Set if the layout has given the path. */
  readonly course?: LinkCourse | null | undefined;
  /** The bend of an arc that the layout gives, as in `MessageDrawingData`. */
  readonly bend: number;
  /** Where a message stops if the link is cut, as a fraction of the path's length. */
  readonly partitionLineAt: number;
}

/**
 * Returns the unit vector from a link's center line toward the side for one direction of travel.
 * Rightward messages keep to the right edge and leftward messages to the left, so that their labels
 * lean away from each other.
 */
export function getMessageLaneNormal(ux: number, uy: number): Point {
  const rightward = ux > 1e-9 || (ux >= -1e-9 && uy > 0);
  const descends = rightward ? uy >= 0 : -uy >= 0;
  const side = rightward === descends ? 1 : -1;
  const x = uy * side;
  const y = -ux * side;
  return rightward ? { x, y } : { x: -x, y: -y };
}

/** Lazily computes and caches the message paths for one set of node positions. */
export class MessagePathCache {
  private readonly paths = new Map<NodeId, Map<NodeId, MessagePath>>();

  constructor(
    readonly plan: NodeLayout,
    readonly positions: ReadonlyMap<NodeId, Point>,
  ) {}

  /** Returns the path from one node to another. A path from a node to itself is a point. */
  get(from: NodeId, to: NodeId): MessagePath {
    let pathsFromSender = this.paths.get(from);
    if (pathsFromSender === undefined) {
      pathsFromSender = new Map();
      this.paths.set(from, pathsFromSender);
    }
    let path = pathsFromSender.get(to);
    if (path === undefined) {
      path = this.createPath(from, to);
      pathsFromSender.set(to, path);
    }
    return path;
  }

  private createPath(from: NodeId, to: NodeId): MessagePath {
    const { plan } = this;
    const sender = this.positions.get(from) ?? plan.center;
    const receiver = this.positions.get(to) ?? plan.center;
    const course = plan.route?.(from, to, sender, receiver);
    const [a, b] = course ? [course.start, course.end] : [sender, receiver];
    const dx = b.x - a.x;
    const dy = b.y - a.y;
    const whole = Math.hypot(dx, dy) || 1;
    const ux = dx / whole;
    const uy = dy / whole;
    const out = getMessageLaneNormal(ux, uy);
    const offset = course ? 0 : this.computeDetour(from, to, { ux, uy, whole }, out);
    const leave = course
      ? 0
      : Math.min(Math.sqrt(plan.clearance ** 2 - offset * offset), whole / 2);
    const point = (along: number): Point => ({
      x: a.x + ux * along + out.x * offset,
      y: a.y + uy * along + out.y * offset,
    });
    const givenBow = (course?.bow ?? 0) * (out.x * uy - out.y * ux) || 0;
    const start = point(leave);
    const end = point(Math.max(leave, whole - leave));
    return {
      from,
      to,
      rim: point(Math.min(leave, plan.nodeRadius * 0.8)),
      start,
      end,
      angle: Math.atan2(dy, dx),
      ux,
      uy,
      outX: out.x,
      outY: out.y,
      length: Math.max(1, whole - 2 * leave),
      bow:
        plan.detail === 'dots' && !course
          ? this.computeBend(from, to, { ux, uy, whole }, out, offset)
          : givenBow,
      course,
      bend: (course?.bow ?? 0) / whole,
      partitionLineAt: getStopBeforePartitionGap(plan.partitionGap, start, end, leave),
    };
  }

  /**
   * Returns how far a message path must bend to pass nearby nodes, or 0 if there are nodes on both
   * sides.
   */
  private computeBend(
    from: NodeId,
    to: NodeId,
    link: LinkVector,
    out: Point,
    offset: number,
  ): number {
    const a = this.positions.get(from) ?? this.plan.center;
    const need = this.plan.clearance + DOT_NODE_CLEARANCE;
    let bow = 0;
    for (const [id, node] of this.positions) {
      if (id === from || id === to) continue;
      const part = ((node.x - a.x) * link.ux + (node.y - a.y) * link.uy) / link.whole;
      const across = (node.x - a.x) * out.x + (node.y - a.y) * out.y - offset;
      if (part <= 0 || part >= 1 || Math.abs(across) >= need) continue;
      const push = (need - Math.abs(across)) / getBendFactor(part);
      if (bow !== 0 && bow < 0 !== across > 0) return 0;
      bow = across > 0 ? Math.min(bow, -push) : Math.max(bow, push);
    }
    const limit = link.whole * MAX_BEND_RATIO;
    return Math.max(-limit, Math.min(limit, bow));
  }

  /**
   * Returns how far a link's message paths must shift sideways to avoid other nodes. Returns 0 if
   * no shift is needed or none helps.
   */
  private computeDetour(from: NodeId, to: NodeId, link: LinkVector, out: Point): number {
    const { plan } = this;
    if (plan.detail === 'dots') return 0;
    const a = this.positions.get(from) ?? plan.center;
    const need = plan.clearance + PILL_NODE_CLEARANCE;
    const near: number[] = [];
    for (const [id, node] of this.positions) {
      if (id === from || id === to) continue;
      const along = (node.x - a.x) * link.ux + (node.y - a.y) * link.uy;
      if (along <= 0 || along >= link.whole) continue;
      const across = (node.x - a.x) * out.x + (node.y - a.y) * out.y;
      if (Math.abs(across) < need) near.push(across);
    }
    const [shift = 0] = near
      .flatMap((across) => [across + need, across - need])
      .filter((move) => Math.abs(move) <= plan.clearance * MAX_DETOUR_OFFSET_RATIO)
      .filter((move) => near.every((other) => Math.abs(other - move) > need - 0.01))
      .sort((one, other) => Math.abs(one) - Math.abs(other));
    return shift;
  }
}

interface LinkVector {
  readonly ux: number;
  readonly uy: number;
  readonly whole: number;
}

/**
 * Returns the fraction of the full bend at a position along a path: 0 at the ends and 1 at the
 * midpoint.
 */
function getBendFactor(share: number): number {
  return 4 * share * (1 - share);
}

/** Returns a path's outward offset from a straight line at `along` px from its start. */
export function getPathBendAt({ bow, length }: MessagePath, along: number): number {
  return bow === 0 ? 0 : bow * getBendFactor(Math.max(0, Math.min(1, along / length)));
}

/** Returns the point at a fraction (0 to 1) of a path. */
export function getPointOnPath(path: MessagePath, share: number): Point {
  const { start, end } = path;
  const bow = getPathBendAt(path, share * path.length);
  return {
    x: start.x + (end.x - start.x) * share + path.outX * bow,
    y: start.y + (end.y - start.y) * share + path.outY * bow,
  };
}
