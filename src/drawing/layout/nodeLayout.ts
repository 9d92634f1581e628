/**
 * Computes node positions on a circle, in rows or in a grid. Workload nodes, such as customers and
 * the bank, go at the sides. The layout is a pure function of its inputs, and animation is applied
 * afterward.
 */
import type { Presentation, NodeKindPlacement, NodeId, Topology } from '../../engine/protocol';
import { getOwnProperty } from '../../lib/collections/getOwnProperty';
import { getPartitionSides } from '../../lib/graphs/partitionSides';
import type { GraphLayoutFunction } from '../../lib/graphs/topologyTypes';
import type { NodeLabelSize } from '../nodes/labelSizes';
import {
  MIN_NODES_FOR_COMPACT_LAYOUT,
  NARROW_STAGE_WIDTH_PX,
  getLabelDetailLevelForNodeCount,
} from '../nodes/labelSizes';
import { getPointOnEllipse } from '../geometry';
import {
  arePartitionGroupsContiguous,
  getUnpartitionedNodeAngle,
  fitNodeCircleInBox,
  buildPartitionGapMark,
  computePartitionedNodeAngles,
} from './circleLayout';
import type { CircleLayout } from './circleLayout';
import {
  layoutGraph,
  layoutNodeGrid,
  layoutCompactNodeRow,
  layoutNodeColumn,
  layoutCurvedNodeRow,
} from './rowLayout';
import type { RowLayout } from './rowLayout';
import { getNodeRadiusWithRing } from './nodeSizes';
import type {
  Box,
  LabelDetailLevel,
  Point,
  StageViewOptions,
  ClusterCircleMark,
  PartitionGapMark,
} from '../types';

/** Clusters with at least this many nodes may be laid out as a grid. */
const MIN_NODES_FOR_GRID = 16;
/** Neighbors closer than this (px) on the circle are too small for their IDs. */
const MIN_CIRCLE_SPACING = 33.5;
/**
 * Fraction of the stage width taken by a side column of workload nodes, such as customers or the
 * bank.
 */
const SIDE_WIDTH_RATIO = 0.17;
const MIN_SIDE_WIDTH = 130;
const MAX_SIDE_WIDTH = 190;
/**
 * Fraction of the width given to a side column of nodes when the drawing area is both narrow and
 * short.
 */
const SHORT_STAGE_SIDE_RATIO = 0.24;
/**
 * Above this width-to-height ratio, a narrow stage has more space at its sides than above and
 * below.
 */
const SHORT_STAGE_ASPECT_RATIO = 1.4;
const EDGE_ROW_HEIGHT_RATIO = 0.2;
/**
 * Fraction of the height given to a row of workload nodes, such as customers, when it is the only
 * such row.
 */
const SINGLE_EDGE_ROW_HEIGHT_RATIO = 0.27;
/**
 * A row with at most this many nodes has its labels beside the nodes, so it needs only
 * `COMPACT_ROW_HEIGHT` px.
 */
const MAX_NODES_IN_COMPACT_ROW = 2;
const COMPACT_ROW_HEIGHT = 58;
/** Space between the resource column and the right edge of a wide stage. */
const RESOURCE_MARGIN_PX = 40;
/**
 * A coordination service's servers and clients are drawn in two rows. Each row takes this fraction
 * of the height.
 */
const TIER_HEIGHT_RATIO = 0.42;

/** The nodes to lay out, with their partition groups and the algorithm's layout preferences. */
export interface NodeLayoutTopology {
  /** All node IDs, in list order. */
  readonly ids: readonly NodeId[];
  /** The nodes in the central area of the layout, in ring or queue order. */
  readonly main: readonly NodeId[];
  /** The screen region of each node that is outside the central area. */
  readonly places: ReadonlyMap<NodeId, NodeKindPlacement>;
  readonly groups: readonly (readonly NodeId[])[];
  readonly layout: Presentation['layout'];
  /** True if the nodes form a chain, whose ends leave a gap on top of the circle. */
  readonly isChain?: boolean;
  readonly hasCountdowns?: boolean;
  /** Absent in a full mesh. */
  readonly graph?: Topology | undefined;
  /** Absent if the nodes go on a circle, as they do in every ring. */
  readonly layOut?: GraphLayoutFunction | undefined;
}

