/** A store that has shrunk to its servers and its leading row, above the candidates. */
import type { NodeId, StorePanel } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import { trimSegment } from '../../geometry';
import type { NodeLayout } from '../../layout/nodeLayout';
import { buildPanelMark } from '../../records/panelMarks';
import type { Box, NodeDrawingData, Point, StageScene, StageViewOptions } from '../../types';
import { areApart, buildTear } from '../figures';
import type { ServerRow } from './serverRow';
import { drawServerRow, fitServerMessage, layOutServerRow } from './serverRow';
import { buildStoreCard } from './storeCard';
import { getConnection, getLaneStyle } from './storeLanes';

const PADDING = 7;
const ROW_HEIGHT = 36;
const MIN_CARD_WIDTH = 290;
const MAX_CARD_WIDTH = 400;
/** More lanes than this would hide the candidates. */
const MAX_PARTITIONED_LANES = 5;

export interface SmallStoreArrangement {
  readonly box: Box;
  readonly cardBox: Box;
  readonly row: ServerRow;
  readonly positions: ReadonlyMap<NodeId, Point>;
  readonly radii: ReadonlyMap<NodeId, number>;
  readonly fixedLabels: ReadonlyMap<NodeId, null>;
  /** Null for a link without a server. */
  readonly route: NonNullable<NodeLayout['route']>;
}

/** The card shows the timers that matter, except those of servers that need a leader. It shows no votes. */
export const hideIdleRings = (
  { nodes: servers, leader }: StorePanel,
  nodes: readonly NodeDrawingData[],
): readonly NodeDrawingData[] =>
  nodes.map((node) =>
    node.ring === null ||
    node.ring.kind === 'voters' ||
    (leader === null && servers.includes(node.id))
      ? node
      : { ...node, ring: null },
  );

/** A lane leads up to the paper's lower edge. */
function getLane({ x, y, w, h }: Box, at: Point, radius: number): readonly [Point, Point] {
  const end = { x: Math.max(x + 24, Math.min(x + w - 24, at.x)), y: y + h };
  return [trimSegment(at, end, radius)[0], end];
}

/** The row goes beside the servers if it fits. `nodeRadius` is that of the candidates. */
export function arrangeSmallStore(
  { nodes: servers }: StorePanel,
  { x, y, w }: Omit<Box, 'h'>,
  shown: readonly (NodeId | null)[],
  nodeRadius = 24,
): SmallStoreArrangement {
  const free = w - 122 - 54 * shown.length - PADDING;
  const beside = free < MIN_CARD_WIDTH ? 0 : Math.min(MAX_CARD_WIDTH, free);
  const row = layOutServerRow(
    servers,
    shown,
    { x, y, w: beside ? w - beside - PADDING : w },
    'small',
  );
  const cardBox = beside
    ? { x: x + row.box.w, y: y + PADDING, w: beside, h: row.box.h - 2 * PADDING }
    : { x: x + PADDING, y: y + row.box.h, w: w - 2 * PADDING, h: ROW_HEIGHT };
  const box = { x, y, w, h: cardBox.y + cardBox.h + PADDING - y };
  return {
    box,
    cardBox,
    row,
    positions: row.positions,
    radii: new Map(servers.map((id) => [id, row.radius])),
    fixedLabels: new Map(servers.map((id) => [id, null])),
    route: (from, to, a, b) => {
      const [isReply, isRequest] = [servers.includes(from), servers.includes(to)];
      if (isReply === isRequest) return isReply ? row.getCourse(a, b) : null;
      const [near, far] = getLane(box, isRequest ? a : b, nodeRadius);
      return isRequest ? { start: near, end: far } : { start: far, end: near };
    },
  };
}

/** Returns the scene with the store added. Only the holder and candidates that are cut off get a lane. */
export function addSmallStore(
  run: RunView,
  view: StageViewOptions,
  store: StorePanel,
  { box, cardBox, row }: SmallStoreArrangement,
  scene: StageScene,
): StageScene {
  const { card, nodes: ids } = store;
  const servers = drawServerRow(run, view, store, row, scene.nodes);
  const rows = [
    card.rows.findLast(({ isShared }) => isShared) ??
      card.rows.find(({ status }) => status === 'leading') ??
      [],
  ].flat();
  const getServer = (id: NodeId): NodeId =>
    getConnection(run, store, id).server ?? store.leader ?? (ids[0] as NodeId);
  const partitioned = (run.world.groups.length > 1 ? scene.nodes : [])
    .filter(
      ({ id, candidate }) =>
        (candidate || !run.algorithm.workload) &&
        !ids.includes(id) &&
        areApart(run.world, id, getServer(id)),
    )
    .slice(0, MAX_PARTITIONED_LANES);
  const lanes = scene.nodes
    .filter(
      (node) =>
        (node.id === rows[0]?.owner && !ids.includes(node.id)) || partitioned.includes(node),
    )
    .map((node) => ({
      ...getLaneStyle(run, store, node.id),
      points: getLane(box, node, node.radius),
    }));
  const { lines = [], tags = [], texts = [] } = scene.figures ?? {};
  const hasNoServer = (...ends: NodeId[]): boolean => ends.every((id) => !ids.includes(id));
  return {
    ...scene,
    nodes: hideIdleRings(store, scene.nodes),
    messages: scene.messages.map((mark) => fitServerMessage(store, mark)),
    panels: [...scene.panels, buildPanelMark(store, { box, textBox: row.textBox }, view.words)],
    cards: [
      ...scene.cards,
      buildStoreCard(run, card, { box: cardBox, rows, headingHeight: 0 }, view.words),
    ],
    figures: {
      lines: [...servers.lines, ...lanes, ...lines],
      tags: [...servers.tags, ...tags],
      texts,
    },
    ties: scene.ties.filter(({ from, to }) => hasNoServer(from, to)),
    links: [...scene.links.filter(({ a, b }) => hasNoServer(a, b)), ...servers.links],
    partitionBorder: [
      ...scene.partitionBorder,
      ...servers.tears,
      ...partitioned.map((node) => buildTear(...getLane(box, node, node.radius))),
    ],
  };
}
