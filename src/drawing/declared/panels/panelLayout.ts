/** The layout of a workload that declares `panels`: callers, the cluster, and then the panels. */
import type { HistoryRow, SidePanel } from '../../../engine/protocol';
import { listSidePanels } from '../../../measure/sidePanels';
import type { RunView } from '../../../session/types';
import type { FigureMarks } from '../../figureTypes';
import { buildPanelMark } from '../../records/panelMarks';
import { BANNER_HEIGHT, buildRecordCardMark } from '../../records/recordCardMarks';
import { formatRecordText, stackTexts } from '../../records/recordTexts';
import type { Box, NodeDrawingData, StageScene, StageViewOptions } from '../../types';
import { createMemo, oncePerEvent } from '../frameMemo';
import { foldServers } from '../store/serverRow';
import { addSmallStore, arrangeSmallStore } from '../store/smallStore';
import { getStore } from '../store/storeCard';
import type { DeclaredLayout } from '../types';
import { amendLabel } from './amendLabel';
import { arrangeCluster, getAreaBelow } from './arrangeCluster';
import { listFocusedNodes } from './candidateLabels';
import { MARGIN, layOutPanels } from './panelBoxes';
import { keepCutsOffPanels } from './panelCuts';
import { drawRowTies } from './rowTies';

const STORE_HEIGHT = 100;
/** With less height than this below it, a store shows only its servers. */
const MIN_HEIGHT_BELOW_STORE = 140;
/** What each candidate beyond the fifth adds to the height of the disc. */
const HEIGHT_PER_CANDIDATE = 8;

const getPanels = oncePerEvent(listSidePanels);
const getContent = oncePerEvent((run) => JSON.stringify(getPanels(run)));
const paperMemo = createMemo<Pick<StageScene, 'panels' | 'cards'>>();
const figureMemo = createMemo<FigureMarks>();

/** The tied rows explain one another, so one more of them is squeezed in. */
function selectRows(rows: readonly HistoryRow[], places: number): readonly HistoryRow[] {
  const count = rows.filter(({ tie }) => tie).length > places ? places + 1 : places;
  const kept = rows.toSorted((a, b) => Number(!!a.tie) - Number(!!b.tie)).slice(-count);
  return rows.filter((row) => kept.includes(row));
}

function drawSummary(
  { card, details }: SidePanel,
  free: Box,
  { height, words }: StageViewOptions,
): FigureMarks {
  const text = formatRecordText(card?.alarm ?? details[0], words);
  const texts = stackTexts(
    { ...free, y: free.h, h: height - free.h },
    {
      text,
      fontPx: 14,
      align: 'middle',
      isBold: !!card?.alarm,
      tone: card?.alarm ? 'alarm' : 'muted',
    },
  );
  return { lines: [], tags: [], texts };
}

/** Decides what fits: the panels, the store, the card's rows and the large labels. */
function divideSpace(
  run: RunView,
  view: StageViewOptions,
  panels: readonly SidePanel[],
  allRows: readonly HistoryRow[],
) {
  const { world } = run;
  const declared = getStore(run);
  // Where the store's own servers are the candidates, they form the disc.
  const store = declared?.nodes.some((id) => world.node(id).candidate) ? undefined : declared;
  const crowd = Math.max(0, world.candidates.length - 5) * HEIGHT_PER_CANDIDATE;
  const boxes = layOutPanels(panels, view, crowd + (store ? STORE_HEIGHT : 0));
  const storeBox = { x: MARGIN, y: MARGIN, w: boxes.free.w - 2 * MARGIN };
  const servers = store ? foldServers(world, view, store, storeBox.w) : [];
  const wanted = store && arrangeSmallStore(store, storeBox, servers);
  const small =
    wanted && wanted.box.h + MIN_HEIGHT_BELOW_STORE + crowd / 2 <= boxes.free.h
      ? wanted
      : undefined;
  const rows = selectRows(allRows, boxes.card?.rows ?? allRows.length);
  const focused = listFocusedNodes(
    run,
    view,
    rows.flatMap(({ tie, owner }) => (tie ? owner : [])),
  );
  const onPaper = new Map(boxes.papers.flatMap(({ positions }) => positions));
  return { store, boxes, servers, small, rows, focused, onPaper };
}

const spaceMemo = createMemo<ReturnType<typeof divideSpace>>();

export const panelLayout: DeclaredLayout = (run, view) => {
  const panels = getPanels(run);
  const card = panels[0]?.card;
  if (card === undefined) return null;
  const { world } = run;
  const { words } = view;
  const inputs = [panels, view.width, view.height, view.isBare, view.selected, ...view.gathered];
  const { store, boxes, servers, small, rows, focused, onPaper } = spaceMemo(run, inputs, () =>
    divideSpace(run, view, panels, card.rows),
  );

  const drawCards = (): StageScene['cards'] => {
    if (boxes.card === null) return [];
    const { headingHeight, box: room } = boxes.card;
    const head = headingHeight + (card.alarm ? BANNER_HEIGHT : 0);
    const rowHeight = (room.h - head) / Math.max(boxes.card.rows, rows.length);
    const box = { ...room, h: head + Math.max(1, rows.length) * rowHeight };
    return [buildRecordCardMark(run, card, { box, headingHeight, rowHeight, rows }, words)];
  };
  /** The card and its paper are only as high as the rows need. Their room stays, so that no node moves. */
  const drawPapers = (): Pick<StageScene, 'panels' | 'cards'> => {
    const cards = drawCards();
    const spare = (boxes.card?.box.h ?? 0) - (cards[0]?.box.h ?? 0);
    const papers = boxes.papers.map(({ box, textBox }, at) =>
      buildPanelMark(panels[at]!, { box: { ...box, h: box.h - (at ? 0 : spare) }, textBox }, words),
    );
    return { panels: papers, cards };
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
    draw: (arrangement, usual, at) => {
      const nodes = usual.nodes.map((node): NodeDrawingData => {
        const label = amendLabel(node, rows, words);
        if (label !== node.label) return { ...node, label };
        // The panel's title replaces the icon.
        return onPaper.has(node.id) ? { ...node, kind: 'store' } : node;
      });
      const papers = paperMemo(arrangement, [getContent(run), words], drawPapers);
      const [mark] = papers.cards;
      const figures = figureMemo(
        arrangement,
        [papers, at, ...nodes.map(({ glyph }) => glyph)],
        () =>
          mark
            ? drawRowTies(
                boxes.isBeside ? rows : [],
                mark,
                { nodes, table: usual.table },
                getAreaBelow(small, boxes.free),
                words,
              )
            : drawSummary(panels[0]!, boxes.free, view),
      );
      const scene: StageScene = {
        ...usual,
        ...papers,
        ...keepCutsOffPanels(world, usual, boxes.free),
        nodes,
        figures,
        centerText: null,
      };
      return store && small ? addSmallStore(run, view, store, small, scene) : scene;
    },
  };
};
