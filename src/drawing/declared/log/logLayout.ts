/** Places the Log and Writes cards beside or below the cluster. Where they do not fit, the plain log grid is drawn. */
import { countExpectedEntries, hasLogCards } from '../../../session/logs/logGrid';
import type { RunView } from '../../../session/types';
import { estimateTextWidth } from '../../fontMetrics';
import { chooseNodeLayout, getClusterTopology } from '../../layout/chooseNodeLayout';
import { MAX_NODES_FOR_FULL_LABELS } from '../../nodes/labelSizes';
import { MAX_LOG_COLUMNS, describeVotes } from '../../nodes/logGridMarks';
import type { RecordCardMark } from '../../records/types';
import type { Box, StageScene, StageViewOptions } from '../../types';
import { getFoldRank, listUnfolded } from '../figures';
import { createMemo } from '../frameMemo';
import type { DeclaredLayout } from '../types';
import { PADDING } from './cardFrame';
import type { LogCardPlan } from './logCard';
import { TWO_LINE_ROW_HEIGHT, buildLogCard } from './logCard';
import { END_WIDTH, MIN_TERM_WIDTH } from './logColumns';
import type { LogContent } from './logContent';
import { readLogContent } from './logContent';
import { WRITE_ROW_HEIGHT, buildFooter, buildWritesCard } from './writesCard';

const MARGIN = 4;
/** The paper around and between the cards. */
const BORDER = 8;
const [MIN_WIDTH, MAX_WIDTH] = [320, 400];
const MIN_CLUSTER = { width: 290, height: 190 };
const MAX_NAME_WIDTH = 64;
/** A larger cluster has this many rows, the last of which counts the other servers. */
const FOLDED_ROWS = 7;
const BESIDE = { heading: 32, minRow: 26, maxRow: 54, maxTermRow: 38 };
const BELOW = { heading: 20, minRow: 21, maxRow: 28, footer: 24, clusterHeight: 250 };

interface CardBoxes {
  readonly log: LogCardPlan;
  /** Null if the Log card ends with one write's row instead. */
  readonly writes: Box | null;
  readonly paper: Box | null;
  readonly cluster: Pick<StageViewOptions, 'width' | 'height'>;
}

type Needs = Pick<LogCardPlan, 'nameWidth' | 'hasWrites' | 'expected'> & {
  readonly rows: number;
  readonly minWidth: number;
};

function placeBeside(needs: Needs, { width, height }: StageViewOptions): CardBoxes | null {
  const { rows, hasWrites, minWidth } = needs;
  const most = width - MIN_CLUSTER.width - 3 * BORDER;
  const w = Math.min(most, Math.max(minWidth, Math.min(MAX_WIDTH, width / 2 - BORDER)));
  const getRowHeight = (writes: number): number =>
    (height - 2 * MARGIN - 3 * BORDER - BESIDE.heading - (writes + 1) * WRITE_ROW_HEIGHT) / rows;
  // Two lines in a cell matter more than two more writes. The votes take two rows.
  const least = getRowHeight(2) >= TWO_LINE_ROW_HEIGHT ? TWO_LINE_ROW_HEIGHT + 2 : BESIDE.minRow;
  const writeRows = hasWrites && getRowHeight(4) >= least ? 4 : 2;
  const rowHeight = Math.min(
    getRowHeight(writeRows),
    hasWrites ? BESIDE.maxRow : BESIDE.maxTermRow,
  );
  if (w < minWidth || rowHeight < BESIDE.minRow) return null;
  const [logHeight, writesHeight] = [
    BESIDE.heading + rows * rowHeight,
    (writeRows + 1) * WRITE_ROW_HEIGHT,
  ];
  const h = logHeight + writesHeight + 3 * BORDER;
  const paper = { x: width - w - 3 * BORDER, y: (height - h) / 2, w: w + 2 * BORDER, h };
  const box = { x: paper.x + BORDER, y: paper.y + BORDER, w, h: logHeight };
  return {
    log: { ...needs, box, headingHeight: BESIDE.heading, rowsHeight: rows * rowHeight },
    writes: { ...box, y: box.y + logHeight + BORDER, h: writesHeight },
    paper,
    cluster: { width: paper.x - MARGIN, height },
  };
}