export interface LinkCourse {
  readonly start: Point;
  readonly end: Point;
  /** How far the middle bends to the left of the direction of travel, in px. */
  readonly bow?: number;
  /** True if there is no room for names, so that the messages are always dots. */
  readonly isUnnamed?: boolean;
}

/** The final node positions and sizes of a layout, without any transition applied. */
export interface NodeLayout {
  readonly detail: LabelDetailLevel;
  readonly center: Point;
  /**
   * Radius of the circle of nodes. In row and grid layouts, this is half of the drawing area's
   * shorter side.
   */
  readonly radius: number;
  readonly nodeRadius: number;
  /** The nodes whose radius is not `nodeRadius`. */
  readonly radii?: ReadonlyMap<NodeId, number>;
  /** Returns the way of a link's messages, or null for the straight line between the nodes at `a` and `b`. */
  readonly route?: (from: NodeId, to: NodeId, a: Point, b: Point) => LinkCourse | null;
  /** Even a routine message to or from one of these nodes shows its name, if that fits. */
  readonly namedEnds?: ReadonlySet<NodeId>;
  /** Boxes that labels and the names of messages must not cover. */
  readonly obstacles?: readonly Box[];
  /** The nodes glide to their positions when this changes. */
  readonly glideKey?: string;
  /** Radius reserved for a node, including the timer ring around it. */
  readonly clearance: number;
  readonly narrow: boolean;
  readonly label: NodeLabelSize;
  readonly table: ClusterCircleMark;
  readonly positions: ReadonlyMap<NodeId, Point>;
  /** For each node, a unit vector that points away from the message area. */
  readonly outward: ReadonlyMap<NodeId, Point>;
  /**
   * Maps each node to the index of its side of a network partition. A node that can reach several
   * sides has no entry.
   */
  readonly groupOf: ReadonlyMap<NodeId, number>;
  readonly groups: number;
  readonly partitionGap: PartitionGapMark | null;
  /**
   * True if background colors show the sides of a network partition, because not all of their nodes
   * are separated by the gap in the disc.
   */
  readonly tinted: boolean;
  /** True if arrows follow the rim, so that labels must keep off it. */
  readonly hasRimArrows: boolean;
  /** A corner of the view that labels must leave free. */
  readonly reserved?: Box | undefined;
  /** Absent in a full mesh. */
  readonly graph?: Topology | undefined;
}

export type NodeLayoutChooser = (
  topology: NodeLayoutTopology,
  stage: StageLayoutOptions,
) => NodeLayout;

export type StageLayoutOptions = Pick<
  StageViewOptions,
  'width' | 'height' | 'positions' | 'present'
> & {
  /** The size including the log grid. Manual positions are fractions of it. */
  readonly fullSize?: Pick<StageViewOptions, 'width' | 'height'>;
  readonly reserved?: NodeLayout['reserved'];
};

interface Regions {
  readonly main: Box;
  readonly service: Box | null;
  readonly callers: Box | null;
  readonly resource: Box | null;
  /**
   * True if workload nodes (callers and resources) are in columns at the sides, rather than in rows
   * above and below.
   */
  readonly aside: boolean;
}

function getNodesInRegion(
  topology: NodeLayoutTopology,
  place: NodeKindPlacement,
): readonly NodeId[] {
  return topology.ids.filter((id) => topology.places.get(id) === place);
}

/**
 * Divides the drawing area into regions for workload nodes, a coordination service's servers, and
 * its clients.
 */
