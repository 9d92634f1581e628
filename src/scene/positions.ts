/**
 * Computes node positions: on a circle, in tiers or in a grid, with callers and resources at the
 * sides. During a partition, the groups move apart. The layout is a pure function of the topology,
 * stage and label size, and transitions are applied afterward.
 */
import type { Face, KindPlace, NodeId } from '../engine/protocol';
import { getOwn } from '../lib/getOwn';
import { sidesOf } from '../lib/groups';
import type { LabelRoom } from './labelDetail';
import { CLOSE_FROM, NARROW_PX, detailOf } from './labelDetail';
import { TAU, onCircle } from './geometry';
import {
  baseAngle,
  clearanceOf,
  fitCircle,
  pitchOf,
  areArcs,
  tearOf,
  tornAngles,
  widthOf,
} from './roundPositions';
import type { Circle } from './roundPositions';
import { gridPositions, shelfPositions, sidePositions, tierPositions } from './rowPositions';
import type { Rows } from './rowPositions';
import { ovalPoints } from './lines';
import type { Box, Detail, Point, SceneView, TableMark, TearMark } from './types';

/**
 * A circle with a smaller radius has no space for full message labels, however wide the stage is.
 */
export const ROOMY_RADIUS_PX = 160;
/** Clusters with at least this many nodes may be laid out as a grid. */
const GRID_FROM = 16;
/** Neighbors closer than this (px) on the circle are hard to distinguish and to click. */
const CIRCLE_PITCH_MIN = 25;
/** Fraction of the stage width taken by a side column of callers or resources. */
const SIDE_SHARE = 0.17;
const SIDE_MIN = 130;
const SIDE_MAX = 190;
/** Fraction of the width taken by a side column on a stage that is both narrow and short. */
const SIDE_SHARE_LOW = 0.24;
/**
 * Above this width-to-height ratio, a narrow stage has more space at its sides than above and
 * below.
 */
const LOW_FROM = 1.4;
const SHELF_SHARE = 0.2;
/**
 * Fraction of the height for a row of callers or resources when only one such row exists, which
 * leaves space for labels.
 */
const ONLY_SHELF_SHARE = 0.27;
/**
 * A row with this few nodes has its labels beside the nodes, and needs only `COMPACT_ROW_HEIGHT`
 * px.
 */
const SHELF_FEW = 2;
const SHELF_LOW = 58;
/**
 * Width of the tabs that open the side panel. They sit at the right edge when no space is reserved
 * for the panel.
 */
const TABS_PX = 40;
/** Fraction of the height taken by each of the two tiers. */
const TIER_SHARE = 0.42;

/** The nodes to lay out, with their partition groups and the algorithm's layout preferences. */
export interface Cast {
  /** All node IDs, in list order. */
  readonly ids: readonly NodeId[];
  /** The nodes of the main region, in ring order. */
  readonly main: readonly NodeId[];
  /** The region of every node that is not in the main region. */
  readonly places: ReadonlyMap<NodeId, KindPlace>;
  readonly groups: readonly (readonly NodeId[])[];
  readonly layout: Face['layout'];
}

/** The final node positions and sizes of a layout, without any transition applied. */
export interface Positions {
  readonly detail: Detail;
  readonly centre: Point;
  /** Radius of the cluster circle. For tiers and grids, half of the stage's shorter side. */
  readonly radius: number;
  readonly nodeRadius: number;
  /** Radius around a node that is reserved for its ring. */
  readonly clearance: number;
  readonly narrow: boolean;
  /**
   * True if the stage is too small for full message labels, which would hide node names even in a
   * small cluster.
   */
  readonly crowded: boolean;
  readonly label: LabelRoom;
  readonly table: TableMark;
  readonly positions: ReadonlyMap<NodeId, Point>;
  /** For each node, a unit vector that points away from the message area. */
  readonly outward: ReadonlyMap<NodeId, Point>;
  /** Each node's partition group. A node that can reach several groups has no entry. */
  readonly groupOf: ReadonlyMap<NodeId, number>;
  readonly groups: number;
  readonly tear: TearMark | null;
  /**
   * True if there is a partition but the nodes stay in place, so background tints show the groups.
   */
  readonly tinted: boolean;
}

export type Stage = Pick<SceneView, 'width' | 'height' | 'reserveRight' | 'positions' | 'present'>;

interface Regions {
  readonly main: Box;
  readonly service: Box | null;
  readonly callers: Box | null;
  readonly resource: Box | null;
  /**
   * True if callers and resources are in columns at the sides, rather than in rows above and below.
   */
  readonly aside: boolean;
}

function of(cast: Cast, place: KindPlace): readonly NodeId[] {
  return cast.ids.filter((id) => cast.places.get(id) === place);
}

/**
 * Divides the stage into side regions for callers and resources, and tiers for a service and its
 * clients.
 */
