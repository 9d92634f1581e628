/**
 * Zooms and pans the cluster view by wheel, pinch, drag, key and tap. The zoom is view state only
 * and is never part of the run, the share link or the undo history.
 */
import type { NodeId } from '../../../engine/protocol';
import { distance } from '../../../scene/geometry';
import { freeRadius, nodeAt } from '../../../scene/hit';
import type { Point, Scene, Zoom } from '../../../scene/types';
import { wholePoint } from '../../../scene/zoom';
import { clampedZoom, panned, zoomAbout, zoomAt } from '../../../scene/zoom';
import type { App } from '../context/app';
import type { LookPort } from '../context/hands';

export type Pair = readonly [Point, Point];

/** Wall-clock duration of the zoom animation after a key or button press. */
const EASE_MS = 150;
/** The natural logarithm of the zoom factor per px, for a wheel and for a trackpad pinch. */
const WHEEL_RATE = 0.0016;
const PINCH_RATE = 0.01;
const LINE_PX = 16;
/** The zoom factor for a key press, and the minimum for a tap. */
const CLOSE = 2.5;
/** A tap zooms in until nodes have at least this much space. */
const TARGET_PX = 44;
const NARROW_PX = 640;
/** A node counts as visible if it is at least this far from the edge. */
const IN_SIGHT_PX = 40;

const WHOLE: Zoom = { scale: 1, x: 0, y: 0 };

function show({ hands, stores }: App, zoom: Zoom | null): void {
  hands.stopEasing?.();
  stores.view.setState({ zoom });
}

const now = ({ stores }: App): Zoom | null => stores.view.getState().zoom;

/** Also handles trackpad pinches, which browsers report as wheel events with Ctrl. */
export function wheel(app: App, point: Point, { deltaY, deltaMode, ctrlKey }: WheelEvent): void {
  const { port } = app.hands;
  if (port === null) return;
  const px = deltaMode === 0 ? deltaY : deltaY * LINE_PX;
  const factor = Math.exp(-px * (ctrlKey ? PINCH_RATE : WHEEL_RATE));
  show(app, zoomAbout(now(app), factor, point, port.size()));
}

export function pan(app: App, dx: number, dy: number): void {
  const [{ port }, zoom] = [app.hands, now(app)];
  if (port !== null && zoom !== null) show(app, panned(zoom, dx, dy, port.size()));
}

/** The midpoint of the two fingers pans the view, and their distance zooms it. */
export function pinch(app: App, from: Pair, to: Pair): void {
  const { port } = app.hands;
  if (port === null) return;
  const middle = ([a, b]: Pair): Point => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
  const factor = Math.max(1, distance(...to)) / Math.max(1, distance(...from));
  const zoom = now(app);
  const scale = Math.max(1, (zoom?.scale ?? 1) * factor);
  show(app, zoomAt(wholePoint(middle(from), zoom), scale, middle(to), port.size()));
}

/** Zooms in on the selected node or the center, or resets the zoom if already zoomed in. */
export function toggleZoom(app: App): void {
  const { port } = app.hands;
  const scene = port?.scene() ?? null;
  if (port === null || scene === null) return;
  if (now(app) !== null) return ease(app, port, null);
  const { node } = app.stores.selection.getState();
  const at = scene.nodes.find(({ id }) => id === node) ?? scene.table;
  const { width, height, reserveRight } = port.size();
  const middle = { x: (width - reserveRight) / 2, y: height / 2 };
  ease(app, port, zoomAt(wholePoint(at, null), CLOSE, middle, port.size()));
}

/** True if the nodes are too small to tap accurately, so that a tap should zoom in instead. */
export function needsCloser(app: App, scene: Scene, point: Point): boolean {
  if (now(app) !== null) return false;
  return scene.width < NARROW_PX || 2 * freeRadius(scene, nearest(scene, point)) < TARGET_PX;
}

/** Zooms in on the tapped point until the nodes there are large enough to tap. */
export function closeIn(app: App, point: Point): void {
  const { port } = app.hands;
  const scene = port?.scene() ?? null;
  if (port === null || scene === null) return;
  const room = 2 * freeRadius(scene, nearest(scene, point));
  const factor = Math.max(CLOSE, TARGET_PX / Math.max(1, room));
  ease(app, port, zoomAbout(null, factor, point, port.size()));
}

export function bringIntoSight(app: App, id: NodeId): void {
  const [{ port }, zoom] = [app.hands, now(app)];
  const node = port?.scene()?.nodes.find((one) => one.id === id);
  if (port === null || zoom === null || node === undefined) return;
  const { width, height } = port.size();
  const short = (at: number, most: number): number =>
    Math.max(0, IN_SIGHT_PX - at) - Math.max(0, at - (most - IN_SIGHT_PX));
  const [dx, dy] = [short(node.x, width), short(node.y, height)];
  if (dx !== 0 || dy !== 0) show(app, panned(zoom, dx, dy, port.size()));
}

/** Keeps the zoom within bounds after the cluster view is resized. */
export function fitLook(app: App): void {
  const [{ port }, zoom] = [app.hands, now(app)];
  if (port !== null && zoom !== null) show(app, clampedZoom(zoom, port.size()));
}

function nearest(scene: Scene, point: Point): NodeId {
  const met = nodeAt(scene, point);
  if (met !== null) return met;
  const sorted = [...scene.nodes].sort((a, b) => distance(a, point) - distance(b, point));
  return sorted[0]?.id ?? '';
}

/** Skips the animation if the user prefers reduced motion. */
function ease(app: App, port: LookPort, to: Zoom | null): void {
  const from = now(app) ?? WHOLE;
  const goal = to ?? WHOLE;
  if (port.still()) return show(app, to);
  let startMs: number | null = null;
  app.hands.stopEasing?.();
  const off = port.frames.on('player', ({ wallMs }) => {
    startMs ??= wallMs;
    const share = (wallMs - startMs) / EASE_MS;
    if (share >= 1) {
      show(app, to);
      return false;
    }
    app.stores.view.setState({ zoom: lookBetween(from, goal, share * (2 - share)) });
    return true;
  });
  app.hands.stopEasing = () => {
    off();
    app.hands.stopEasing = null;
  };
  port.frames.invalidate();
}

/** Interpolates so that the visible area grows or shrinks at a constant rate. */
export function lookBetween(from: Zoom, to: Zoom, share: number): Zoom {
  const mix = (a: number, b: number): number => a + (b - a) * share;
  const scale = 1 / mix(1 / from.scale, 1 / to.scale);
  const side = (a: number, b: number): number => mix(a / from.scale, b / to.scale) * scale;
  return { scale, x: side(from.x, to.x), y: side(from.y, to.y) };
}
