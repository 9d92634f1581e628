/** A store as a replicated state machine: the candidates on top, and each server above its own log and table. */
import type { NodeId, StorePanel } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import { trimSegment } from '../../geometry';
import { CROWN_REACH } from '../../layout/nodeSizes';
import type { Box, Point, StageScene, StageViewOptions } from '../../types';
import { areApart, buildLink, buildTear, createFixedPlan } from '../figures';
import { createMemo } from '../frameMemo';
import type { LayoutFrame } from '../types';
import { buildReplicaCard, countLogRows } from './replicaCard';
import type { ServerRow } from './serverRow';
import { drawServerRow, fitServerMessage, getServerCourse } from './serverRow';
import { hideIdleRings } from './smallStore';
import { getStore } from './storeCard';
import { getConnection, getLaneStyle } from './storeLanes';

const MARGIN = 2;
const [MIN_COLUMN_WIDTH, MAX_COLUMN_WIDTH] = [100, 250];
const MAX_HEIGHT = 580;
const MIN_CANDIDATE_SPACING = 50;
const MIN_LOG_ROWS = 2;

const spreadNodes = (ids: readonly NodeId[], { x, w }: Box, y: number): [NodeId, Point][] =>
  ids.map((id, at) => [id, { x: x + ((at + 0.5) * w) / ids.length, y }]);

/** The row's box is the paper, which also holds the cards. */
function measureColumns({ nodes }: StorePanel, { width, height }: StageViewOptions) {
  const spacing = Math.min(MAX_COLUMN_WIDTH, (width - 2 * MARGIN) / nodes.length);
  const [w, h] = [spacing * nodes.length, Math.min(MAX_HEIGHT, height - 2 * MARGIN)];
  const [radius, rolePx] = h > 440 ? [24, 15] : h > 300 ? [20, 13] : [16, 0];
  const candidatesY = (height - h) / 2 + radius * CROWN_REACH;
  const y = candidatesY + radius + Math.max(4, (h - 290) / 6);
  const box = { x: (width - w) / 2, y, w, h: (height + h) / 2 - y };
  const serversY = y + 1.5 * radius;
  const row: ServerRow = {
    box,
    textBox: box,
    radius,
    rolePx,
    spacing,
    positions: new Map(spreadNodes(nodes, box, serversY)),
    folded: [],
    getCourse: (a, b) => getServerCourse(a, b, { radius, spacing, above: radius / 2 }),
  };
  const top = serversY + radius + Math.max(6, 1.8 * rolePx);
  const inset = (spacing - 80) / 14;
  const cardBoxes = nodes.map((_, at) => ({
    x: box.x + at * spacing + inset,
    y: top,
    w: spacing - 2 * inset,
    h: y + box.h - top - 10,
  }));
  return { row, candidatesY, cardBoxes };
}

/** Joins the servers, and each candidate to the server that it uses. */
function drawLines(
  run: RunView,
  view: StageViewOptions,
  store: StorePanel,
  row: ServerRow,
  { nodes }: StageScene,
): Partial<StageScene> {
  const servers = drawServerRow(run, view, store, row, nodes);
  const [lines, links, tears] = [[...servers.lines], [...servers.links], [...servers.tears]];
  for (const node of nodes.filter(({ id }) => !store.nodes.includes(id))) {
    const { server: serverId } = getConnection(run, store, node.id);
    const server = nodes.find(({ id }) => id === serverId);
    if (server === undefined) continue;
    const points = trimSegment(node, server, row.radius);
    const link = buildLink(run, view, node.id, server.id, ...points);
    const { tone, isDashed = false } = getLaneStyle(run, store, node.id);
    links.push({ ...link, carries: [node.id] });
    if (link.state === 'whole' || link.crossesPartition) lines.push({ tone, isDashed, points });
    if (areApart(run.world, node.id, server.id)) tears.push(buildTear(...points));
  }
  return { figures: { lines, tags: [], texts: servers.texts }, links, partitionBorder: tears };
}

const cardsMemo = createMemo<StageScene['cards']>();

/** Applies if the scenario's view asks for it, and the columns fit. */
export function replicaLayout(run: RunView, view: StageViewOptions): LayoutFrame | null {
  const { world, scenario, algorithm } = run;
  const { replica } = algorithm.presentation;
  if (!scenario.view?.replicas || !replica || view.isBare) return null;
  const store = getStore(run)!;
  const replicas = store.nodes.map((id) => replica(world, id));
  const candidates = world.ids.filter((id) => !store.nodes.includes(id));
  const { row, candidatesY, cardBoxes } = measureColumns(store, view);
  const fits =
    row.spacing >= MIN_COLUMN_WIDTH &&
    row.box.w >= candidates.length * MIN_CANDIDATE_SPACING &&
    countLogRows(cardBoxes[0]!.h, replicas[0]!) >= MIN_LOG_ROWS;
  if (!fits) return null;
  const longestLog = Math.max(...replicas.map(({ lastIndex }) => lastIndex));
  const buildCards = (): StageScene['cards'] =>
    store.nodes.map((id, at) => {
      const place = { box: cardBoxes[at]!, longestLog, isUp: world.node(id).up };
      return buildReplicaCard(replicas[at]!, place, view.words);
    });
  return {
    key: 'replicas',
    arrange: () => {
      const positions = [...spreadNodes(candidates, row.box, candidatesY), ...row.positions];
      return {
        plan: {
          ...createFixedPlan(world, view, new Map(positions), row.radius),
          obstacles: cardBoxes,
          route: (from, to, a, b) =>
            row.positions.has(from) && row.positions.has(to) ? row.getCourse(a, b) : null,
        },
        fixedLabels: new Map(world.ids.map((id) => [id, null])),
        keptClear: cardBoxes,
        drawsNetwork: true,
      };
    },
    draw: (layout, scene) => ({
      ...drawLines(run, view, store, row, scene),
      nodes: hideIdleRings(store, scene.nodes),
      messages: scene.messages.map((mark) => fitServerMessage(store, mark)),
      panels: [{ box: row.box, texts: [] }],
      cards: cardsMemo(run, [store, layout, view.words], buildCards),
    }),
  };
}