function regionsOf(cast: Cast, width: number, height: number, tabs: number): Regions {
  let main: Box = { x: 0, y: 0, w: width, h: height };
  let callers: Box | null = null;
  let resource: Box | null = null;
  const calls = of(cast, 'callers').length > 0;
  const acts = of(cast, 'resource').length > 0;
  const isNarrow = width < NARROW_PX;
  const aside = !isNarrow || width > height * LOW_FROM;
  if (aside) {
    const w = isNarrow
      ? width * SIDE_SHARE_LOW
      : Math.max(SIDE_MIN, Math.min(SIDE_MAX, width * SIDE_SHARE));
    if (calls) {
      callers = { ...main, w };
      main = { ...main, x: main.x + w, w: main.w - w };
    }
    if (acts) {
      main = { ...main, w: main.w - w - (isNarrow ? 0 : tabs) };
      resource = { ...main, x: main.x + main.w, w };
    }
  } else {
    const share = calls && acts ? SHELF_SHARE : ONLY_SHELF_SHARE;
    const highFor = (place: KindPlace): number =>
      Math.min(height * share, of(cast, place).length <= SHELF_FEW ? SHELF_LOW : Infinity);
    if (calls) {
      const h = highFor('callers');
      callers = { ...main, y: main.y + main.h - h, h };
      main = { ...main, h: main.h - h };
    }
    if (acts) {
      const h = highFor('resource');
      resource = { ...main, h };
      main = { ...main, y: main.y + h, h: main.h - h };
    }
  }
  if (of(cast, 'service').length === 0) return { main, service: null, callers, resource, aside };
  const high = main.h * TIER_SHARE;
  const service = { ...main, h: high };
  const below = { ...main, y: main.y + main.h - high, h: high };
  return { main: below, service, callers, resource, aside };
}

interface Round {
  readonly circle: Circle;
  readonly centre: Point;
  /** Width-to-height ratio of the circle. */
  readonly wide: number;
  /** Set when a large ring on a short stage is stretched into an ellipse. */
  readonly oval: ReturnType<typeof ovalPoints> | null;
}

/** Maximum node radius on an ellipse, as a fraction of the spacing between nodes. */
const OVAL_SHARE = 0.4;

/** Returns the circle for the main region, or null if its nodes are laid out in rows. */
function roundOf(
  cast: Cast,
  box: Box,
  detail: Detail,
  label: LabelRoom,
  beside: boolean,
  present: boolean,
): Round | null {
  if (cast.layout === 'tiers') return null;
  const count = cast.main.length;
  const circle = fitCircle(box, count, detail, beside, label);
  const centre = { x: box.x + box.w / 2, y: box.y + box.h / 2 };
  const close = count >= GRID_FROM && pitchOf(circle, count) < CIRCLE_PITCH_MIN;
  if (!close) {
    // Stretches the circle when labels would not fit between neighbors: with seven or more nodes,
    // or on the short stage of presentation mode.
    const draws = cast.layout === 'circle' && detail === 'words' && box.w >= NARROW_PX;
    const wide =
      draws && (present || count >= CLOSE_FROM) ? widthOf(circle, box, beside, label) : 1;
    return { circle, centre, wide, oval: null };
  }
  if (cast.layout === 'circle') return null;
  const aside = box.h / 2 - circle.radius;
  const rx = Math.max(circle.radius, box.w / 2 - aside);
  const oval = ovalPoints(centre, rx, circle.radius, count);
  const nodeRadius = Math.min(circle.nodeRadius, oval.pitch * OVAL_SHARE);
  return { circle: { radius: circle.radius, nodeRadius }, centre, wide: 1, oval };
}

/** Lays out all nodes that are not on the circle: tiers, side regions and the grid. */
function rowsOf(
  cast: Cast,
  regions: Regions,
  round: Round | null,
  detail: Detail,
  label: LabelRoom,
): readonly Rows[] {
  const rows: Rows[] = [];
  const { main, service, callers, resource, aside } = regions;
  if (service !== null) rows.push(tierPositions(of(cast, 'service'), service, true, detail, label));
  for (const [place, box] of [
    ['callers', callers],
    ['resource', resource],
  ] as const) {
    if (box === null) continue;
    const ids = of(cast, place);
    if (aside) rows.push(sidePositions(ids, box, detail, label));
    else if (ids.length <= SHELF_FEW) rows.push(shelfPositions(ids, box, detail));
    else rows.push(tierPositions(ids, box, place === 'resource', detail, label));
  }
  if (round === null && cast.main.length > 0) {
    const tiers = cast.layout === 'tiers';
    rows.push(
      tiers
        ? tierPositions(cast.main, main, false, detail, label)
        : gridPositions(cast.main, main, detail, label),
    );
  }
  return rows;
}

interface Placed {
  readonly positions: Map<NodeId, Point>;
  readonly outward: Map<NodeId, Point>;
}

