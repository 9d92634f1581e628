/**
 * Lays out nodes in rows, columns or a grid. Each function returns the positions and the largest
 * node radius that fits.
 */
import type { NodeId, Topology } from '../../engine/protocol';
import type { GraphLayoutFunction } from '../../lib/graphs/topologyTypes';
import type { NodeLabelSize } from '../nodes/labelSizes';
import { MAX_NODES_FOR_FULL_LABELS, NARROW_STAGE_WIDTH_PX } from '../nodes/labelSizes';
import {
  CROWN_REACH,
  SMALL_NODE_RADIUS,
  getNodeRadiusWithRing,
  getNodeRadiusForSpacing,
} from './nodeSizes';
import type { Box, LabelDetailLevel, Point } from '../types';

const STAGE_MARGIN = 6;
/** Minimum spacing of nodes in a row, in px. Nodes that would be closer wrap to another row. */
const MIN_NODE_SPACING = 44;
/** Minimum vertical spacing between rows of nodes, in px. */
const MIN_ROW_HEIGHT = 30;
/**
 * Maximum depth of the curve in a row of nodes, in px. Curving the row keeps its links from passing
 * through other nodes.
 */
const MAX_CURVE = 120;
const CURVE_RATIO = 0.52;
/** A row of nodes curves less if it has many nodes, or if the free height is below this many px. */
const COMPACT_HEIGHT_THRESHOLD = 100;
const MAX_CURVE_COMPACT = 64;
const CURVE_RATIO_COMPACT = 0.3;
/** Ratio of a node's radius to its outer radius, which includes the ring around it. */
const RADIUS_PER_CLEARANCE = 1 / 1.32;

/** Nodes never shrink below this radius in px, because smaller ones cannot be distinguished. */
const RADIUS_MIN = 8;

/** A node's position, and the direction in which there is space for its label. */
export interface RowNodePosition extends Point {
  readonly id: NodeId;
  readonly out: Point;
}

export interface RowLayout {
  readonly positions: readonly RowNodePosition[];
  readonly nodeRadius: number;
}

const UP: Point = { x: 0, y: -1 };
const DOWN: Point = { x: 0, y: 1 };

/** Returns the largest node radius that fits the available size and the spacing between nodes. */
function fitNodeRadius(available: number, spacing: number, detail: LabelDetailLevel): number {
  const byHeight = Math.max(RADIUS_MIN, (available / 2) * RADIUS_PER_CLEARANCE);
  return Math.min(getNodeRadiusForSpacing(spacing, detail), byHeight);
}

/**
 * Lays out nodes in one curved row, or in several rows if they do not fit. If `up` is true, the row
 * curves upward with labels above it. Otherwise it curves downward with labels below.
 */
export function layoutCurvedNodeRow(
  ids: readonly NodeId[],
  box: Box,
  up: boolean,
  detail: LabelDetailLevel,
  label: NodeLabelSize,
): RowLayout {
  const wanted = Math.ceil((ids.length * MIN_NODE_SPACING) / box.w);
  const rows = Math.max(1, Math.min(wanted, Math.floor(box.h / MIN_ROW_HEIGHT)));
  const perLine = Math.ceil(ids.length / rows);
  const spacing = box.w / Math.max(1, perLine);
  const rowHeight = box.h / rows;
  const free = rowHeight - label.h - 2 * STAGE_MARGIN - 10;
  const curveDepth =
    perLine > MAX_NODES_FOR_FULL_LABELS || free < COMPACT_HEIGHT_THRESHOLD
      ? Math.min(MAX_CURVE_COMPACT, free * CURVE_RATIO_COMPACT)
      : Math.min(MAX_CURVE, free * CURVE_RATIO);
  const spare = Math.max(0, free - 2 * getNodeRadiusWithRing(SMALL_NODE_RADIUS));
  const curve = rows > 1 || perLine < 3 ? 0 : Math.min(curveDepth, spare);
  const nodeRadius = fitNodeRadius(free - curve, spacing, detail);
  const clearance = getNodeRadiusWithRing(nodeRadius);
  const away = STAGE_MARGIN + label.h + Math.max(8 + clearance, up ? nodeRadius * CROWN_REACH : 0);
  const positions = ids.map((id, index): RowNodePosition => {
    const row = Math.floor(index / perLine);
    const inRow = Math.min(perLine, ids.length - row * perLine);
    const column = index - row * perLine;
    const x = box.x + (box.w * (column + 0.5)) / inRow;
    const share = inRow < 2 ? 0 : (2 * column) / (inRow - 1) - 1;
    const off = row * rowHeight + away + curve * share * share;
    return { id, x, y: up ? box.y + off : box.y + box.h - off, out: up ? UP : DOWN };
  });
  return { positions, nodeRadius };
}