function computeRegions(topology: NodeLayoutTopology, width: number, height: number): Regions {
  let main: Box = { x: 0, y: 0, w: width, h: height };
  let callers: Box | null = null;
  let resource: Box | null = null;
  const hasCallers = getNodesInRegion(topology, 'callers').length > 0;
  const hasResources = getNodesInRegion(topology, 'resource').length > 0;
  const isNarrow = width < NARROW_STAGE_WIDTH_PX;
  const aside = !isNarrow || width > height * SHORT_STAGE_ASPECT_RATIO;
  if (aside) {
    const w = isNarrow
      ? width * SHORT_STAGE_SIDE_RATIO
      : Math.max(MIN_SIDE_WIDTH, Math.min(MAX_SIDE_WIDTH, width * SIDE_WIDTH_RATIO));
    if (hasCallers) {
      callers = { ...main, w };
      main = { ...main, x: main.x + w, w: main.w - w };
    }
    if (hasResources) {
      main = { ...main, w: main.w - w - (isNarrow ? 0 : RESOURCE_MARGIN_PX) };
      resource = { ...main, x: main.x + main.w, w };
    }
  } else {
    const share = hasCallers && hasResources ? EDGE_ROW_HEIGHT_RATIO : SINGLE_EDGE_ROW_HEIGHT_RATIO;
    const getRowHeight = (place: NodeKindPlacement): number =>
      Math.min(
        height * share,
        getNodesInRegion(topology, place).length <= MAX_NODES_IN_COMPACT_ROW
          ? COMPACT_ROW_HEIGHT
          : Infinity,
      );
    if (hasCallers) {
      const h = getRowHeight('callers');
      callers = { ...main, y: main.y + main.h - h, h };
      main = { ...main, h: main.h - h };
    }
    if (hasResources) {
      const h = getRowHeight('resource');
      resource = { ...main, h };
      main = { ...main, y: main.y + h, h: main.h - h };
    }
  }
  if (getNodesInRegion(topology, 'service').length === 0)
    return { main, service: null, callers, resource, aside };
  const tierHeight = main.h * TIER_HEIGHT_RATIO;
  const service = { ...main, h: tierHeight };
  const below = { ...main, y: main.y + main.h - tierHeight, h: tierHeight };
  return { main: below, service, callers, resource, aside };
}

interface CircularLayout extends CircleLayout {
  readonly center: Point;
}

/** True if the network is drawn as edges between the nodes, and not as a sheet of paper. */
export function hasEdges({ layout, graph }: NodeLayoutTopology): boolean {
  return layout === 'ring' || graph !== undefined;
}

/**
 * Returns the circle on which the cluster's nodes are placed, or null if the nodes are laid out in
 * rows.
 */
function computeCircularLayout(
  topology: NodeLayoutTopology,
  box: Box,
  detail: LabelDetailLevel,
  label: NodeLabelSize,
  beside: boolean,
  present: boolean,
): CircularLayout | null {
  if (topology.layout === 'tiers' || topology.layOut) return null;
  const count = topology.main.length;
  const canStretch = present || count >= MIN_NODES_FOR_COMPACT_LAYOUT;
  const circle = fitNodeCircleInBox(box, count, detail, beside, label, canStretch);
  const isCrowded = count >= MIN_NODES_FOR_GRID && circle.spacing < MIN_CIRCLE_SPACING;
  if (isCrowded && !hasEdges(topology)) return null;
  return { ...circle, center: { x: box.x + box.w / 2, y: box.y + box.h / 2 + circle.drop } };
}

