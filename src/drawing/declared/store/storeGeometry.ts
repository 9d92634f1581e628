/** Divides the view among a store's paper, the lanes, the candidates and their labels. */
import type { NodeId, StorePanel, WorldView } from '../../../engine/protocol';
import type { Arrangement } from '../../clusterScene';
import { MIN_FONT_PX, estimateTextWidth } from '../../fontMetrics';
import { trimSegment } from '../../geometry';
import type { NodeLayout } from '../../layout/nodeLayout';
import { getNodeIdFontPx } from '../../layout/nodeSizes';
import { LABEL_LINE_HEIGHT, NARROW_STAGE_WIDTH_PX } from '../../nodes/labelSizes';
import type { NodeLabelPlacement } from '../../nodes/nodeLabelPlacement';
import type { Box, Point, StageViewOptions } from '../../types';
import { createFixedPlan } from '../figures';
import type { ServerRow } from './serverRow';
import { foldServers, getCrownRoom, layOutServerRow } from './serverRow';
import type { Slot } from './storeSlots';
import { FOLD } from './storeSlots';

const MAX_WIDTH = 900;
const MAX_PAPER_WIDTH = 414;
const MAX_ROW_HEIGHT = 96;
const TOP_ROW_HEIGHT = 48;
/** A row whose label is below its node. */
const MAX_STACKED_HEIGHT = 120;
const MAX_RADIUS = 30;
/** Large enough to tap. */
const TOUCH_RADIUS = 20.5;
const LABEL_GAP = 12;
const MAX_LABEL_HEIGHT = 66;
/** The height of the rule above the candidates. */
const RULE_HEIGHT = 72;
/** Half the width of the tag that stands for the folded candidates. */
const FOLD_REACH = 30;

/** A card without countdowns is one record that all candidates compete for. Their lanes converge on it. */
export const isSingleRecord = ({ card }: StorePanel): boolean => !card.columns?.hasBars;

/** `labelRoom` is the space to the left of the candidates' centers. */
function divideWidth({ width, height }: StageViewOptions, store: StorePanel, w: number) {
  if (width >= NARROW_STAGE_WIDTH_PX) {
    const paperWidth = Math.min(MAX_PAPER_WIDTH, w * 0.52);
    const labelRoom = Math.min(210, Math.max(156, (w - paperWidth) / 2));
    return { form: 'wide', paperWidth, labelRoom } as const;
  }
  // The bars of a single record are in the labels, so the paper makes way for them.
  if (height >= 330 && isSingleRecord(store))
    return { form: 'paperOnTop', paperWidth: w, labelRoom: w / 2 } as const;
  if (width >= 440 && height >= 400)
    return { form: 'labelsBelow', paperWidth: w * 0.58, labelRoom: 108 } as const;
  return { form: 'noLabels', paperWidth: Math.min(320, w * 0.72), labelRoom: FOLD_REACH } as const;
}

/** The sizes that depend on the view, but not on the rows. */
export function measureStore(world: WorldView, view: StageViewOptions, store: StorePanel) {
  const { width, height } = view;
  const isNarrow = width < NARROW_STAGE_WIDTH_PX;
  const isRoomy = !isNarrow && height >= 400;
  const w = Math.min(MAX_WIDTH, width - 12);
  const left = (width - w) / 2;
  const { form, paperWidth, labelRoom } = divideWidth(view, store, w);
  const isOnTop = form === 'paperOnTop';
  const paper = {
    x: left + w - paperWidth,
    y: isRoomy ? 8 : 4 + getCrownRoom(world, store),
    w: paperWidth,
  };
  const size = isRoomy ? 'large' : height >= 330 ? 'medium' : 'small';
  const shownServers = foldServers(world, view, store, paperWidth);
  const layOutServers = (y: number): ServerRow =>
    layOutServerRow(store.nodes, shownServers, { ...paper, y }, size, isNarrow && height >= 400);
  const padding = isRoomy ? 12 : 8;
  const headingHeight = isRoomy ? 40 : 30;
  const aboveRows = layOutServers(0).box.h + headingHeight;
  const aboveCandidates = isOnTop ? aboveRows + TOP_ROW_HEIGHT + 3 * padding : RULE_HEIGHT;
  const top = paper.y + (isSingleRecord(store) ? aboveCandidates : aboveRows);
  const room = height - 1.5 * paper.y - padding - top;
  // A lesson has no Details in which to select a folded node, so its rows shrink further first.
  const minRowHeight = view.chooseLayout ? 30 : size === 'small' ? 32 : 40;
  const places = Math.max(3, Math.floor(room / minRowHeight));
  // Once some rows are folded anyway, the others get more room.
  const foldedPlaces = Math.max(Math.min(places, 5), Math.floor(room / 50));
  return {
    form,
    labelRoom,
    foldedPlaces,
    shownServers,
    left,
    paper,
    layOutServers,
    padding,
    headingHeight,
    aboveRows,
    top,
    room,
    places,
  };
}

export interface StoreArrangement extends Arrangement {
  readonly servers: ServerRow;
  readonly paper: Box;
  readonly cardBox: Box;
  readonly headingHeight: number;
  readonly rowHeight: number;
  /** The space for the rule, or null if it goes on the paper. */
  readonly ruleBox: Box | null;
  readonly folded: ReadonlySet<NodeId>;
  /** Returns the lane from a candidate at this point to the card. */
  readonly getLane: (id: NodeId, at: Point) => readonly [Point, Point];
}