/** Without writes, the plain grid says the same in less height. */
function placeBelow(needs: Needs, { width, height }: StageViewOptions): CardBoxes | null {
  const { rows, hasWrites, minWidth } = needs;
  const { heading, footer, minRow, maxRow, clusterHeight } = BELOW;
  const w = Math.min(MAX_WIDTH, width - 4 * MARGIN);
  const spare = height - clusterHeight - heading - footer;
  const rowsHeight = rows * Math.max(minRow, Math.min(maxRow, spare / rows));
  const h = heading + rowsHeight + footer;
  const box = { x: (width - w) / 2, y: height - h - 1, w, h };
  if (!hasWrites || w < minWidth || box.y < MIN_CLUSTER.height) return null;
  return {
    log: { ...needs, box, headingHeight: heading, rowsHeight },
    writes: null,
    paper: null,
    cluster: { width, height: box.y - 2 },
  };
}

/** The result does not depend on the playhead, so the cluster stays in place. */
function placeCards(run: RunView, view: StageViewOptions): CardBoxes | null {
  const { ids } = run.world;
  const expected = Math.max(countExpectedEntries(run), view.expectsWrite ? 1 : 0);
  const widest = Math.max(...ids.map((id) => estimateTextWidth(id, 16, true)));
  const nameWidth = PADDING + Math.min(MAX_NAME_WIDTH, widest) + 20;
  const termsWidth = Math.min(MAX_LOG_COLUMNS, expected) * MIN_TERM_WIDTH + END_WIDTH;
  const needs: Needs = {
    rows: ids.length > MAX_NODES_FOR_FULL_LABELS ? FOLDED_ROWS : ids.length,
    nameWidth,
    minWidth: Math.max(MIN_WIDTH, Math.ceil(nameWidth + termsWidth) + 1),
    hasWrites:
      view.expectsWrite === true ||
      run.commands.some(({ command }) => command.do === 'request' && 'put' in command.op),
    expected,
  };
  return placeBeside(needs, view) ?? placeBelow(needs, view);
}

function drawCards(
  run: RunView,
  view: StageViewOptions,
  content: LogContent,
  { log, writes }: CardBoxes,
  { nodes }: StageScene,
): readonly RecordCardMark[] {
  const { world } = run;
  const { servers, leader } = content;
  const places = servers.length > MAX_NODES_FOR_FULL_LABELS ? FOLDED_ROWS : servers.length;
  const shown = listUnfolded(servers, places, ({ node }) => getFoldRank(world, view, node));
  const card = buildLogCard(world, content, log, { shown, nodes, selected: view.selected });
  const votes = leader === undefined || !log.hasWrites ? describeVotes(run) : [];
  if (writes !== null) {
    const isEmpty = !log.hasWrites && votes.length === 0;
    return isEmpty ? [card] : [card, buildWritesCard(writes, content.writes, votes)];
  }
  const y = log.box.y + log.headingHeight + log.rowsHeight;
  const footer = buildFooter({ ...log.box, y, h: BELOW.footer }, content.writes, votes);
  return [
    {
      ...card,
      shapes: [...card.shapes, ...footer.shapes],
      texts: [...card.texts, ...footer.texts],
    },
  ];
}

const boxesMemo = createMemo<CardBoxes | null>();
const cardsMemo = createMemo<readonly RecordCardMark[]>();

export const logLayout: DeclaredLayout = (run, view) => {
  // In a lesson, the first entry must not move the nodes.
  const isDue =
    view.expectsWrite ||
    ((!view.chooseLayout || countExpectedEntries(run) > 0) && hasLogCards(run));
  const content = isDue && !view.isBare && !view.isPanel ? readLogContent(run) : null;
  if (content === null) return null;
  const { width, height, expectsWrite } = view;
  const inputs = [run.scenario, run.revision, run.commands.length, width, height, expectsWrite];
  const boxes = boxesMemo(run, inputs, () => placeCards(run, view));
  if (boxes === null) return null;
  const { log, paper, cluster } = boxes;
  return {
    key: `log ${cluster.width} ${cluster.height}`,
    arrange: () => ({
      plan: (view.chooseLayout ?? chooseNodeLayout)(getClusterTopology(run), {
        ...view,
        ...cluster,
        fullSize: view,
      }),
      cluster,
      keptClear: [paper ?? log.box],
      hasLogCard: true,
    }),
    draw: (_, scene) => {
      const crowns = scene.nodes.filter(({ seated }) => seated).map(({ id }) => id);
      const drawn = [content, view.selected, view.gathered.join(), crowns.join()];
      const cards = cardsMemo(boxes, drawn, () => drawCards(run, view, content, boxes, scene));
      const box = paper && (cards.length > 1 ? paper : { ...paper, h: log.box.h + 2 * BORDER });
      return { cards, panels: box ? [{ box, texts: [] }] : [], hasLogCard: true };
    },
  };
};
