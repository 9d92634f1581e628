/** Explains the symbols of some panels, in one or two lines. */
import { LEGEND_ENTRY_ORDER } from '../../drawing/legend/buildLegend';
import { layoutLegendEntries } from '../../drawing/legend/legendLayout';
import type { LegendKey } from '../../drawing/legend/legendSymbolIds';
import { formatLegendEntry } from '../../drawing/legend/legendText';
import { estimateTextWidth } from '../../drawing/fontMetrics';
import { formatNode } from '../../lib/nodeNames';
import { LegendIcon, getLegendIconWidth } from '../../render/LegendIcon';
import { renderReactToSvgTree } from '../reactToSvg';
import type { SvgDrawing } from '../svgDocument';
import { SvgNode, appendSvgNode, getChildElements } from '../svgTree';
import type { PanelFigure } from './drawPanelFigure';
import { ELECTION_COLORS } from './selectTrail';
import type { PanelSource, Size } from './storyboardTypes';

const FONT_PX = 13;
const GAP = 16;
const ICON_GAP = 4;
/** The heights of a single line, and of each of two. */
const LINE_HEIGHTS = [30, 16];

/** The arrows and the nodes' colors come first, since no caption explains them. */
const FIRST: readonly LegendKey[] = [
  'flying',
  'delivered',
  'undelivered',
  'timeout',
  'cells',
  'asking',
  'electing',
  'waiting',
  'acting',
];
/** The captions name these, or they explain themselves. */
const OBVIOUS = /^(?:leader|split|crashed|partition|light|tally|ringStep|kind\..*)$/;

function drawIcon(key: LegendKey, initial: string): SvgNode {
  const wrapper = new SvgNode('g');
  renderReactToSvgTree(wrapper, LegendIcon({ of: key, initial, dots: false }));
  const icon = new SvgNode('g');
  // The entry positions the icon, so it needs no `svg` of its own.
  for (const child of getChildElements(wrapper).flatMap(getChildElements)) icon.appendChild(child);
  return icon;
}

interface Entry {
  readonly text: string;
  readonly icon: SvgNode;
  readonly iconWidth: number;
}

function createArrowEntry(key: LegendKey, text: string, classes: string): Entry {
  const icon = drawIcon(key, '');
  const [arrow] = getChildElements(icon).flatMap(getChildElements);
  arrow!.attribs['class'] = arrow!.attribs['class']!.replace('fig--quiet', classes);
  return { text, icon, iconWidth: getLegendIconWidth(key) };
}

function listEntries(
  { run, formatter: { t, words } }: PanelSource,
  figures: readonly PanelFigure[],
): readonly Entry[] {
  const initiators = (figures[0]?.elections ?? []).map((event) => run.trace.event(event).actor!);
  const elections = initiators.map((id, at) => {
    const key = initiators.indexOf(id) < at ? 'storyboard.electionAgain' : 'storyboard.election';
    const classes = `fig--${ELECTION_COLORS[at]} fig--election-${at}`;
    return createArrowEntry('delivered', t(key, { node: formatNode(id) }), classes);
  });
  const symbolEntries = [...new Set([...FIRST, ...LEGEND_ENTRY_ORDER])].flatMap((key) => {
    const { symbols } = figures.find((one) => one.symbols.unlabeled.includes(key)) ?? {};
    const isShown = key === 'delivered' && elections.length > 0;
    if (symbols === undefined || OBVIOUS.test(key) || isShown) return [];
    const initial = symbols.legendInitials[key] ?? '';
    const text = formatLegendEntry(key, symbols, run.algorithm, t, words, 'short');
    return { key, text, icon: drawIcon(key, initial), iconWidth: getLegendIconWidth(key, initial) };
  });
  const at = 1 + symbolEntries.findLastIndex(({ key }) => key === 'flying' || key === 'delivered');
  const replies = figures.some(({ hasReplies }) => hasReplies)
    ? [createArrowEntry('flying', t('stepsImage.reply'), 'fig--quiet fig--reply')]
    : [];
  const all = [...elections, ...symbolEntries.slice(0, at), ...replies, ...symbolEntries.slice(at)];
  return all.filter((one) => one === all.find(({ text }) => text === one.text));
}

/** Entries for which the lines have no room are left out. */
function breakIntoLines(entries: readonly Entry[], width: number) {
  const widths = entries.map(
    (one) => one.iconWidth + ICON_GAP + estimateTextWidth(one.text, FONT_PX),
  );
  const places = layoutLegendEntries(widths, { width, lines: LINE_HEIGHTS.length, gap: GAP });
  return places.map((place) => ({ ...entries[place.index]!, ...place }));
}

/** Returns null if there is nothing to explain. */
export function drawPanelLegend(
  source: PanelSource,
  figures: readonly PanelFigure[],
  { width, height }: Size,
): SvgDrawing | null {
  const all = listEntries(source, figures);
  if (all.length === 0) return null;
  const widest = breakIntoLines(all, width);
  // Two lines are about equally long.
  const shares = widest.at(-1)!.line > 0 ? [0.6, 0.7, 0.8, 0.9] : [];
  const entries =
    shares
      .map((share) => breakIntoLines(all, share * width))
      .find(({ length }) => length === all.length) ?? widest;
  const lineHeight = LINE_HEIGHTS[entries.at(-1)!.line]!;
  const shape = new SvgNode('g', { class: 'stage-svg' });
  const group = appendSvgNode(shape, 'g', { class: 'legend' });
  for (const { text, icon, iconWidth, x, line } of entries) {
    const y = (line + 0.5) * lineHeight;
    // Two lines have less room for their icons.
    const scale = lineHeight < LINE_HEIGHTS[0]! ? ' scale(0.85)' : '';
    icon.setAttribute('transform', `translate(${Math.round(x + iconWidth / 2)} ${y})${scale}`);
    group.appendChild(icon);
    const at = { x: Math.round(x + iconWidth + ICON_GAP), y: y + 4.5 };
    appendSvgNode(group, 'text', { ...at, 'font-size': FONT_PX, fill: 'var(--muted)' }, text);
  }
  const texts = entries.map(({ text }) => text).join(', ');
  const text = source.formatter.t('storyboard.legend', { entries: texts });
  return { shape, width, height, title: '', text };
}
