/**
 * Hit testing for the stage. A node's hit area is its Voronoi cell, limited to a 44 px radius. A
 * message's hit area is its mark plus some padding. Nodes are drawn above messages, so they take
 * priority.
 */
import type { NodeId } from '../engine/protocol';
import { distance } from './geometry';
import type { LinkMark, MessageMark, Point, Scene } from './types';

/**
 * A pointer within this many px of a node's center hits the node, unless another node is closer.
 */
export const NODE_REACH = 44;
const MESSAGE_REACH = 8;
/** Half the width of a link's 24 px hit area. */
const LINK_REACH = 12;

/**
 * Returns the nearest node within the hit radius, or null. A disc larger than the hit radius can be
 * hit anywhere.
 */
export function nodeAt(scene: Scene, point: Point): NodeId | null {
  let best: NodeId | null = null;
  let least = Infinity;
  for (const node of scene.nodes) {
    const away = distance(node, point);
    if (away < least && away <= Math.max(NODE_REACH, node.radius + 4)) {
      least = away;
      best = node.id;
    }
  }
  return best;
}

/** True if the point is on a node's disc, in which case the node wins over a nearby message. */
export function onDisc(scene: Scene, point: Point): boolean {
  return scene.nodes.some((node) => distance(node, point) <= node.radius + 2);
}

/** Returns the topmost message under the pointer, or null. */
export function messageAt(scene: Scene, point: Point): MessageMark | null {
  for (let i = scene.messages.length - 1; i >= 0; i--) {
    const mark = scene.messages[i] as MessageMark;
    const reachX = Math.max(12, mark.w / 2) + MESSAGE_REACH / 2;
    const reachY = Math.max(12, mark.h / 2) + MESSAGE_REACH / 2;
    if (Math.abs(point.x - mark.x) <= reachX && Math.abs(point.y - mark.y) <= reachY) return mark;
  }
  return null;
}

function fromSegment({ x, y }: Point, a: Point, b: Point): number {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const square = dx * dx + dy * dy || 1;
  const share = Math.max(0, Math.min(1, ((x - a.x) * dx + (y - a.y) * dy) / square));
  return Math.hypot(a.x + dx * share - x, a.y + dy * share - y);
}

/** Returns the nearest visible link under the pointer, or null. */
export function linkAt(scene: Scene, point: Point): LinkMark | null {
  let best: LinkMark | null = null;
  let least = LINK_REACH;
  for (const link of scene.links) {
    const away = fromSegment(point, link.from, link.to);
    if (away >= least) continue;
    least = away;
    best = link;
  }
  return best;
}

/** Returns the radius of the largest circle around a node that lies within its own hit area. */
export function freeRadius(scene: Scene, id: NodeId): number {
  const node = scene.nodes.find((one) => one.id === id);
  if (node === undefined) return 0;
  let least = NODE_REACH;
  for (const other of scene.nodes) {
    if (other.id !== id) least = Math.min(least, distance(node, other) / 2);
  }
  return least;
}
