/** The layout of a workload that declares `panels`: callers, the cluster, and then the panels. */
import type { HistoryRow } from '../../../engine/protocol';
import { listSidePanels } from '../../../session/sidePanels';
import { buildPanelMark } from '../../records/panelMarks';
import { BANNER_HEIGHT, buildRecordCardMark } from '../../records/recordCardMarks';
import type { NodeDrawingData, StageScene } from '../../types';
import { foldServers } from '../store/serverRow';
import { addSmallStore, arrangeSmallStore } from '../store/smallStore';
import { getStore } from '../store/storeCard';
import type { DeclaredLayout } from '../types';
import { amendLabel } from './amendLabel';
import { arrangeCluster } from './arrangeCluster';
import { listFocusedNodes } from './candidateLabels';
import { MARGIN, layOutPanels } from './panelBoxes';
import { drawRowTies } from './rowTies';

const STORE_HEIGHT = 100;
/** With less height than this below it, a store shows only its servers. */
const MIN_HEIGHT_BELOW_STORE = 140;
/** What each candidate beyond the fifth adds to the height of the disc. */
const HEIGHT_PER_CANDIDATE = 8;

function selectRows(rows: readonly HistoryRow[], count: number): readonly HistoryRow[] {
  const kept = rows.toSorted((a, b) => Number(!!a.tie) - Number(!!b.tie)).slice(-count);
  return rows.filter((row) => kept.includes(row));
}

export const panelLayout: DeclaredLayout = (run, view) => {
  const panels = listSidePanels(run);
  const card = panels[0]?.card;
  if (card === undefined) return null;
  const { world } = run;
  const { words } = view;
  const declared = getStore(run);
  // Where the store's own servers are the candidates, they form the disc.
  const store = declared?.nodes.some((id) => world.node(id).candidate) ? undefined : declared;
  const crowd = Math.max(0, world.candidates.length - 5) * HEIGHT_PER_CANDIDATE;
  const boxes = layOutPanels(panels, view, crowd + (store ? STORE_HEIGHT : 0));
  const storeBox = { x: MARGIN, y: MARGIN, w: boxes.free.w - 2 * MARGIN };
  const servers = store ? foldServers(world, view, store, storeBox.w) : [];
  const wanted = store && arrangeSmallStore(store, storeBox, undefined, servers);
  const small =
    wanted && wanted.box.h + MIN_HEIGHT_BELOW_STORE + crowd / 2 <= boxes.free.h
      ? wanted
      : undefined;
  const rows = selectRows(card.rows, boxes.card?.rows ?? card.rows.length);
  const focused = listFocusedNodes(
    run,
    view,
    rows.flatMap(({ tie, owner }) => (tie ? owner : [])),
  );

  const drawCard = (cluster: Pick<StageScene, 'nodes' | 'table'>): Partial<StageScene> => {
    if (boxes.card === null) return {};
    const { box, headingHeight } = boxes.card;
    const rowHeight = (box.h - headingHeight - (card.alarm ? BANNER_HEIGHT : 0)) / boxes.card.rows;
    const mark = buildRecordCardMark(run, card, { box, headingHeight, rowHeight, rows }, words);
    return {
      cards: [mark],
      ...(boxes.isBeside && { figures: drawRowTies(rows, mark, cluster, words) }),
    };
  };

  return {
    key: `${servers.join(' ')};${focused.join(' ')}`,
    arrange: () =>
      arrangeCluster(run, view, {
        panels,
        boxes,
        servers: store?.nodes ?? [],
        store: small,
        focused,
      }),
    draw: (_, usual) => {
      const onPaper = new Map(boxes.papers.flatMap(({ positions }) => positions));
      const nodes = usual.nodes.map((node): NodeDrawingData => ({
        ...node,
        label: amendLabel(node, rows, words),
        // The panel's title replaces the icon.
        kind: onPaper.has(node.id) ? 'store' : node.kind,
      }));
      const scene: StageScene = {
        ...usual,
        nodes,
        panels: boxes.papers.map((paper, index) => buildPanelMark(panels[index]!, paper, words)),
        centerText: null,
        ...drawCard({ nodes, table: usual.table }),
      };
      return store && small ? addSmallStore(run, view, store, small, scene) : scene;
    },
  };
};
