/**
 * Finds the symbols that are currently drawn in the cluster view, so that the legend explains
 * exactly those. The results are translation keys, which the UI translates.
 */
import { getNodeLabelBoxes } from './boundingBoxes';
import { isNodeNumberVisible } from './nodeValueLabels';
import type { LegendKey } from './legendSymbolIds';
import type { MessageDrawingData, NodeDrawingData, NodeRingMark, StageScene } from './types';

/** The symbols that the legend explains for one frame of the cluster view. */
export interface StageLegendContent {
  readonly legend: readonly LegendKey[];
  /** Algorithm-specific text keys that replace the generic legend text. */
  readonly legendWords: { readonly [K in LegendKey]?: string };
  /** Sample text to draw on each legend icon: a message initial, a number or a node name. */
  readonly legendInitials: { readonly [K in LegendKey]?: string };
  /**
   * For each message shape, maps the initials drawn on it to the translation keys of the full
   * message names. Set only for shapes that appear with several initials.
   */
  readonly legendLetters: { readonly [K in LegendKey]?: ReadonlyMap<string, string> };
  /** True if every node that only claims leadership has been replaced by a newer leader. */
  readonly areClaimsStale?: boolean;
}

export interface LegendEntry {
  readonly key: LegendKey;
  /**
   * The legend content from the last frame that showed this symbol. It keeps the entry's text
   * available after the symbol disappears.
   */
  readonly of: StageLegendContent;
}

export const getLegendEntries = (of: StageLegendContent): readonly LegendEntry[] =>
  of.legend.map((key) => ({ key, of }));

type TextByLegendKey = { [K in LegendKey]?: string };

class LegendCollector {
  readonly keys = new Set<LegendKey>();
  readonly words: TextByLegendKey = {};
  readonly initials: TextByLegendKey = {};
  /** Collects the initials that are drawn on each message shape, one for each message name. */
  readonly letters = new Map<LegendKey, Map<string, string>>();

  /**
   * Adds a symbol to the legend. Symbols that look the same share one entry, which lists all their
   * meanings.
   */
  add(key: LegendKey, word = ''): void {
    this.keys.add(key);
    const existing = this.words[key];
    if (word === '' || existing?.split(' ').includes(word) === true) return;
    this.words[key] = existing === undefined ? word : `${existing} ${word}`;
  }
}

/**
 * Adds a message to the legend. An unlabeled message is listed under its name, unless messages with
 * other names have the same shape.
 */
function collectMessage(collector: LegendCollector, mark: MessageDrawingData): void {
  // All routine messages are drawn as the same short stroke, so they share one legend entry.
  if (mark.form === 'tick') return collector.add('tick', mark.word);
  const key = mark.shape;
  if (mark.heldBack) collector.add('held');
  // A message that shows its full name needs no legend entry.
  if (mark.word === '') return;
  collector.keys.add(key);
  const same = (collector.words[key] ?? mark.word) === mark.word;
  collector.words[key] = same ? mark.word : '';
  if (mark.form !== 'pill') return;
  const letters = collector.letters.get(key) ?? new Map<string, string>();
  if (![...letters.values()].includes(mark.word)) letters.set(mark.text, mark.word);
  collector.letters.set(key, letters);
  collector.initials[key] = same ? (collector.initials[key] ?? mark.text) : '';
}

function collectRing(collector: LegendCollector, ring: NodeRingMark): void {
  switch (ring.kind) {
    case 'voters':
      if (ring.crowd) collector.add('notch');
      else collector.add('votes', ring.word);
      return;
    case 'window':
      collector.add('window', ring.word);
      return;
    case 'arc':
      collector.add(ring.danger ? 'danger' : 'arc', ring.word);
      return;
    case 'lease':
      collector.add('lease', ring.word);
      if (ring.danger !== null) collector.add('danger');
      return;
    case 'countdown':
      collector.add('countdown', ring.word);
  }
}

function getCrownLegendKey({ seated, superseded, elected, split }: NodeDrawingData): LegendKey {
  if (seated && !superseded) return split ? 'split' : 'leader';
  return elected ? 'elected' : 'claims';
}

