/** The sizes and places of a supervision hierarchy's rows, columns and labels. */
import { MIN_FONT_PX, estimateTextWidth } from '../../fontMetrics';
import { CROWN_REACH, getNodeRadiusWithRing } from '../../layout/nodeSizes';
import { LABEL_LINE_HEIGHT } from '../../nodes/labelSizes';
import type { NodeLabelPlacement } from '../../nodes/nodeLabelPlacement';
import type { Box } from '../../types';

const MAX_COLUMNS = 5;
const MIN_COLUMN_WIDTH = 68;
const MIN_BARE_COLUMN_WIDTH = 42;
const MAX_COLUMN_WIDTH = 250;
const MAX_RADIUS = 30;
/** An ID of three characters still fits. */
export const MIN_RADIUS = 13;
const MIN_SERVER_SPACING = 32;
const MAX_SERVER_SPACING = 100;
/** A narrower view has its headings above and below the columns, if it is high enough. */
const MIN_WIDTH_FOR_SIDE_HEADINGS = 520;
const MIN_HEIGHT_FOR_TOP_HEADING = 400;
const MIN_HEIGHT_FOR_BOTTOM_HEADING = 340;
const MIN_HEIGHT_FOR_TWO_LINES = 260;
const HEADING_WIDTH = 146;
const HEADING_LINE_HEIGHT = 28;
const SIDE_LABEL = { w: 121, h: 44 };
/** Leaves room for the halo around a node's ring. */
export const LABEL_GAP = 7;

export interface ColumnGeometry {
  /** The paper under the supervisors and the workers. */
  readonly paper: Box;
  /** A box for each row's heading, or null if there is no room for it. */
  readonly headings: readonly (Box | null)[];
  readonly firstX: number;
  readonly columnWidth: number;
  /** The width that the servers of one column share. */
  readonly serversWidth: number;
  readonly radius: number;
  readonly supervisorY: number;
  readonly workerY: number;
  readonly serverY: number;
  /** How far above the servers' upper edges a worker's arrow forks. */
  readonly forkHeight: number;
  readonly labelHeight: number;
  /** True if the workers' labels are beside them, and not below. */
  readonly hasSideLabels: boolean;
}

const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));

const canHaveSideHeadings = (width: number, isBare: boolean): boolean =>
  !isBare && width >= MIN_WIDTH_FOR_SIDE_HEADINGS;

/** Long names need wider columns. */
export function countColumnPlaces(width: number, ids: readonly string[], isBare: boolean): number {
  const needed = Math.max(
    isBare ? MIN_BARE_COLUMN_WIDTH : MIN_COLUMN_WIDTH,
    ...ids.map((id) => estimateTextWidth(id, MIN_FONT_PX + 1, true) + 4),
  );
  const free = width - (canHaveSideHeadings(width, isBare) ? HEADING_WIDTH : 0);
  return clamp(Math.floor(free / needed), 3, MAX_COLUMNS);
}

export const countServerPlaces = ({ serversWidth }: ColumnGeometry): number =>
  Math.max(1, Math.floor(serversWidth / MIN_SERVER_SPACING));

export const getServerSpacing = ({ serversWidth }: ColumnGeometry, count: number): number =>
  Math.min(MAX_SERVER_SPACING, serversWidth / count);

function divideWidth({ x, w }: Box, count: number, hasSideHeadings: boolean) {
  const left = hasSideHeadings ? HEADING_WIDTH : 0;
  const clearance = Math.ceil(getNodeRadiusWithRing(MAX_RADIUS));
  // The distance from the first to the last worker, if the last one's label is beside it.
  const span = w - left - 3 * clearance - SIDE_LABEL.w - LABEL_GAP;
  const hasSideLabels = hasSideHeadings && span >= (count - 1) * (SIDE_LABEL.w + 2 * clearance);
  const columnWidth = Math.min(
    MAX_COLUMN_WIDTH,
    hasSideLabels ? span / (count - 1) : (w - left) / count,
  );
  const used = (count - 1) * columnWidth;
  const indent = hasSideLabels ? 2 * clearance + (span - used) / 2 : (w - left - used) / 2;
  const serversWidth = Math.min(
    2 * indent,
    count > 1 ? (hasSideHeadings ? 0.88 : 0.95) * columnWidth : w,
  );
  return { firstX: x + left + indent, columnWidth, serversWidth, hasSideLabels };
}