/** Lays out a few nodes in one row, with their labels beside them facing the stage edges. */
export function layoutCompactNodeRow(
  ids: readonly NodeId[],
  box: Box,
  detail: LabelDetailLevel,
): RowLayout {
  const spacing = box.w / (ids.length + 1);
  const positions = ids.map((id, index): RowNodePosition => {
    const x = box.x + spacing * (index + 1);
    return { id, x, y: box.y + box.h / 2, out: { x: 2 * index + 1 < ids.length ? -1 : 1, y: 0 } };
  });
  return { positions, nodeRadius: fitNodeRadius(box.h - STAGE_MARGIN, spacing, detail) };
}

/** Lays out a side column with labels below the nodes, adding columns if one is not enough. */
export function layoutNodeColumn(
  ids: readonly NodeId[],
  box: Box,
  detail: LabelDetailLevel,
  label: NodeLabelSize,
): RowLayout {
  const columns = Math.max(1, Math.ceil((ids.length * MIN_NODE_SPACING) / box.h));
  const perLine = Math.ceil(ids.length / columns);
  const spacing = box.h / Math.max(1, perLine);
  const columnWidth = box.w / columns;
  const available = Math.min(columnWidth - 2 * STAGE_MARGIN, spacing - label.h - 2 * STAGE_MARGIN);
  const nodeRadius = fitNodeRadius(available, spacing, detail);
  const positions = ids.map((id, index): RowNodePosition => {
    const column = Math.floor(index / perLine);
    const inColumn = Math.min(perLine, ids.length - column * perLine);
    return {
      id,
      x: box.x + columnWidth * (column + 0.5),
      y: box.y + (box.h * (index - column * perLine + 0.5)) / inColumn - label.h / 3,
      out: DOWN,
    };
  });
  return { positions, nodeRadius };
}

/** Lays out a grid of equal cells with each label below its node. */
export function layoutNodeGrid(
  ids: readonly NodeId[],
  box: Box,
  detail: LabelDetailLevel,
  label: NodeLabelSize,
): RowLayout {
  const columns = Math.max(1, Math.ceil(Math.sqrt((ids.length * box.w) / box.h)));
  const rows = Math.ceil(ids.length / columns);
  const columnWidth = box.w / columns;
  const rowHeight = (box.h - STAGE_MARGIN) / rows;
  // Small labels give way to the nodes.
  const free = rowHeight - (label.form === 'small' ? 0 : label.h + 9);
  const nodeRadius = fitNodeRadius(free, Math.min(columnWidth, rowHeight), detail);
  const positions = ids.map((id, index): RowNodePosition => {
    const row = Math.floor(index / columns);
    return {
      id,
      x: box.x + columnWidth * (index - row * columns + 0.5),
      y: box.y + rowHeight * row + nodeRadius * CROWN_REACH,
      out: DOWN,
    };
  });
  return { positions, nodeRadius };
}

/** Lays out a topology, with a margin for the labels of the outer nodes. */
export function layoutGraph(
  graph: Topology,
  layOut: GraphLayoutFunction,
  { w, h }: Box,
  detail: LabelDetailLevel,
  label: NodeLabelSize,
): RowLayout {
  const isNarrow = w < NARROW_STAGE_WIDTH_PX;
  const padX = isNarrow ? 36 : 40 + (detail === 'dots' ? 20 : label.w);
  const { positions, spacing } = layOut(graph, w, h, padX, isNarrow ? 24 + label.h : 50);
  return { positions, nodeRadius: getNodeRadiusForSpacing(spacing, detail, isNarrow ? 20 : 28) };
}
