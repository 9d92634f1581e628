/**
 * Positions a toolbar, menu or card next to its anchor on the stage. The popover avoids the anchor,
 * the anchor's label and the path it affects, and covers as little else as possible.
 */
import { distanceToBox, overlapArea, segmentMeetsBox } from './geometry';
import { labelBoxes } from './geometryOf';
import type { Box, MessageMark, NodeMark, Point, Scene } from './types';

const STEP = 12;
const MARGIN = 8;
/** Preferred gap between a popover and its anchor. */
export const BESIDE_PX = 10;
/** Beyond this distance, a popover no longer looks attached to its anchor. */
const FAR_PX = 22;
/**
 * A message's card may be farther away, because the highlighted message identifies it. This lets
 * the card avoid the cluster circle.
 */
const FAR_FROM_MESSAGE_PX = 180;
const AIR_PX = 4;
/** Radius of a node including its ring, relative to the radius of its disc. */
const RING_SHARE = 1.36;

interface Disc extends Point {
  readonly r: number;
}

/** The stage element that a popover belongs to, described as placement constraints. */
export interface Belongs {
  /** The popover is placed next to the nearest of these shapes. */
  readonly near: { readonly discs: readonly Disc[]; readonly boxes: readonly Box[] };
  /** Shapes that the popover must not cover. */
  readonly clear: { readonly discs: readonly Disc[]; readonly boxes: readonly Box[] };
  /** Line segments that the popover avoids if possible. */
  readonly ways: readonly (readonly [Point, Point])[];
  /** The preferred maximum distance from the anchor in px, and the cost per px of distance. */
  readonly far: number;
  readonly perPx: number;
}

/**
 * The area available to a popover: the stage minus any open panel, plus the space below the stage
 * if needed.
 */
export interface Room {
  readonly width: number;
  readonly height: number;
}

/** A popover position and its cost. Compare costs to choose between popover shapes. */
export interface PlacedBox extends Point {
  readonly cost: number;
}

/**
 * Distance settings for anchors that are not highlighted, so the popover must be directly adjacent.
 */
const BESIDE = { far: FAR_PX, perPx: 24 } as const;

interface Size {
  readonly w: number;
  readonly h: number;
}

const discOf = ({ x, y, radius }: NodeMark): Disc => ({ x, y, r: radius * RING_SHARE });

/** Pads a text box, because glyphs extend beyond their line box. */
function aired({ x, y, w, h }: Box): Box {
  return { x: x - AIR_PX, y: y - AIR_PX, w: w + 2 * AIR_PX, h: h + 2 * AIR_PX };
}

/** Returns the shapes of a node, including its ring and its label. */
function nodeShape(node: NodeMark): Belongs['clear'] {
  return { discs: [discOf(node)], boxes: labelBoxes(node).map(aired) };
}

function both(a: Belongs['clear'], b: Belongs['clear']): Belongs['clear'] {
  return { discs: [...a.discs, ...b.discs], boxes: [...a.boxes, ...b.boxes] };
}

const NOTHING: Belongs['clear'] = { discs: [], boxes: [] };

function shapeOf(scene: Scene, id: string): Belongs['clear'] {
  const node = scene.nodes.find((one) => one.id === id);
  return node === undefined ? NOTHING : nodeShape(node);
}

function spot({ x, y }: Point, half = 8): Box {
  return { x: x - half, y: y - half, w: 2 * half, h: 2 * half };
}

export function ofNode(scene: Scene, id: string): Belongs {
  const shape = shapeOf(scene, id);
  return { near: shape, clear: shape, ways: [], ...BESIDE };
}

/** Anchors a popover to the given point on a link, or to the link's midpoint if `at` is null. */
export function ofLink(scene: Scene, from: string, to: string, at: Point | null): Belongs {
  const [a, b] = [from, to].map((id) => scene.nodes.find((one) => one.id === id));
  if (a === undefined || b === undefined) return ofPoint(at ?? scene.table);
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  const near = { discs: [], boxes: [spot(at ?? middle)] };
  const ends = both(nodeShape(a), nodeShape(b));
  return { near, clear: both(ends, near), ways: [[a, b]], ...BESIDE };
}

/**
 * Anchors a popover to a message. The path to the receiver stays clear, because the message takes
 * effect there.
 */
export function ofMessage(
  scene: Scene,
  mark: MessageMark | Point,
  from: string,
  to: string,
): Belongs {
  const { w, h } = 'w' in mark ? mark : { w: 16, h: 16 };
  const near = { discs: [], boxes: [{ x: mark.x - w / 2, y: mark.y - h / 2, w, h }] };
  const target = scene.nodes.find((one) => one.id === to);
  return {
    near,
    clear: both(both(shapeOf(scene, from), shapeOf(scene, to)), near),
    ways: target === undefined ? [] : [[mark, target]],
    far: FAR_FROM_MESSAGE_PX,
    perPx: 4,
  };
}

export function ofPoint(at: Point): Belongs {
  const near = { discs: [], boxes: [spot(at, 1)] };
  return { near, clear: near, ways: [], ...BESIDE };
}

