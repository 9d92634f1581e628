/**
 * Lays out nodes in a grid or as a graph. Each function returns the positions and the largest
 * node radius that fits.
 */
import type { NodeId, Topology } from '../../engine/protocol';
import type { GraphLayoutFunction } from '../../lib/graphs/topologyTypes';
import type { NodeLabelSize } from '../nodes/labelSizes';
import { NARROW_STAGE_WIDTH_PX } from '../nodes/labelSizes';
import { CROWN_REACH, getNodeRadiusForSpacing } from './nodeSizes';
import type { Box, LabelDetailLevel, Point } from '../types';

const STAGE_MARGIN = 6;
/** Ratio of a node's radius to its outer radius, which includes the ring around it. */
const RADIUS_PER_CLEARANCE = 1 / 1.32;

/** Nodes never shrink below this radius in px, because smaller ones cannot be distinguished. */
const RADIUS_MIN = 8;

/** A node's position, and the direction in which there is space for its label. */
interface RowNodePosition extends Point {
  readonly id: NodeId;
  readonly out: Point;
}

interface RowLayout {
  readonly positions: readonly RowNodePosition[];
  readonly nodeRadius: number;
}

const DOWN: Point = { x: 0, y: 1 };

/** Returns the largest node radius that fits the available size and the spacing between nodes. */
function fitNodeRadius(available: number, spacing: number, detail: LabelDetailLevel): number {
  const byHeight = Math.max(RADIUS_MIN, (available / 2) * RADIUS_PER_CLEARANCE);
  return Math.min(getNodeRadiusForSpacing(spacing, detail), byHeight);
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