function collectNode(collector: LegendCollector, node: NodeDrawingData): void {
  if (node.heldTimer) collector.add('held');
  if (node.clock !== null) collector.add(node.clock);
  if (node.wiped) collector.add('wiped');
  if (node.diskStuck) collector.add('diskStuck');
  if (!node.up) collector.add('crashed');
  else if (node.paused) collector.add('paused');
  if (node.writing) collector.add('writing');
  if (node.glyph === 'crown') collector.add(getCrownLegendKey(node));
  else if (node.glyph === 'hand') collector.add('asking', node.roleDoes);
  else if (node.glyph === 'electing') collector.add('electing', node.roleDoes);
  else if (node.glyph === 'waiting') collector.add('waiting', node.roleDoes);
  else if (node.glyph === 'keeps') collector.add('keeps', node.roleDoes);
  if (node.kindWord !== '' && node.glyph === 'plain')
    collector.add(`kind.${node.kind}`, node.kindWord);
  if (node.ring !== null) collectRing(collector, node.ring);
  if (node.plate !== null && isNodeNumberVisible(node, node.radius)) {
    collector.add(node.plate.what, node.plate.word);
    if (node.plate.spent) collector.add('spent');
    if (node.plate.what === 'token') collector.initials.token ??= node.plate.text;
  }
  if (node.place > 0) collector.add('queue');
  collectLabel(collector, node);
}

function collectLabel(collector: LegendCollector, node: NodeDrawingData): void {
  if (node.label === null) return;
  if (node.label.cells !== null) collector.add('cells');
  for (const chip of node.label.chips)
    if (chip.what !== 'count') collector.add(chip.what, chip.word);
  const { tally, belief } = node.label;
  // A node's label needs a legend entry only if its text is abbreviated.
  if (!getNodeLabelBoxes(node).some(({ isShort }) => isShort === true)) return;
  if (tally !== null) collector.add(node.ring?.kind === 'voters' ? 'tally' : 'agreed');
  else if (belief?.leader === null) collector.add('unknown');
  else if (belief !== null) {
    const key = belief.differs ? 'different' : 'belief';
    collector.add(key);
    collector.initials[key] ??= belief.leader;
  }
}

/** Lists the symbols drawn in one frame of the cluster view, in legend order. */
export function buildStageLegend(scene: StageScene): StageLegendContent {
  const collector = new LegendCollector();
  if (scene.tear !== null) collector.add('tear');
  for (const { apart } of scene.grounds) collector.add(apart ? 'apart' : 'ground');
  for (const link of scene.links) {
    if (link.state === 'oneWay') collector.add('oneWay');
    else if (link.state === 'cut' && !link.crossesPartition) collector.add('cut');
    if (link.altered) collector.add('altered');
  }
  for (const step of scene.ring) collector.add(step.closed ? 'closed' : 'ringStep');
  for (const tie of scene.ties) collector.add(tie.kind, tie.word);
  for (const mark of scene.breaks) collector.add(mark.kind === 'loss' ? 'lost' : 'broken');
  for (const node of scene.nodes) collectNode(collector, node);
  for (const mark of scene.messages) collectMessage(collector, mark);
  const mixed = [...collector.letters].filter(([key]) => collector.words[key] === '');
  const claimants = scene.nodes.filter(
    (node) => node.glyph === 'crown' && getCrownLegendKey(node) === 'claims',
  );
  return {
    legend: LEGEND_ENTRY_ORDER.filter((key) => collector.keys.has(key)),
    legendWords: collector.words,
    legendInitials: collector.initials,
    legendLetters: Object.fromEntries(mixed),
    areClaimsStale: claimants.length > 0 && claimants.every(({ stale }) => stale),
  };
}

/**
 * Maximum number of entries in the short legend beside the cluster view. The full legend shows the
 * rest.
 */
export const MAX_LEGEND_ENTRIES = 5;

/** Returns the highest-priority legend entries, for the short legend beside a still image. */
export const getMainLegendEntries = (of: StageLegendContent): readonly LegendEntry[] =>
  getLegendEntries(of).slice(0, MAX_LEGEND_ENTRIES);

/**
 * Legend entries in order of priority. Leadership symbols come first, and self-explanatory symbols
 * come last.
 */
export const LEGEND_ENTRY_ORDER: readonly LegendKey[] = [
  'leader',
  'split',
  'claims',
  'elected',
  'parent',
  'asking',
  'electing',
  'spent',
  'danger',
  'apart',
  'paused',
  'countdown',
  'lease',
  'window',
  'sight',
  'arc',
  'announce',
  'request',
  'grant',
  'refusal',
  'answer',
  'tally',
  'agreed',
  'votes',
  'notch',
  'tear',
  'oneWay',
  'cut',
  'ground',
  'crashed',
  'held',
  'token',
  'door',
  'refused',
  'swallowed',
  'keeps',
  'tick',
  'routine',
  'different',
  'belief',
  'unknown',
  'backs',
  'wiped',
  'diskStuck',
  'fast',
  'slow',
  'altered',
  'lost',
  'broken',
  'cells',
  'queue',
  'closed',
  'waiting',
  'writing',
  'tie',
  'ringStep',
  'kind.store',
  'kind.client',
  'kind.bank',
  'kind.person',
  'kind.gateway',
  'kind.server',
];
