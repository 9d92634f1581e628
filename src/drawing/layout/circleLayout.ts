/**
 * Computes the angles and sizes for nodes on a circle, including a circle that a partition splits
 * into groups.
 */
import type { NodeLabelSize } from '../nodes/labelSizes';
import { MIN_NODES_FOR_COMPACT_LAYOUT } from '../nodes/labelSizes';
import { TAU, getPointOnEllipse, normalizeAngle } from '../geometry';
import {
  CROWN_REACH,
  MAX_NODE_RADIUS,
  USUAL_NODE_RADIUS,
  getNodeRadiusForSpacing,
  getNodeRadiusWithRing,
} from './nodeSizes';
import type { Box, LabelDetailLevel, Point, PartitionGapMark } from '../types';

/** On a small circle, nodes may be disproportionately large, up to this radius in px. */
const SMALL_CIRCLE_NODE_RADIUS = 22;
const STAGE_MARGIN = 6;
/**
 * Fraction of the circle's circumference that is set aside for the gaps between the sides of a
 * partition.
 */
const GAP_TURN_FRACTION = 0.2;
const COMPACT_GAP_TURN_FRACTION = 0.13;
const COMPACT_STAGE_MARGIN = 12;
const MAX_GAP_ANGLE = (50 / 360) * TAU;
const MAX_PARTITION_GAP_WIDTH = 34;

/**
 * Returns a node's angle on the circle when there is no partition. The first node is at the top.
 */
export function getUnpartitionedNodeAngle(index: number, count: number): number {
  const start = count === 2 ? -0.5 * TAU : -0.25 * TAU;
  return start + (index * TAU) / count;
}

/** Returns the circular mean of the angles, or the first angle if they cancel out. */
function getMeanAngle(angles: readonly number[]): number {
  let x = 0;
  let y = 0;
  for (const angle of angles) {
    x += Math.cos(angle);
    y += Math.sin(angle);
  }
  return Math.hypot(x, y) < 1e-9 ? (angles[0] ?? 0) : Math.atan2(y, x);
}

/**
 * Sorts the nodes on one side of a partition by their position on the circle, starting after the
 * widest gap between them.
 */
function sortAlongCircle(members: readonly number[], count: number): readonly number[] {
  let start = 0;
  let widest = -1;
  members.forEach((index, position) => {
    const before = members[(position + members.length - 1) % members.length] as number;
    const hole = (index - before + count) % count || count;
    if (hole > widest) {
      widest = hole;
      start = position;
    }
  });
  return [...members.slice(start), ...members.slice(0, start)];
}

/** True if the nodes on each side of a partition are all adjacent, on a circle of `count` nodes. */
export function arePartitionGroupsContiguous(
  groups: readonly (readonly number[])[],
  count: number,
): boolean {
  return groups.every((members) => {
    const ends = members.filter((index) => !members.includes((index + 1) % count));
    return ends.length === 1;
  });
}

/**
 * Returns the angles of the nodes on a partitioned circle, and of the gaps between the sides.
 * `groups` lists the node indexes on each side.
 */
export function computePartitionedNodeAngles(
  groups: readonly (readonly number[])[],
  count: number,
): { readonly angles: readonly number[]; readonly gaps: readonly number[] } {
  const arcs = groups
    .map((members) => sortAlongCircle(members, count))
    .map((members) => ({
      members,
      middle: normalizeAngle(
        getMeanAngle(members.map((index) => getUnpartitionedNodeAngle(index, count))) + 0.25 * TAU,
      ),
    }))
    .sort((a, b) => a.middle - b.middle || (a.members[0] ?? 0) - (b.members[0] ?? 0));
  const share =
    count >= MIN_NODES_FOR_COMPACT_LAYOUT ? COMPACT_GAP_TURN_FRACTION : GAP_TURN_FRACTION;
  const extra = Math.min(MAX_GAP_ANGLE, (share * TAU) / groups.length);
  const step = (TAU - groups.length * extra) / count;
  const angles = new Array<number>(count).fill(0);
  const gaps: number[] = [];
  let at = 0;
  for (const { members } of arcs) {
    for (const index of members) {
      angles[index] = at;
      at += step;
    }
    gaps.push(at - step + (step + extra) / 2);
    at += extra;
  }
  const shift = getMeanAngle(
    angles.map((angle, index) => getUnpartitionedNodeAngle(index, count) - angle),
  );
  return { angles: angles.map((angle) => angle + shift), gaps: gaps.map((gap) => gap + shift) };
}