/** Returns the distance from a box to its anchor, or 0 if they touch. */
function away({ near }: Belongs, box: Box): number {
  let least = Infinity;
  for (const disc of near.discs) least = Math.min(least, distanceToBox(disc, box) - disc.r);
  for (const one of near.boxes) least = Math.min(least, between(one, box));
  return least === Infinity ? 0 : Math.max(0, least);
}

function between(a: Box, b: Box): number {
  const dx = Math.max(b.x - a.x - a.w, 0, a.x - b.x - b.w);
  const dy = Math.max(b.y - a.y - a.h, 0, a.y - b.y - b.h);
  return Math.hypot(dx, dy);
}

/** Returns a measure of how much of the anchor a box covers, or 0 if it covers none. */
function covered({ clear }: Belongs, box: Box): number {
  let sum = 0;
  for (const disc of clear.discs) sum += Math.max(0, disc.r - distanceToBox(disc, box)) * 40;
  for (const one of clear.boxes) sum += overlapArea(one, box);
  return sum;
}

interface Around {
  readonly scene: Scene;
  readonly belongs: Belongs;
  readonly names: readonly Box[];
}

/**
 * Scores a position (lower is better). In order of priority: do not cover the anchor, stay close to
 * it, and avoid other nodes, labels and the message area.
 */
function cost({ scene, belongs, names }: Around, box: Box, enough: number): number {
  const over = covered(belongs, box);
  let sum = over > 0 ? 100_000 + over * 10 : 0;
  const gap = away(belongs, box);
  sum += Math.abs(gap - BESIDE_PX) * belongs.perPx + Math.max(0, gap - belongs.far) * 200;
  if (sum >= enough) return sum;
  for (const [a, b] of belongs.ways) if (segmentMeetsBox(a, b, box)) sum += 1200;
  for (const node of scene.nodes) {
    const room = distanceToBox(node, box) - node.radius * RING_SHARE;
    if (room < 0) sum += (node.seated ? 900 : 300) - room * 8;
  }
  for (const name of names) sum += Math.min(400, overlapArea(name, box));
  const onTable = scene.table.radius * 0.9 - distanceToBox(scene.table, box);
  return onTable > 0 ? sum + onTable * 5 : sum;
}

/**
 * Lists coordinates to try along one axis: a regular grid, plus positions aligned with the anchor's
 * edges.
 */
function tries(least: number, most: number, size: number, ends: readonly number[]): number[] {
  const all: number[] = [];
  for (let at = least; at < most; at += STEP) all.push(at);
  all.push(most);
  for (const end of ends) {
    for (const at of [end - size - BESIDE_PX, end + BESIDE_PX, end, end - size, end - size / 2]) {
      if (at >= least && at <= most) all.push(at);
    }
  }
  return all;
}

/** True if a popover can stay where it is, within its bounds and not covering its anchor. */
export function fits(belongs: Belongs, box: Box, { width, height }: Room): boolean {
  const inRoom = box.x + box.w <= width - MARGIN && box.y + box.h <= height - MARGIN;
  return inRoom && box.x >= 0 && box.y >= 0 && covered(belongs, box) === 0;
}

/** Returns the best top-left corner for a popover of the given size. */
export function placeBox(scene: Scene, belongs: Belongs, size: Size, room: Room): PlacedBox {
  const around = { scene, belongs, names: scene.nodes.flatMap(labelBoxes) };
  const right = Math.max(MARGIN, room.width - size.w - MARGIN);
  const bottom = Math.max(MARGIN, room.height - size.h - MARGIN);
  const { discs, boxes } = belongs.near;
  const endsX = [
    ...discs.flatMap(({ x, r }) => [x - r, x + r]),
    ...boxes.flatMap(({ x, w }) => [x, x + w]),
  ];
  const endsY = [
    ...discs.flatMap(({ y, r }) => [y - r, y + r]),
    ...boxes.flatMap(({ y, h }) => [y, y + h]),
  ];
  const xs = tries(MARGIN, right, size.w, endsX);
  let best: PlacedBox = { x: MARGIN, y: MARGIN, cost: Infinity };
  for (const y of tries(MARGIN, bottom, size.h, endsY)) {
    for (const x of xs) {
      const sum = cost(around, { x, y, ...size }, best.cost);
      if (sum < best.cost) best = { x, y, cost: sum };
    }
  }
  return best;
}

/** Height fractions that a scrollable list may shrink to, each with its added cost. */
const SHORTER = [
  { share: 1, handicap: 0 },
  { share: 0.8, handicap: 900 },
  { share: 0.64, handicap: 1800 },
  { share: 0.5, handicap: 3000 },
] as const;

/**
 * Returns the best position and height for a scrollable list, keeping it as tall as possible next
 * to its anchor.
 */
export function placeList(
  scene: Scene,
  belongs: Belongs,
  size: Size,
  room: Room,
): PlacedBox & { readonly h: number } {
  let best = { x: MARGIN, y: MARGIN, cost: Infinity, h: size.h };
  const most = Math.min(size.h, room.height - 2 * MARGIN);
  for (const { share, handicap } of SHORTER) {
    if (handicap >= best.cost) break;
    const h = Math.round(most * share);
    const place = placeBox(scene, belongs, { w: size.w, h }, room);
    if (place.cost + handicap < best.cost) best = { ...place, h, cost: place.cost + handicap };
  }
  return best;
}