/** Lays out the nodes that go in rows, columns or a grid instead of on the circle. */
function computeRowLayouts(
  topology: NodeLayoutTopology,
  regions: Regions,
  round: CircularLayout | null,
  detail: LabelDetailLevel,
  label: NodeLabelSize,
): readonly RowLayout[] {
  const { graph, layOut } = topology;
  if (graph && layOut) return [layoutGraph(graph, layOut, regions.main, detail, label)];
  const rows: RowLayout[] = [];
  const { main, service, callers, resource, aside } = regions;
  if (service !== null)
    rows.push(
      layoutCurvedNodeRow(getNodesInRegion(topology, 'service'), service, true, detail, label),
    );
  for (const [place, box] of [
    ['callers', callers],
    ['resource', resource],
  ] as const) {
    if (box === null) continue;
    const ids = getNodesInRegion(topology, place);
    if (aside) rows.push(layoutNodeColumn(ids, box, detail, label));
    else if (ids.length <= MAX_NODES_IN_COMPACT_ROW)
      rows.push(layoutCompactNodeRow(ids, box, detail));
    else rows.push(layoutCurvedNodeRow(ids, box, place === 'resource', detail, label));
  }
  if (round === null && topology.main.length > 0) {
    const tiers = topology.layout === 'tiers';
    rows.push(
      tiers
        ? layoutCurvedNodeRow(topology.main, main, false, detail, label)
        : layoutNodeGrid(topology.main, main, detail, label),
    );
  }
  return rows;
}

interface PositionMaps {
  readonly positions: Map<NodeId, Point>;
  readonly outward: Map<NodeId, Point>;
}

/** Returns the angle by which the circle is turned from having its first node on top. */
export function getCircleRotation({ isChain, main }: NodeLayoutTopology): number {
  return isChain && main.length > 2 ? Math.PI / main.length : 0;
}

function placeOnCircle(
  topology: NodeLayoutTopology,
  { radius, center, wide }: CircularLayout,
  angles: readonly number[] | null,
  { positions, outward }: PositionMaps,
): void {
  const count = topology.main.length;
  topology.main.forEach((id, index) => {
    const angle =
      (angles?.[index] ?? getUnpartitionedNodeAngle(index, count)) + getCircleRotation(topology);
    const at = count === 1 ? center : getPointOnEllipse(center, radius, angle, wide);
    const normal = Math.atan2((at.y - center.y) * wide * wide, at.x - center.x);
    positions.set(id, at);
    outward.set(id, { x: Math.cos(normal), y: Math.sin(normal) });
  });
}

/**
 * Computes all node positions for a given label size. A network partition normally moves its sides
 * apart. The sides are colored instead if the nodes are in rows, if a ring would lose its order, or if
 * a node was placed manually.
 */
