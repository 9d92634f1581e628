/**
 * Finds the kinds of mark in a scene, so that the legend explains exactly those. Returns legend
 * keys and any algorithm-specific text keys. The UI translates them.
 */
import { getNodeLabelBoxes } from './boundingBoxes';
import { isNodeNumberVisible } from './nodeDecorations';
import type { LegendKey } from './legendKey';
import type { MessageDrawingData, NodeDrawingData, NodeRingMark, StageScene } from './types';

/** The symbols that the legend explains for one frame of the cluster view. */
export interface LegendContent {
  readonly legend: readonly LegendKey[];
  /** Algorithm-specific text keys that replace the generic legend text. */
  readonly legendWords: { readonly [K in LegendKey]?: string };
  /** Sample text to draw on each legend icon: a message initial or a number. */
  readonly legendInitials: { readonly [K in LegendKey]?: string };
  /**
   * For each message shape that is drawn with several different initials, maps each initial to the
   * translation key of its message name.
   */
  readonly legendLetters: { readonly [K in LegendKey]?: ReadonlyMap<string, string> };
  /** True if every node that only claims leadership has been replaced by a newer leader. */
  readonly areClaimsStale?: boolean;
}

export interface LegendEntry {
  readonly key: LegendKey;
  /**
   * The legend of the last scene that contained this mark, so that the entry keeps its text after
   * the mark disappears.
   */
  readonly of: LegendContent;
}

/** Returns an entry for every kind of mark in a scene. */
export const getLegendEntries = (of: LegendContent): readonly LegendEntry[] =>
  of.legend.map((key) => ({ key, of }));

type TextByLegendKey = { [K in LegendKey]?: string };

class LegendCollector {
  readonly keys = new Set<LegendKey>();
  readonly words: TextByLegendKey = {};
  readonly initials: TextByLegendKey = {};
  /** For each message shape that appears with initials, one initial per message name. */
  readonly letters = new Map<LegendKey, Map<string, string>>();

  /**
   * Adds a legend key. Marks that look the same share one entry, which lists all their meanings.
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
  // All routine messages are drawn as identical ticks, so one legend entry lists all their types.
  if (mark.form === 'tick') return collector.add('tick', mark.word);
  const key = mark.shape;
  if (mark.heldBack) collector.add('held');
  // A pill that shows its full label needs no entry.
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
  // A tally or belief that is spelled out needs no entry.
  if (!getNodeLabelBoxes(node).some(({ isShort }) => isShort === true)) return;
  if (tally !== null) collector.add(node.ring?.kind === 'voters' ? 'tally' : 'agreed');
  else if (belief?.leader === null) collector.add('unknown');
  else collector.add(belief?.differs === true ? 'different' : 'belief');
}

/** Lists the kinds of mark in a scene, in legend order. */
export function buildLegend(scene: StageScene): LegendContent {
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
    legend: LEGEND_ORDER.filter((key) => collector.keys.has(key)),
    legendWords: collector.words,
    legendInitials: collector.initials,
    legendLetters: Object.fromEntries(mixed),
    areClaimsStale: claimants.length > 0 && claimants.every(({ stale }) => stale),
  };
}

/** The most entries that the legend beside a scene shows. The full legend has the rest. */
export const MAX_LEGEND_ENTRIES = 5;

/** Returns the entries that the legend beside a still scene shows. */
export const getMainLegendEntries = (of: LegendContent): readonly LegendEntry[] =>
  getLegendEntries(of).slice(0, MAX_LEGEND_ENTRIES);

/**
 * The order of every legend, which is also its priority: leadership first, then the marks that are
 * hardest to guess, then those that explain themselves.
 */
export const LEGEND_ORDER: readonly LegendKey[] = [
  'leader',
  'split',
  'claims',
  'elected',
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
