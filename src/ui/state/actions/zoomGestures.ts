/**
 * Zooms and pans the cluster view by wheel, pinch, drag, key and tap. The zoom is view state only
 * and is never part of the run, the share link or the undo history.
 */
import type { NodeId } from '../../../engine/protocol';
import { distance } from '../../../drawing/geometry';
import { getExclusiveHitRadius, findNodeAtPoint } from '../../../drawing/hitTest';
import type { Point, StageScene, StageZoom } from '../../../drawing/types';
import {
  toUnzoomedPoint,
  clampZoom,
  panStage as panned,
  zoomAroundPoint,
  createAnchoredZoom,
} from '../../../drawing/layout/stageZoom';
import type { App } from '../context/appContext';
import type { StageHandle } from '../context/gestureState';

export type TouchPair = readonly [Point, Point];

/** Wall-clock duration of the zoom animation after a key or button press. */
const EASE_MS = 150;
/**
 * The zoom rate of the mouse wheel, as the natural logarithm of the zoom factor per px scrolled.
 */
const WHEEL_RATE = 0.0016;
const PINCH_RATE = 0.01;
const LINE_PX = 16;
/** The zoom factor applied by the zoom key. A tap zooms in by at least this factor. */
const DEFAULT_ZOOM_SCALE = 2.5;
/** A tap zooms in until nodes have at least this much space. */
const MIN_TOUCH_TARGET_PX = 44;
const NARROW_PX = 640;
/** A node counts as visible if it is at least this far from the edge. */
const VISIBLE_MARGIN_PX = 40;

const NO_ZOOM: StageZoom = { scale: 1, x: 0, y: 0 };

function setZoom({ gestures, stores }: App, zoom: StageZoom | null): void {
  gestures.stopEasing?.();
  stores.view.setState({ zoom });
}

const getZoom = ({ stores }: App): StageZoom | null => stores.view.getState().zoom;

/**
 * Zooms on wheel events, including trackpad pinches, which browsers report as wheel events with
 * Ctrl pressed.
 */
export function handleWheelZoom(
  app: App,
  point: Point,
  { deltaY, deltaMode, ctrlKey }: WheelEvent,
): void {
  const { port } = app.gestures;
  if (port === null) return;
  const px = deltaMode === 0 ? deltaY : deltaY * LINE_PX;
  const factor = Math.exp(-px * (ctrlKey ? PINCH_RATE : WHEEL_RATE));
  setZoom(app, zoomAroundPoint(getZoom(app), factor, point, port.size()));
}

export function panStage(app: App, dx: number, dy: number): void {
  const [{ port }, zoom] = [app.gestures, getZoom(app)];
  if (port !== null && zoom !== null) setZoom(app, panned(zoom, dx, dy, port.size()));
}

/** The midpoint of the two fingers pans the view, and their distance zooms it. */
export function handlePinchZoom(app: App, from: TouchPair, to: TouchPair): void {
  const { port } = app.gestures;
  if (port === null) return;
  const middle = ([a, b]: TouchPair): Point => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
  const factor = Math.max(1, distance(...to)) / Math.max(1, distance(...from));
  const zoom = getZoom(app);
  const scale = Math.max(1, (zoom?.scale ?? 1) * factor);
  setZoom(
    app,
    createAnchoredZoom(toUnzoomedPoint(middle(from), zoom), scale, middle(to), port.size()),
  );
}

/** Zooms in on the selected node or the center, or resets the zoom if already zoomed in. */
export function toggleZoom(app: App): void {
  const { port } = app.gestures;
  const scene = port?.scene() ?? null;
  if (port === null || scene === null) return;
  if (getZoom(app) !== null) return animateZoom(app, port, null);
  const { node } = app.stores.selection.getState();
  const at = scene.nodes.find(({ id }) => id === node) ?? scene.table;
  const { width, height } = port.size();
  const middle = { x: width / 2, y: height / 2 };
  animateZoom(
    app,
    port,
    createAnchoredZoom(toUnzoomedPoint(at, null), DEFAULT_ZOOM_SCALE, middle, port.size()),
  );
}