export function computeNodeLayout(
  topology: NodeLayoutTopology,
  stage: StageLayoutOptions,
  label: NodeLabelSize,
  beside: boolean,
): NodeLayout {
  const detail = getLabelDetailLevelForNodeCount(topology.ids.length);
  const width = Math.max(1, stage.width);
  const regions = computeRegions(topology, width, stage.height);
  const round = computeCircularLayout(
    topology,
    regions.main,
    detail,
    label,
    beside,
    stage.present === true && stage.reserved === undefined,
  );
  const rows = computeRowLayouts(topology, regions, round, detail, label);
  const sizes = rows.map((one) => one.nodeRadius);
  const nodeRadius = Math.min(round?.nodeRadius ?? Infinity, ...sizes);

  const indexOf = new Map(topology.main.map((id, index) => [id, index]));
  const groupOf = new Map<NodeId, number>();
  const { sides, between } = getPartitionSides(topology.groups);
  sides.forEach((members, group) => members.forEach((id) => groupOf.set(id, group)));
  const hasManualPositions = topology.ids.some(
    (id) => getOwnProperty(stage.positions, id) !== undefined,
  );
  const indexed = sides
    .map((members) => members.flatMap((id) => indexOf.get(id) ?? []).sort((a, b) => a - b))
    .filter((members) => members.length > 0);
  const keepsOrder =
    !hasEdges(topology) || arePartitionGroupsContiguous(indexed, topology.main.length);
  const canMoveApart = keepsOrder && round !== null && !hasManualPositions;
  const showsGap = indexed.length > 1 && !between.some((id) => indexOf.has(id)) && canMoveApart;
  const partitioned = showsGap ? computePartitionedNodeAngles(indexed, topology.main.length) : null;

  const positions = new Map<NodeId, Point>(topology.ids.map((id) => [id, { x: 0, y: 0 }]));
  const outward = new Map<NodeId, Point>();
  if (round !== null)
    placeOnCircle(topology, round, partitioned?.angles ?? null, { positions, outward });
  for (const row of rows) {
    for (const { id, x, y, out } of row.positions) {
      positions.set(id, { x, y });
      outward.set(id, out);
    }
  }
  applyManualPositions(positions, topology.ids, stage);

  const center = round?.center ?? { x: width / 2, y: stage.height / 2 };
  const wide = round?.wide ?? 1;
  const radius = round?.radius ?? Math.min(width, stage.height) / 2;
  return {
    detail,
    center,
    radius,
    nodeRadius,
    clearance: getNodeRadiusWithRing(nodeRadius),
    narrow: !beside,
    label,
    table: { ...center, radius: round === null ? 0 : radius, wide },
    positions,
    outward,
    groupOf,
    groups: sides.length,
    partitionGap:
      partitioned === null
        ? null
        : buildPartitionGapMark(
            center,
            radius,
            partitioned.gaps.map((gap) => gap + getCircleRotation(topology)),
            nodeRadius,
            wide,
          ),
    tinted:
      sides.length > 1 && (!showsGap || [...topology.places.keys()].some((id) => groupOf.has(id))),
    hasRimArrows: topology.isChain === true,
    reserved: stage.reserved,
    graph: topology.graph,
  };
}

export function applyManualPositions(
  positions: Map<NodeId, Point>,
  ids: readonly NodeId[],
  stage: StageLayoutOptions,
): void {
  const { width, height } = stage.fullSize ?? stage;
  for (const id of ids) {
    const given = getOwnProperty(stage.positions, id);
    if (given !== undefined) positions.set(id, { x: given[0] * width, y: given[1] * height });
  }
}

export function areInDifferentPartitions({ groupOf }: NodeLayout, a: NodeId, b: NodeId): boolean {
  const [one, other] = [groupOf.get(a), groupOf.get(b)];
  return one !== undefined && other !== undefined && one !== other;
}

/**
 * Returns node positions during a layout transition, interpolated linearly from where each node
 * started.
 */
export function interpolateNodePositions(
  plan: NodeLayout,
  glide: StageViewOptions['glide'],
): ReadonlyMap<NodeId, Point> {
  if (glide === null || glide.progress >= 1) return plan.positions;
  const moved = new Map<NodeId, Point>();
  for (const [id, to] of plan.positions) {
    const from = glide.from.get(id) ?? to;
    moved.set(id, {
      x: from.x + (to.x - from.x) * glide.progress,
      y: from.y + (to.y - from.y) * glide.progress,
    });
  }
  return moved;
}

/**
 * Returns the nearest point that is at least `margin` px inside the cluster view, excluding the
 * space reserved for the side panel.
 */
export function clampToStage(
  { x, y }: Point,
  { width, height }: Pick<StageViewOptions, 'width' | 'height'>,
  margin: number,
): Point {
  const right = Math.max(1, width) - margin;
  return {
    x: Math.max(margin, Math.min(right, x)),
    y: Math.max(margin, Math.min(height - margin, y)),
  };
}

/**
 * Converts a point to fractions of the stage's width and height, after clamping it to the stage.
 */
export function toRelativeStagePosition(
  point: Point,
  stage: Pick<StageViewOptions, 'width' | 'height'>,
  margin: number,
): readonly [number, number] {
  const { x, y } = clampToStage(point, stage, margin);
  return [round3(x / Math.max(1, stage.width)), round3(y / stage.height)];
}

function round3(value: number): number {
  return Math.round(value * 1000) / 1000;
}
