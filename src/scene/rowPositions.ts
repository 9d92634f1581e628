/**
 * Lays out nodes in rows: the tiers of a service and its clients, side columns for callers and
 * resources, and the grid for large clusters. Each function returns positions and the largest node
 * radius that fits.
 */
import type { NodeId } from '../engine/protocol';
import type { LabelRoom } from './labelDetail';
import { WORDS_MAX } from './labelDetail';
import { clearanceOf, nodeRadiusAt } from './roundPositions';
import type { Box, Detail, Point } from './types';

const EDGE = 6;
/** Minimum spacing of nodes in a row, in px. Nodes that would be closer wrap to another row. */
const PITCH_MIN = 44;
/** Minimum spacing of the rows in a tier, in px. */
const ROW_MIN = 30;
/**
 * Offset of a tier's middle from the line between its ends. The curve keeps links within the tier
 * from crossing other nodes.
 */
const BOW_MAX = 120;
const BOW_SHARE = 0.52;
/**
 * Tiers curve less when the nodes need the space: with many nodes, or with less free height than
 * this, in px.
 */
const LOW = 100;
const BOW_MAX_CLOSE = 64;
const BOW_SHARE_CLOSE = 0.3;
/** Ratio of a node's radius to its clearance radius. */
const NODE_OF_CLEARANCE = 1 / 1.36;

/** Nodes never shrink below this radius in px, because smaller ones cannot be distinguished. */
const RADIUS_MIN = 8;

/** A node's position, and the direction in which there is space for its label. */
export interface RowPosition extends Point {
  readonly id: NodeId;
  readonly out: Point;
}

export interface Rows {
  readonly positions: readonly RowPosition[];
  readonly nodeRadius: number;
}

const UP: Point = { x: 0, y: -1 };
const DOWN: Point = { x: 0, y: 1 };

/** Returns the largest node radius that fits the available size and the spacing between nodes. */
function fitting(room: number, pitch: number, detail: Detail): number {
  const byHeight = Math.max(RADIUS_MIN, (room / 2) * NODE_OF_CLEARANCE);
  return Math.min(nodeRadiusAt(pitch, detail), byHeight);
}

/**
 * Lays out a tier as one curved row, or as several rows if the nodes do not fit side by side. With
 * `up`, the row curves upward and has its labels above. Otherwise it is mirrored.
 */
export function tierPositions(
  ids: readonly NodeId[],
  box: Box,
  up: boolean,
  detail: Detail,
  label: LabelRoom,
): Rows {
  const wanted = Math.ceil((ids.length * PITCH_MIN) / box.w);
  const rows = Math.max(1, Math.min(wanted, Math.floor(box.h / ROW_MIN)));
  const per = Math.ceil(ids.length / rows);
  const pitch = box.w / Math.max(1, per);
  const high = box.h / rows;
  const free = high - label.h - 2 * EDGE - 10;
  const deep =
    per > WORDS_MAX || free < LOW
      ? Math.min(BOW_MAX_CLOSE, free * BOW_SHARE_CLOSE)
      : Math.min(BOW_MAX, free * BOW_SHARE);
  const bow = rows > 1 || per < 3 ? 0 : deep;
  const nodeRadius = fitting(free - bow, pitch, detail);
  const clearance = clearanceOf(nodeRadius);
  const away = EDGE + label.h + 8 + clearance;
  const positions = ids.map((id, index): RowPosition => {
    const row = Math.floor(index / per);
    const inRow = Math.min(per, ids.length - row * per);
    const column = index - row * per;
    const x = box.x + (box.w * (column + 0.5)) / inRow;
    const share = inRow < 2 ? 0 : (2 * column) / (inRow - 1) - 1;
    const off = row * high + away + bow * share * share;
    return { id, x, y: up ? box.y + off : box.y + box.h - off, out: up ? UP : DOWN };
  });
  return { positions, nodeRadius };
}

/** Lays out a few nodes in one row, with their labels beside them facing the stage edges. */
export function shelfPositions(ids: readonly NodeId[], box: Box, detail: Detail): Rows {
  const pitch = box.w / (ids.length + 1);
  const positions = ids.map((id, index): RowPosition => {
    const x = box.x + pitch * (index + 1);
    return { id, x, y: box.y + box.h / 2, out: { x: 2 * index + 1 < ids.length ? -1 : 1, y: 0 } };
  });
  return { positions, nodeRadius: fitting(box.h - EDGE, pitch, detail) };
}

/** Lays out a side column with labels below the nodes, adding columns if one is not enough. */
export function sidePositions(
  ids: readonly NodeId[],
  box: Box,
  detail: Detail,
  label: LabelRoom,
): Rows {
  const columns = Math.max(1, Math.ceil((ids.length * PITCH_MIN) / box.h));
  const per = Math.ceil(ids.length / columns);
  const pitch = box.h / Math.max(1, per);
  const wide = box.w / columns;
  const room = Math.min(wide - 2 * EDGE, pitch - label.h - 2 * EDGE);
  const nodeRadius = fitting(room, pitch, detail);
  const positions = ids.map((id, index): RowPosition => {
    const column = Math.floor(index / per);
    const inColumn = Math.min(per, ids.length - column * per);
    return {
      id,
      x: box.x + wide * (column + 0.5),
      y: box.y + (box.h * (index - column * per + 0.5)) / inColumn - label.h / 3,
      out: DOWN,
    };
  });
  return { positions, nodeRadius };
}

/** Lays out a grid of equal cells with each label below its node. */
export function gridPositions(
  ids: readonly NodeId[],
  box: Box,
  detail: Detail,
  label: LabelRoom,
): Rows {
  const columns = Math.max(1, Math.ceil(Math.sqrt((ids.length * box.w) / box.h)));
  const rows = Math.ceil(ids.length / columns);
  const wide = box.w / columns;
  const high = box.h / rows;
  const nodeRadius = fitting(high - label.h - 9, Math.min(wide, high), detail);
  const positions = ids.map((id, index): RowPosition => {
    const row = Math.floor(index / columns);
    return {
      id,
      x: box.x + wide * (index - row * columns + 0.5),
      y: box.y + high * row + 2 + clearanceOf(nodeRadius),
      out: DOWN,
    };
  });
  return { positions, nodeRadius };
}
