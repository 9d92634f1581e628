/** Lines up the nodes beside the cluster that have no panel, such as the customers. */
import type { NodeId } from '../../../engine/protocol';
import { CROWN_REACH } from '../../layout/nodeSizes';
import { LABEL_LINE_HEIGHT } from '../../nodes/labelSizes';
import type { NodeLabelPlacement } from '../../nodes/nodeLabelPlacement';
import type { Box, Point } from '../../types';

const MIN_SPACING = 31;
const MAX_SPACING = 150;
const MAX_RADIUS = 26;
export const TAP_RADIUS = 20.5;
const LABEL_WIDTH = 84;
const LABEL_GAP = 5;

/** Returns the part of the box in which a column's first node has room for a crown. */
export function leaveCrownRoom(box: Box): Box {
  const room = (CROWN_REACH - 1) * MAX_RADIUS;
  return { ...box, y: box.y + room, h: box.h - room };
}

export interface SideColumn {
  readonly width: number;
  readonly radius: number;
  readonly positions: readonly (readonly [NodeId, Point])[];
  readonly label: NodeLabelPlacement | null;
}

export function layOutSideColumn(
  ids: readonly NodeId[],
  { x, y, w, h }: Box,
  side: 'left' | 'right',
  isTight: boolean,
): SideColumn {
  const isTall = h > 300;
  const columns = Math.ceil(ids.length / Math.max(1, Math.floor(h / MIN_SPACING)));
  const rows = Math.ceil(ids.length / columns) || 1;
  const spacing = Math.min(MAX_SPACING, h / rows);
  const largest = isTight ? MIN_SPACING / 2 : isTall ? MAX_RADIUS : TAP_RADIUS;
  const radius = Math.min(
    largest,
    spacing / 2 - (isTall && spacing > 36 ? 4 : 1.5),
    (0.14 * w) / columns,
  );
  const spare = spacing - 2 * radius - LABEL_GAP;
  const lines =
    isTight || columns > 1 ? 0 : Math.min(isTall ? 2 : 1, Math.floor(spare / LABEL_LINE_HEIGHT));
  const cell = lines > 0 ? LABEL_WIDTH : 2 * radius + (columns > 1 || isTight ? 4 : 12);
  // If it can, a single node sits high, where the circle leaves room and no candidate hides another from it.
  const top =
    y +
    (rows === 1
      ? Math.max(radius + 4, (isTall ? 0.22 : 0.45) * h)
      : (h - (rows - 1) * spacing) / 2);
  const lift = rows === 1 || lines < 1 ? 0 : (lines * LABEL_LINE_HEIGHT) / 2;
  const labelHeight = lines * LABEL_LINE_HEIGHT;
  // The messages of a node that sits high go downward.
  const dy =
    rows === 1 && top - y > 3 * radius + LABEL_GAP && isTall
      ? -radius - 2 * LABEL_GAP - labelHeight
      : radius + LABEL_GAP;
  const label = { dx: -cell / 2, dy, w: cell, h: labelHeight };
  return {
    width: columns * cell,
    radius,
    positions: ids.map((id, index) => {
      const inset = 2 + (Math.floor(index / rows) + 0.5) * cell;
      return [
        id,
        { x: x + (side === 'left' ? inset : w - inset), y: top - lift + (index % rows) * spacing },
      ];
    }),
    label: lines > 0 ? { ...label, form: 'rows', align: 'middle' } : null,
  };
}
