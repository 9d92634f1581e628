/** The layout of a coordination service: its servers above its card, and each candidate level with its row. */
import type { StorePanel } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import { MIN_FONT_PX, estimateTextWidth } from '../../fontMetrics';
import { buildPanelMark } from '../../records/panelMarks';
import { formatRecordText } from '../../records/recordTexts';
import type { Box, StageScene, StageViewOptions, TextMark } from '../../types';
import { mergeFoldedMessages } from '../figures';
import { createMemo } from '../frameMemo';
import type { LayoutFrame } from '../types';
import { getCompactStoreFrame } from './compactStoreLayout';
import { drawServerRow, fitServerMessage } from './serverRow';
import { hideIdleRings } from './smallStore';
import { buildStoreCard, getStore } from './storeCard';
import type { StoreArrangement } from './storeGeometry';
import { arrangeStore, isSingleRecord, measureStore } from './storeGeometry';
import { LaneMarks } from './storeLanes';
import type { Slot } from './storeSlots';
import { foldSlots, listSlots } from './storeSlots';

const MIN_PANEL_WIDTH_FOR_RULE = 800;

/** A smaller view has no room for the rows. */
const MIN_SIZE = { width: 310, height: 240 };

function buildRuleTexts(texts: readonly string[], { x, y, w }: Box): readonly TextMark[] {
  return texts.flatMap((text, line) => {
    const isBold = line === 0;
    const fontPx = Math.min(isBold ? 22 : 16, Math.floor(w / estimateTextWidth(text, 1, isBold)));
    return fontPx < MIN_FONT_PX ? [] : [{ text, x, y: y + 19 + 27 * line, fontPx, isBold }];
  });
}

/** Draws the marks that stay the same between two events. */
function drawPaperAndLines(
  run: RunView,
  view: StageViewOptions,
  store: StorePanel,
  slots: readonly Slot[],
  layout: StoreArrangement,
  scene: StageScene,
): Partial<StageScene> {
  const { paper, ruleBox, folded } = layout;
  const { words } = view;
  const servers = drawServerRow(run, view, store, layout.servers, scene.nodes);
  const lanes = new LaneMarks(run, view, store, slots, layout);
  for (const node of scene.nodes)
    if (!store.nodes.includes(node.id)) lanes.addCandidate(node.id, node, scene);
  const hiddenIds = [...folded].filter((id) => !store.nodes.includes(id));
  const foldAt = layout.plan.positions.get(hiddenIds[0] ?? '');
  if (foldAt) lanes.addFold(hiddenIds, foldAt);
  const { centerText } = run.algorithm.presentation;
  const rule = centerText ? [words(centerText.title), words(centerText.detail)] : [];
  const { textBox } = layout.servers;
  const titleWidth =
    store.nodes.length > 1
      ? estimateTextWidth(formatRecordText(store.title, words), 18, true) + 12
      : 0;
  const isRuleOnPaper =
    ruleBox === null &&
    rule[0] &&
    titleWidth + estimateTextWidth(rule[0], MIN_FONT_PX) <= textBox.w;
  // Each small panel of a storyboard would repeat the rule.
  const omitsRule = view.isPanel && view.width < MIN_PANEL_WIDTH_FOR_RULE;
  const panel = isRuleOnPaper ? { ...store, details: rule.slice(0, 1) } : store;
  return {
    panels: [buildPanelMark(panel, { box: paper, textBox }, words)],
    figures: {
      lines: [...servers.lines, ...lanes.lines, ...lanes.arrows],
      tags: [...servers.tags, ...lanes.tags],
      texts: [...(ruleBox && !omitsRule ? buildRuleTexts(rule, ruleBox) : []), ...servers.texts],
    },
    links: [...servers.links, ...lanes.links],
    partitionBorder: [...servers.tears, ...lanes.tears],
  };
}

const linesMemo = createMemo<Partial<StageScene>>();
const frameMemo = createMemo<LayoutFrame>();

function createFrame(run: RunView, view: StageViewOptions, store: StorePanel): LayoutFrame {
  const { world } = run;
  if (view.isBare || view.width < MIN_SIZE.width || view.height < MIN_SIZE.height)
    return getCompactStoreFrame(run, view, store);
  const all = listSlots(world, store, isSingleRecord(store) ? [] : store.card.rows);
  const { places, foldedPlaces, shownServers } = measureStore(world, view, store);
  const slots = foldSlots(world, view, store, all, all.length > places ? foldedPlaces : places);
  const rows = isSingleRecord(store) ? store.card.rows : slots.flatMap(({ row }) => row ?? []);
  const folded = store.card.rows.length - rows.length;
  const frame: LayoutFrame<StoreArrangement> = {
    key: [...shownServers, ...slots.map(({ row, node }) => node ?? (row ? '-' : '+'))].join(' '),
    arrange: () => arrangeStore(world, view, store, slots),
    draw: (layout, scene, positions) => {
      const { cardBox: box, headingHeight, rowHeight } = layout;
      return {
        ...linesMemo(run, [frame, positions], () =>
          drawPaperAndLines(run, view, store, slots, layout, scene),
        ),
        nodes: hideIdleRings(store, scene.nodes),
        messages: mergeFoldedMessages(scene.messages, layout.folded).map((mark) =>
          fitServerMessage(store, mark.form === 'tick' ? { ...mark, isOnLine: true } : mark),
        ),
        cards: [
          buildStoreCard(
            run,
            store.card,
            { box, rows, folded, headingHeight, rowHeight },
            view.words,
          ),
        ],
      };
    },
  };
  return frame;
}

export function storeLayout(run: RunView, view: StageViewOptions): LayoutFrame | null {
  const store = getStore(run);
  if (store === undefined) return null;
  const { width, height, isBare, chooseLayout, selected, gathered, pickedLink, words } = view;
  const inputs = [
    store,
    width,
    height,
    isBare,
    view.isPanel,
    chooseLayout,
    selected,
    gathered,
    pickedLink,
    words,
  ];
  return frameMemo(run, inputs, () => createFrame(run, view, store));
}