/** A bare view has no headings or labels. */
export function layOutColumns(box: Box, count: number, isBare: boolean): ColumnGeometry {
  const hasSideHeadings = canHaveSideHeadings(box.w, isBare);
  const widths = divideWidth(box, count, hasSideHeadings);
  const getInset = (minHeight: number): number =>
    !isBare && !hasSideHeadings && box.h >= minHeight ? HEADING_LINE_HEIGHT : 0;
  const top = getInset(MIN_HEIGHT_FOR_TOP_HEADING);
  const bottom = getInset(MIN_HEIGHT_FOR_BOTTOM_HEADING);
  const labelLines = isBare ? 0 : box.h < MIN_HEIGHT_FOR_TWO_LINES ? 1 : 2;
  const labelHeight = widths.hasSideLabels ? SIDE_LABEL.h : labelLines * LABEL_LINE_HEIGHT;
  const below = widths.hasSideLabels ? 0 : labelHeight;
  const height = box.h - top - bottom - labelHeight - below;
  const radius = clamp(Math.min(height / 12.5, 0.3 * widths.columnWidth), MIN_RADIUS, MAX_RADIUS);
  const free = Math.max(0, height - (CROWN_REACH + 5) * radius - 4);
  const supervisorY = box.y + top + CROWN_REACH * radius + 0.07 * free;
  const workerY = supervisorY + 2 * radius + (below ? 0.45 : 0.39) * free;
  const serverY = box.y + top + height + below - radius - 4;
  const gap = serverY - workerY - 2 * radius - below;
  const line = { x: box.x + 16, w: box.w - 32, h: HEADING_LINE_HEIGHT };
  const lines = [
    top ? { ...line, y: box.y + 2 } : null,
    null,
    bottom ? { ...line, y: box.y + box.h - bottom } : null,
  ];
  const sides = [supervisorY, workerY, serverY].map((y) => ({
    x: box.x + 20,
    y: y - 24,
    w: HEADING_WIDTH - 12,
    h: 48,
  }));
  return {
    ...widths,
    paper: { ...box, h: workerY + radius + below + (below ? 0.18 : 0.26) * gap - box.y },
    headings: hasSideHeadings ? sides : lines,
    radius,
    supervisorY,
    workerY,
    serverY,
    forkHeight: Math.min(52, 0.56 * gap),
    labelHeight,
  };
}

export function placeLabelBelow(dy: number, w: number, h: number): NodeLabelPlacement {
  return { form: 'rows', align: 'middle', dx: -w / 2, dy, w, h };
}

export function placeWorkerLabel(geometry: ColumnGeometry): NodeLabelPlacement {
  const { radius, columnWidth, labelHeight: h, hasSideLabels } = geometry;
  const dx = getNodeRadiusWithRing(radius);
  return hasSideLabels
    ? { form: 'rows', align: 'start', dx: dx + LABEL_GAP, dy: -h / 2, w: SIDE_LABEL.w, h }
    : placeLabelBelow(dx, Math.max(MIN_COLUMN_WIDTH - 2, columnWidth - 16), h);
}

/** The label goes above the arrows, on the right unless only the left has room. The distances are from the node's center. */
export function placeSupervisorLabel(
  { radius, supervisorY, paper, headings }: ColumnGeometry,
  leftRoom: number,
  rightRoom: number,
): NodeLabelPlacement {
  const gap = getNodeRadiusWithRing(radius) + 2;
  const isRight = rightRoom >= Math.min(leftRoom, gap + SIDE_LABEL.w);
  const w = clamp((isRight ? rightRoom : leftRoom) - gap, 0, SIDE_LABEL.w + 36);
  const top = paper.y + (headings[0] && !headings[1] ? HEADING_LINE_HEIGHT : 0);
  const lift = 0.55 * radius;
  const h = clamp(supervisorY - lift - top, LABEL_LINE_HEIGHT, SIDE_LABEL.h);
  const side = isRight
    ? { dx: gap, align: 'start' as const }
    : { dx: -gap - w, align: 'end' as const };
  return { ...side, form: 'rows', dy: -lift - h, w, h };
}