/** Places the main region's nodes around the circle. */
function placeRound(
  cast: Cast,
  { circle, centre, wide, oval }: Round,
  angles: readonly number[] | null,
  { positions, outward }: Placed,
): void {
  const count = cast.main.length;
  cast.main.forEach((id, index) => {
    const onOval = oval?.points[index];
    if (onOval !== undefined) {
      positions.set(id, onOval.at);
      outward.set(id, onOval.out);
      return;
    }
    const angle = angles?.[index] ?? baseAngle(index, count);
    const alone = count === 1;
    positions.set(id, alone ? centre : onCircle(centre, circle.radius, angle, wide));
    outward.set(
      id,
      alone ? { x: 1, y: 0 } : { x: Math.cos(angle % TAU), y: Math.sin(angle % TAU) },
    );
  });
}

/**
 * Computes all node positions for a given label size. A partition moves the groups apart. In row
 * layouts, with any manually placed node, or if moving would reorder a ring, the nodes stay in
 * place and the groups are tinted instead.
 */
export function planPositions(
  cast: Cast,
  stage: Stage,
  label: LabelRoom,
  beside: boolean,
): Positions {
  const detail = detailOf(cast.ids.length);
  const width = Math.max(1, stage.width - stage.reserveRight);
  const regions = regionsOf(cast, width, stage.height, stage.reserveRight > 0 ? 0 : TABS_PX);
  const round = roundOf(cast, regions.main, detail, label, beside, stage.present === true);
  const rows = rowsOf(cast, regions, round, detail, label);
  const sizes = rows.map((one) => one.nodeRadius);
  const nodeRadius = Math.min(round?.circle.nodeRadius ?? Infinity, ...sizes);

  const indexOf = new Map(cast.main.map((id, index) => [id, index]));
  const groupOf = new Map<NodeId, number>();
  const { sides, between } = sidesOf(cast.groups);
  sides.forEach((members, group) => members.forEach((id) => groupOf.set(id, group)));
  const byHand = cast.ids.some((id) => getOwn(stage.positions, id) !== undefined);
  const indexed = sides.map((members) => members.map((id) => indexOf.get(id) ?? 0));
  const keepsOrder = cast.layout === 'ring' ? areArcs(indexed, cast.main.length) : true;
  const glides = cast.layout !== 'tiers' && round !== null && rows.length === 0 && !byHand;
  const torn = sides.length > 1 && between.length === 0 && glides && keepsOrder;
  const turned = torn ? tornAngles(indexed, cast.main.length) : null;

  const positions = new Map<NodeId, Point>(cast.ids.map((id) => [id, { x: 0, y: 0 }]));
  const outward = new Map<NodeId, Point>();
  if (round !== null) placeRound(cast, round, turned?.angles ?? null, { positions, outward });
  for (const row of rows) {
    for (const { id, x, y, out } of row.positions) {
      positions.set(id, { x, y });
      outward.set(id, out);
    }
  }
  for (const id of cast.ids) {
    const given = getOwn(stage.positions, id);
    if (given !== undefined) {
      positions.set(id, { x: given[0] * width, y: given[1] * stage.height });
    }
  }

  const centre = round?.centre ?? { x: width / 2, y: stage.height / 2 };
  const wide = round?.wide ?? 1;
  const radius = round?.circle.radius ?? Math.min(width, stage.height) / 2;
  return {
    detail,
    centre,
    radius,
    nodeRadius,
    clearance: clearanceOf(nodeRadius),
    narrow: !beside,
    crowded: width < NARROW_PX || radius < ROOMY_RADIUS_PX,
    label,
    table: { ...centre, radius: round === null || round.oval !== null ? 0 : radius, wide },
    positions,
    outward,
    groupOf,
    groups: sides.length,
    tear: turned === null ? null : tearOf(centre, radius, turned.gaps, nodeRadius, wide),
    tinted: sides.length > 1 && !torn,
  };
}

export function areApart({ groupOf }: Positions, a: NodeId, b: NodeId): boolean {
  const [one, other] = [groupOf.get(a), groupOf.get(b)];
  return one !== undefined && other !== undefined && one !== other;
}

/**
 * Returns node positions during a layout transition, interpolated linearly from where each node
 * started.
 */
export function glidden(plan: Positions, glide: SceneView['glide']): ReadonlyMap<NodeId, Point> {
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
 * Returns the nearest point that is at least `margin` px inside the stage and outside the area
 * reserved on the right.
 */
export function insideStage(
  { x, y }: Point,
  { width, height, reserveRight }: Pick<SceneView, 'width' | 'height' | 'reserveRight'>,
  margin: number,
): Point {
  const right = Math.max(1, width - reserveRight) - margin;
  return {
    x: Math.max(margin, Math.min(right, x)),
    y: Math.max(margin, Math.min(height - margin, y)),
  };
}

/**
 * Converts a point to fractions of the stage's width and height, after clamping it to the stage.
 */
export function positionAt(
  point: Point,
  stage: Pick<SceneView, 'width' | 'height' | 'reserveRight'>,
  margin: number,
): readonly [number, number] {
  const { x, y } = insideStage(point, stage, margin);
  return [round3(x / Math.max(1, stage.width - stage.reserveRight)), round3(y / stage.height)];
}

function round3(value: number): number {
  return Math.round(value * 1000) / 1000;
}