/** Without room for labels, only a name that does not fit into its node gets one, below the lane. */
function placeLabel(
  id: NodeId,
  radius: number,
  room: number,
  h: number,
): NodeLabelPlacement | null {
  // The halo of a large node is wider than the usual gap.
  const w = room - radius - Math.max(LABEL_GAP, 0.55 * radius);
  if (w > 60) return { form: 'rows', dx: -room, dy: -h / 2, w, h, align: 'end' };
  if (getNodeIdFontPx(id, radius) > 0) return null;
  const nameWidth = estimateTextWidth(id, MIN_FONT_PX, true);
  return { form: 'small', dx: radius + 2, dy: 2, w: nameWidth, h: 16, align: 'start' };
}

export function arrangeStore(
  world: WorldView,
  view: StageViewOptions,
  store: StorePanel,
  slots: readonly Slot[],
): StoreArrangement {
  const { form, labelRoom, left, padding, headingHeight, aboveRows, room, ...sizes } = measureStore(
    world,
    view,
    store,
  );
  const isNarrow = form !== 'wide';
  const isOnTop = form === 'paperOnTop';
  const hasLabelsBelow = form === 'labelsBelow';
  const step = hasLabelsBelow
    ? Math.min(MAX_STACKED_HEIGHT, (room - LABEL_GAP) / slots.length)
    : Math.min(MAX_ROW_HEIGHT, room / slots.length);
  const spare = (room - step * slots.length) / 2;
  const top = sizes.top + spare;
  const isSingle = isSingleRecord(store);
  const rowsHeight = isOnTop ? TOP_ROW_HEIGHT : isSingle ? MAX_ROW_HEIGHT : step * slots.length;
  const rowsY = Math.max(
    sizes.paper.y + aboveRows,
    isOnTop ? 0 : sizes.top + (room - rowsHeight) / 2,
  );
  const paper = { ...sizes.paper, y: rowsY - aboveRows, h: aboveRows + rowsHeight + padding };
  const cardBox = {
    x: paper.x + padding,
    y: rowsY - headingHeight,
    w: paper.w - 2 * padding,
    h: headingHeight + rowsHeight,
  };
  const servers = sizes.layOutServers(paper.y);
  const usualRadius = Math.min(
    isNarrow ? 23 : MAX_RADIUS,
    Math.max(hasLabelsBelow ? 16 : 14, (hasLabelsBelow ? 0.2 : 0.345) * step),
  );
  const radius =
    view.chooseLayout && step >= 46 ? Math.max(TOUCH_RADIUS, usualRadius) : usualRadius;
  const below: NodeLabelPlacement = {
    form: 'rows',
    dx: -labelRoom,
    dy: radius + 2,
    w: labelRoom + radius,
    h: Math.min(step - 2.8 * radius, step / 2 - radius + LABEL_GAP + 2),
    align: 'end',
  };
  const positions = new Map(servers.positions);
  const fixedLabels = new Map<NodeId, NodeLabelPlacement | null>(world.ids.map((id) => [id, null]));
  const folded = new Set(servers.folded);
  const laneEnds = new Map<NodeId, Point>();
  for (const id of world.ids.filter((one) => !servers.positions.has(one))) {
    const own = slots.findIndex(({ node }) => node === id);
    if (own < 0) folded.add(id);
    else if (hasLabelsBelow && below.h >= LABEL_LINE_HEIGHT) fixedLabels.set(id, below);
    else fixedLabels.set(id, placeLabel(id, radius, labelRoom, Math.min(MAX_LABEL_HEIGHT, step)));
    const line = (own < 0 ? slots.indexOf(FOLD) : own) + 0.5;
    positions.set(id, { x: left + labelRoom, y: top + line * step });
    const share = line / slots.length;
    laneEnds.set(
      id,
      isOnTop
        ? { x: cardBox.x + cardBox.w * (0.65 + 0.33 * share), y: rowsY + rowsHeight }
        : { x: cardBox.x, y: rowsY + share * rowsHeight },
    );
  }
  const getLane: StoreArrangement['getLane'] = (id, at) => {
    const end = laneEnds.get(id) as Point;
    return [trimSegment(at, end, folded.has(id) ? FOLD_REACH : radius)[0], end];
  };
  const route: NodeLayout['route'] = (from, to, a, b) => {
    const [isRequest, isReply] = [laneEnds.has(from), laneEnds.has(to)];
    if (isRequest === isReply) return isRequest ? null : servers.getCourse(a, b);
    const [near, far] = isRequest ? getLane(from, a) : getLane(to, b);
    const isUnnamed = folded.has(from) || folded.has(to);
    return isRequest ? { start: near, end: far, isUnnamed } : { start: far, end: near, isUnnamed };
  };
  const radii = new Map(store.nodes.map((id) => [id, servers.radius]));
  const ruleX = left + 0.06 * (paper.x - left);
  return {
    plan: {
      ...createFixedPlan(world, view, positions, radius),
      clearance: radius + 1,
      radii,
      route,
    },
    fixedLabels,
    folded,
    keptClear: [cardBox],
    drawsNetwork: true,
    servers,
    paper,
    cardBox,
    headingHeight,
    rowHeight: isSingle ? rowsHeight : step,
    ruleBox: isNarrow
      ? null
      : { x: ruleX, y: sizes.paper.y + spare, w: paper.x - ruleX - 10, h: RULE_HEIGHT },
    getLane,
  };
}
