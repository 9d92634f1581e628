/**
 * Zoom and pan geometry for the cluster view. Zooming spreads the nodes apart and keeps text at the
 * same size, so that a large cluster gets more space. Positions scale exactly, so the point under
 * the pointer stays in place. Gestures and easing are handled in the UI.
 */
import {
  NODE_LABEL_SIZE_BY_DETAIL_LEVEL,
  NARROW_STAGE_WIDTH_PX,
  getLabelDetailLevelForNodeCount,
} from '../nodes/labelSizes';
import { getNodeRadiusWithRing } from './nodeSizes';
import type { NodeLayout } from './nodeLayout';
import type { Point, StageViewOptions, StageZoom } from '../types';

export const MAX_STAGE_ZOOM = 6;
/**
 * Label positions are recomputed only at these zoom factors, so that labels do not jump around
 * while zooming.
 */
const ZOOM_STEPS = [
  1,
  1.2,
  1.45,
  1.75,
  2.1,
  2.5,
  3,
  3.6,
  4.3,
  5.1,
  MAX_STAGE_ZOOM,
  MAX_STAGE_ZOOM,
] as const;

/**
 * The node radius at which a node's ID is easy to read, in px. Beyond this radius, nodes grow more
 * slowly than the zoom factor.
 */
const READABLE_RADIUS = 28;

type StageSize = Pick<StageViewOptions, 'width' | 'height'>;

/** Converts a point in the zoomed cluster view to unzoomed coordinates. */
export function toUnzoomedPoint(point: Point, zoom: StageZoom | null): Point {
  if (zoom === null) return point;
  return { x: (point.x + zoom.x) / zoom.scale, y: (point.y + zoom.y) / zoom.scale };
}

/** Returns the index in `ZOOM_STEPS` for a zoom factor. Index 0 means no zoom. */
export function getZoomStep(scale: number): number {
  let step = 0;
  while (step < ZOOM_STEPS.length - 2 && scale >= (ZOOM_STEPS[step + 1] as number)) step++;
  return step;
}

function scaleNodeRadius(radius: number, scale: number): number {
  const max = Math.max(READABLE_RADIUS, radius) * Math.sqrt(scale);
  return Math.min(radius * scale, max);
}

function scalePoint(point: Point, scale: number): Point {
  return { x: point.x * scale, y: point.y * scale };
}

/** Scales a layout's positions. `nodeScale` sets a different scale for the size of the nodes. */
function scaleLayout(
  plan: NodeLayout,
  stage: StageSize,
  scale: number,
  nodeScale = scale,
): NodeLayout {
  const nodeRadius = scaleNodeRadius(plan.nodeRadius, nodeScale);
  const width = Math.max(1, stage.width);
  const count = plan.positions.size;
  // Zooming in on a large cluster never turns on full labels and links, because drawing every link
  // would be unreadable at any scale.
  const step = ZOOM_STEPS[getZoomStep(scale)] as number;
  const zoomedDetail = getLabelDetailLevelForNodeCount(Math.ceil(count / step));
  const detail = plan.detail === 'words' || zoomedDetail === 'dots' ? plan.detail : 'compact';
  const hasSpaceForLabels =
    plan.detail !== detail || (detail !== 'dots' && width * step >= NARROW_STAGE_WIDTH_PX);
  return {
    ...plan,
    detail,
    reserved: undefined,
    center: scalePoint(plan.center, scale),
    radius: plan.radius * scale,
    nodeRadius,
    clearance: getNodeRadiusWithRing(nodeRadius),
    narrow: plan.narrow && !hasSpaceForLabels,
    label: hasSpaceForLabels ? NODE_LABEL_SIZE_BY_DETAIL_LEVEL[detail] : plan.label,
    table: { ...plan.table, ...scalePoint(plan.table, scale), radius: plan.table.radius * scale },
    positions: new Map([...plan.positions].map(([id, at]) => [id, scalePoint(at, scale)])),
    partitionGap: plan.partitionGap && {
      lines: plan.partitionGap.lines.map(
        ([a, b]) => [scalePoint(a, scale), scalePoint(b, scale)] as const,
      ),
      center: plan.partitionGap.center && scalePoint(plan.partitionGap.center, scale),
      width: plan.partitionGap.width * Math.sqrt(scale),
    },
  };
}

/**
 * Returns the node layout in which labels are placed for a range of zoom factors. It is the most
 * cramped layout in that range.
 */
export function getLabelLayoutForZoomStep(
  plan: NodeLayout,
  stage: StageSize,
  step: number,
): NodeLayout {
  return scaleLayout(plan, stage, ZOOM_STEPS[step] as number, ZOOM_STEPS[step + 1] as number);
}

/** Returns the size of the area available for labels at a zoom step. */
export function getLabelAreaForZoomStep(
  stage: StageSize,
  step: number,
): { readonly w: number; readonly h: number } {
  const scale = ZOOM_STEPS[step] as number;
  return { w: stage.width * scale, h: stage.height * scale };
}

/** Returns the node layout with zoom and pan applied, in screen pixels. */
export function applyZoomToLayout(plan: NodeLayout, stage: StageSize, zoom: StageZoom): NodeLayout {
  const near = scaleLayout(plan, stage, zoom.scale);
  const translate = ({ x, y }: Point): Point => ({ x: x - zoom.x, y: y - zoom.y });
  return {
    ...near,
    center: translate(near.center),
    table: { ...near.table, ...translate(near.table) },
    positions: new Map([...near.positions].map(([id, at]) => [id, translate(at)])),
    partitionGap: near.partitionGap && {
      ...near.partitionGap,
      lines: near.partitionGap.lines.map(([a, b]) => [translate(a), translate(b)] as const),
      center: near.partitionGap.center && translate(near.partitionGap.center),
    },
  };
}

/**
 * Limits zoom and pan so that the viewport stays within the drawing. Returns null when fully zoomed
 * out.
 */
export function clampZoom({ scale, x, y }: StageZoom, stage: StageSize): StageZoom | null {
  if (!(scale > 1.01)) return null;
  const near = Math.min(MAX_STAGE_ZOOM, scale);
  const width = Math.max(1, stage.width);
  const clamp = (value: number, max: number): number => Math.max(0, Math.min(max, value));
  return {
    scale: near,
    x: clamp(x, width * (near - 1)),
    y: clamp(y, stage.height * (near - 1)),
  };
}

/** Zooms by a factor, keeping the content under `point` in place as far as the bounds allow. */
export function zoomAroundPoint(
  zoom: StageZoom | null,
  factor: number,
  point: Point,
  stage: StageSize,
): StageZoom | null {
  const scale = Math.max(1, Math.min(MAX_STAGE_ZOOM, (zoom?.scale ?? 1) * factor));
  return createAnchoredZoom(toUnzoomedPoint(point, zoom), scale, point, stage);
}

/**
 * Returns the zoom and pan that show `unzoomedPoint` at screen position `at`, for a given zoom
 * factor.
 */
export function createAnchoredZoom(
  unzoomedPoint: Point,
  scale: number,
  at: Point,
  stage: StageSize,
): StageZoom | null {
  return clampZoom(
    { scale, x: unzoomedPoint.x * scale - at.x, y: unzoomedPoint.y * scale - at.y },
    stage,
  );
}

/** Pans the zoomed stage by a drag distance in px. */
export function panStage(
  zoom: StageZoom,
  dx: number,
  dy: number,
  stage: StageSize,
): StageZoom | null {
  return clampZoom({ ...zoom, x: zoom.x - dx, y: zoom.y - dy }, stage);
}