/** True if the nodes are too small to tap accurately, so that a tap should zoom in instead. */
export function shouldZoomOnTap(app: App, scene: StageScene, point: Point): boolean {
  if (getZoom(app) !== null) return false;
  return (
    scene.width < NARROW_PX ||
    2 * getExclusiveHitRadius(scene, findNearestNode(scene, point)) < MIN_TOUCH_TARGET_PX
  );
}

/** Zooms in on the tapped point until the nodes there are large enough to tap. */
export function zoomToTap(app: App, point: Point): void {
  const { port } = app.gestures;
  const scene = port?.scene() ?? null;
  if (port === null || scene === null) return;
  const diameter = 2 * getExclusiveHitRadius(scene, findNearestNode(scene, point));
  const factor = Math.max(DEFAULT_ZOOM_SCALE, MIN_TOUCH_TARGET_PX / Math.max(1, diameter));
  animateZoom(app, port, zoomAroundPoint(null, factor, point, port.size()));
}

export function panNodeIntoView(app: App, id: NodeId): void {
  const [{ port }, zoom] = [app.gestures, getZoom(app)];
  const node = port?.scene()?.nodes.find((one) => one.id === id);
  if (port === null || zoom === null || node === undefined) return;
  const { width, height } = port.size();
  const getOverflow = (at: number, max: number): number =>
    Math.max(0, VISIBLE_MARGIN_PX - at) - Math.max(0, at - (max - VISIBLE_MARGIN_PX));
  const [dx, dy] = [getOverflow(node.x, width), getOverflow(node.y, height)];
  if (dx !== 0 || dy !== 0) setZoom(app, panned(zoom, dx, dy, port.size()));
}

/** Keeps the zoom within bounds after the cluster view is resized. */
export function clampZoomToStage(app: App): void {
  const [{ port }, zoom] = [app.gestures, getZoom(app)];
  if (port !== null && zoom !== null) setZoom(app, clampZoom(zoom, port.size()));
}

function findNearestNode(scene: StageScene, point: Point): NodeId {
  const hit = findNodeAtPoint(scene, point);
  if (hit !== null) return hit;
  const sorted = [...scene.nodes].sort((a, b) => distance(a, point) - distance(b, point));
  return sorted[0]?.id ?? '';
}

/** Skips the animation if the user prefers reduced motion. */
function animateZoom(app: App, port: StageHandle, to: StageZoom | null): void {
  const from = getZoom(app) ?? NO_ZOOM;
  const goal = to ?? NO_ZOOM;
  if (port.prefersReducedMotion()) return setZoom(app, to);
  let startMs: number | null = null;
  app.gestures.stopEasing?.();
  const unsubscribe = port.frames.on('player', ({ wallMs }) => {
    startMs ??= wallMs;
    const progress = (wallMs - startMs) / EASE_MS;
    if (progress >= 1) {
      setZoom(app, to);
      return false;
    }
    app.stores.view.setState({ zoom: interpolateZoom(from, goal, progress * (2 - progress)) });
    return true;
  });
  app.gestures.stopEasing = () => {
    unsubscribe();
    app.gestures.stopEasing = null;
  };
  port.frames.invalidate();
}

/** Interpolates so that the visible area grows or shrinks at a constant rate. */
export function interpolateZoom(from: StageZoom, to: StageZoom, progress: number): StageZoom {
  const mix = (a: number, b: number): number => a + (b - a) * progress;
  const scale = 1 / mix(1 / from.scale, 1 / to.scale);
  const side = (a: number, b: number): number => mix(a / from.scale, b / to.scale) * scale;
  return { scale, x: side(from.x, to.x), y: side(from.y, to.y) };
}
