/**
 * A closer look at the stage. Zooming spreads the positions apart and leaves words at their size, so that a
 * crowd gets room instead of large print; a pan only shifts. Positions grow by the scale exactly, so
 * that what lies under the pointer stays there. Not here: gestures and easing (ui/state/actions/zoomGestures.ts).
 */
import { LABEL_SIZE, NARROW_PX, detailOf } from './labelDetail';
import { clearanceOf } from './roundPositions';
import type { Positions } from './positions';
import { ROOMY_RADIUS_PX } from './positions';
import type { Point, SceneView, Zoom } from './types';

export const ZOOM_MAX = 6;
/** Labels are placed again only at these scales, so that they do not jump around during a zoom. */
const STEPS = [1, 1.2, 1.45, 1.75, 2.1, 2.5, 3, 3.6, 4.3, 5.1, ZOOM_MAX, ZOOM_MAX] as const;

/**
 * A node needs this radius (px) for its glyph to be readable. Larger nodes grow more slowly than
 * the zoom.
 */
const READABLE_RADIUS = 28;

type Stage = Pick<SceneView, 'width' | 'height' | 'reserveRight'>;

/** Converts a stage point to its coordinates in the unzoomed scene. */
export function wholePoint(point: Point, zoom: Zoom | null): Point {
  if (zoom === null) return point;
  return { x: (point.x + zoom.x) / zoom.scale, y: (point.y + zoom.y) / zoom.scale };
}

/** Returns the index of the zoom step for a scale. Step 0 is the unzoomed scene. */
export function zoomStep(scale: number): number {
  let step = 0;
  while (step < STEPS.length - 2 && scale >= (STEPS[step + 1] as number)) step++;
  return step;
}

function grown(radius: number, scale: number): number {
  const most = Math.max(READABLE_RADIUS, radius) * Math.sqrt(scale);
  return Math.min(radius * scale, most);
}

function times(point: Point, scale: number): Point {
  return { x: point.x * scale, y: point.y * scale };
}

/** Scales a layout's positions. `nodeScale` sets a different scale for the size of the nodes. */
function spread(plan: Positions, stage: Stage, scale: number, nodesAt = scale): Positions {
  const nodeRadius = grown(plan.nodeRadius, nodesAt);
  const width = Math.max(1, stage.width - stage.reserveRight);
  const count = plan.positions.size;
  // Zooming never raises a large cluster to full detail, because drawing every link would be
  // unreadable at any scale.
  const step = STEPS[zoomStep(scale)] as number;
  const closer = detailOf(Math.ceil(count / step));
  const detail = plan.detail === 'words' || closer === 'dots' ? plan.detail : 'initials';
  const roomy = plan.detail !== detail || (detail !== 'dots' && width * step >= NARROW_PX);
  return {
    ...plan,
    detail,
    centre: times(plan.centre, scale),
    radius: plan.radius * scale,
    nodeRadius,
    clearance: clearanceOf(nodeRadius),
    narrow: plan.narrow && !roomy,
    crowded: width * scale < NARROW_PX || plan.radius * scale < ROOMY_RADIUS_PX,
    label: roomy ? LABEL_SIZE[detail] : plan.label,
    table: { ...plan.table, ...times(plan.table, scale), radius: plan.table.radius * scale },
    positions: new Map([...plan.positions].map(([id, at]) => [id, times(at, scale)])),
    tear: plan.tear && {
      lines: plan.tear.lines.map(([a, b]) => [times(a, scale), times(b, scale)] as const),
      centre: plan.tear.centre && times(plan.tear.centre, scale),
      width: plan.tear.width * Math.sqrt(scale),
    },
  };
}

/**
 * Returns the layout used to place labels at a zoom step. It has the least free space of any scale
 * within the step.
 */
export function labelPositions(plan: Positions, stage: Stage, step: number): Positions {
  return spread(plan, stage, STEPS[step] as number, STEPS[step + 1] as number);
}

/** Returns the size of the enlarged scene that is available to labels at a zoom step. */
export function labelRoom(stage: Stage, step: number): { readonly w: number; readonly h: number } {
  const scale = STEPS[step] as number;
  return { w: (stage.width - stage.reserveRight) * scale, h: stage.height * scale };
}

/** Returns the zoomed and panned layout, in stage px. */
export function zoomedPlan(plan: Positions, stage: Stage, zoom: Zoom): Positions {
  const near = spread(plan, stage, zoom.scale);
  const off = ({ x, y }: Point): Point => ({ x: x - zoom.x, y: y - zoom.y });
  return {
    ...near,
    centre: off(near.centre),
    table: { ...near.table, ...off(near.table) },
    positions: new Map([...near.positions].map(([id, at]) => [id, off(at)])),
    tear: near.tear && {
      ...near.tear,
      lines: near.tear.lines.map(([a, b]) => [off(a), off(b)] as const),
      centre: near.tear.centre && off(near.tear.centre),
    },
  };
}

/**
 * Clamps a zoom so that the stage shows nothing outside the scene. Returns null when fully zoomed
 * out.
 */
export function clampedZoom({ scale, x, y }: Zoom, stage: Stage): Zoom | null {
  if (!(scale > 1.01)) return null;
  const near = Math.min(ZOOM_MAX, scale);
  const width = Math.max(1, stage.width - stage.reserveRight);
  const within = (value: number, most: number): number => Math.max(0, Math.min(most, value));
  return {
    scale: near,
    x: within(x, width * (near - 1)),
    y: within(y, stage.height * (near - 1)),
  };
}

/** Zooms by a factor, keeping the content under `point` in place as far as the bounds allow. */
export function zoomAbout(
  zoom: Zoom | null,
  factor: number,
  point: Point,
  stage: Stage,
): Zoom | null {
  const scale = Math.max(1, Math.min(ZOOM_MAX, (zoom?.scale ?? 1) * factor));
  return zoomAt(wholePoint(point, zoom), scale, point, stage);
}

/** Returns the zoom at a given scale that shows `unzoomedPoint` at the stage point `at`. */
export function zoomAt(whole: Point, scale: number, at: Point, stage: Stage): Zoom | null {
  return clampedZoom({ scale, x: whole.x * scale - at.x, y: whole.y * scale - at.y }, stage);
}

/** Pans the zoomed stage by a drag distance in px. */
export function panned(zoom: Zoom, dx: number, dy: number, stage: Stage): Zoom | null {
  return clampedZoom({ ...zoom, x: zoom.x - dx, y: zoom.y - dy }, stage);
}