export interface CircleLayout {
  readonly radius: number;
  readonly nodeRadius: number;
  /** Width-to-height ratio. */
  readonly wide: number;
  /** The distance between neighboring nodes. */
  readonly spacing: number;
  /** How far the center lies below the middle of the box, because only the top needs room for a crown. */
  readonly drop: number;
}

/** Returns the distance between neighboring nodes on a circle of radius 1. */
function getUnitChord(count: number): number {
  return count > 1 ? 2 * Math.sin(Math.PI / count) : 2;
}

/**
 * Returns the horizontal space needed beside a node's center for its label and the stage margin, in
 * px.
 */
function getSidePadding(nodeRadius: number, beside: boolean, label: NodeLabelSize): number {
  const clearance = getNodeRadiusWithRing(nodeRadius);
  const sideways = beside || label.form === 'small';
  return clearance + (sideways ? label.w + 2 : Math.max(0, label.w / 2 - clearance)) + STAGE_MARGIN;
}

/** The circle is stretched no further than this, unless its nodes need the space. */
const MAX_ASPECT_RATIO = 1.5;
/** With few nodes, no line passes close to another node even on a flatter ellipse. */
const MAX_ASPECT_RATIO_FOR_FEW = 1.85;
const COMFORTABLE_SPACING = 56;

/**
 * Returns the circle and node radius that fit a box, with labels either beside the circle or above
 * and below it. With `canStretch`, the circle becomes an ellipse, which has more space for messages.
 */
export function fitNodeCircleInBox(
  { w, h }: Box,
  count: number,
  detail: LabelDetailLevel,
  beside: boolean,
  label: NodeLabelSize,
  canStretch: boolean,
): CircleLayout {
  const usual = count < MIN_NODES_FOR_COMPACT_LAYOUT ? MAX_ASPECT_RATIO_FOR_FEW : MAX_ASPECT_RATIO;
  const fit = (nodeRadius: number): CircleLayout => {
    const close = count >= MIN_NODES_FOR_COMPACT_LAYOUT ? COMPACT_STAGE_MARGIN : 0;
    const hasLabelsAbove = !beside || detail !== 'words';
    const padY = nodeRadius * CROWN_REACH + (hasLabelsAbove ? label.h + STAGE_MARGIN : close + 3);
    const padBelow = hasLabelsAbove ? padY : getNodeRadiusWithRing(nodeRadius) + close;
    const halfWidth = w / 2 - getSidePadding(nodeRadius, beside, label);
    const radius = Math.max(20, Math.min(halfWidth, (h - padY - padBelow) / 2));
    const chord = radius * getUnitChord(count);
    const wanted = Math.max(usual, (2 * COMFORTABLE_SPACING) / chord - 1);
    const wide = canStretch ? Math.max(1, Math.min(wanted, halfWidth / radius)) : 1;
    const spacing = (chord * (1 + wide)) / 2;
    const largest = Math.max(USUAL_NODE_RADIUS, Math.min(MAX_NODE_RADIUS, radius * 0.155));
    // On a small circle, readable nodes matter more than the space between them.
    const limit = Math.max(radius * 0.22, Math.min(SMALL_CIRCLE_NODE_RADIUS, radius * 0.36));
    const size = getNodeRadiusForSpacing(spacing, detail, Math.min(largest, limit));
    return { radius, wide, spacing, nodeRadius: size, drop: (padY - padBelow) / 2 };
  };
  let circle = fit(USUAL_NODE_RADIUS);
  for (let round = 0; round < 4; round++) circle = fit(circle.nodeRadius);
  return circle;
}

/**
 * Builds the dividing lines of a network partition. Two sides get one line across the circle, and
 * more sides get spokes from the center.
 */
export function buildPartitionGapMark(
  center: Point,
  radius: number,
  gaps: readonly number[],
  nodeRadius: number,
  aspectRatio = 1,
): PartitionGapMark {
  const rim = radius + nodeRadius * 0.6;
  const ends = gaps.map((gap) => getPointOnEllipse(center, rim, gap, aspectRatio));
  const width = Math.max(16, Math.min(MAX_PARTITION_GAP_WIDTH, radius * 0.15));
  const [a, b] = ends;
  if (ends.length === 2 && a !== undefined && b !== undefined) {
    return { lines: [[a, b]], center: null, width };
  }
  return { lines: ends.map((end) => [center, end] as const), center, width };
}
