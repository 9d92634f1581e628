/**
 * Finds the kinds of mark in a scene, so that the legend explains exactly those. Returns legend
 * keys and any algorithm-specific text keys. The UI translates them.
 */
import { isNumberPlateVisible } from './nodeDecorations';
import type { LegendKey } from './legendKey';
import type { MessageMark, NodeMark, NodeRingMark, Scene } from './types';

/** The kinds of mark that the legend explains for one scene. */
export interface LegendContent {
  readonly legend: readonly LegendKey[];
  /** Algorithm-specific text keys that replace the generic legend text. */
  readonly legendWords: { readonly [K in LegendKey]?: string };
  /** Sample text to draw on each legend icon: a message initial, a number or a vote tally. */
  readonly legendInitials: { readonly [K in LegendKey]?: string };
  /** For message shapes that appear with several initials, maps each initial to its text key. */
  readonly legendLetters: { readonly [K in LegendKey]?: ReadonlyMap<string, string> };
}

export interface LegendEntry {
  readonly key: LegendKey;
  /**
   * The legend of the last scene that contained this mark, so that the entry keeps its text after
   * the mark disappears.
   */
  readonly of: LegendContent;
}

/** Returns the legend entries for a single, still scene. */
export const getLegendEntries = (of: LegendContent): readonly LegendEntry[] =>
  of.legend.map((key) => ({ key, of }));

type TextByLegendKey = { [K in LegendKey]?: string };

class LegendCollector {
  readonly keys = new Set<LegendKey>();
  /** Message shapes that appear with a full label. */
  readonly written = new Set<LegendKey>();
  /** Message shapes that appear at least once without a full label. */
  readonly bare = new Set<LegendKey>();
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
 * An unlabeled message is explained by its name, unless other messages of the same shape have
 * different names.
 */
function collectMessage(collector: LegendCollector, mark: MessageMark): void {
  // All ticks look alike, so their entry names every message type that is drawn as one.
  if (mark.form === 'tick') return collector.add('tick', mark.word);
  const key = mark.shape;
  collector.keys.add(key);
  if (mark.heldBack) collector.add('held');
  if (mark.form === 'pill' && mark.word === '') collector.written.add(key);
  else collector.bare.add(key);
  if (mark.word === '') return;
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
      if (ring.racing && ring.first) collector.add('first');
      collector.add(ring.racing ? 'race' : 'countdown', ring.word);
  }
}

function getCrownLegendKey({ seated, superseded, elected, split }: NodeMark): LegendKey {
  if (seated && !superseded) return split ? 'split' : 'leader';
  return elected ? 'elected' : 'claims';
}

function collectNode(collector: LegendCollector, node: NodeMark): void {
  if (node.heldTimer) collector.add('held');
  if (node.clock !== null) collector.add(node.clock);
  if (node.pulse > 0) collector.add('pulse');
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
  if (node.plate !== null && isNumberPlateVisible(node, node.radius)) {
    collector.add(node.plate.what, node.plate.word);
    if (node.plate.spent) collector.add('spent');
    if (node.plate.what === 'token') collector.initials.token ??= node.plate.text;
  }
  if (node.place > 0) collector.add('queue');
  if (collector.keys.has('queue')) collector.initials.queue = '2nd';
  if (node.label === null) return;
  if (node.label.tally !== '') {
    const key = node.ring?.kind === 'voters' ? 'tally' : 'agreed';
    collector.add(key);
    collector.initials[key] ??= node.label.tally;
  }
  if (node.label.cells !== null) collector.add('cells');
  for (const chip of node.label.chips)
    if (chip.what !== 'count') collector.add(chip.what, chip.word);
  const { flag } = node.label;
  if (flag?.leader === null) collector.add('unknown');
  else if (flag !== null) collector.add(flag.differs ? 'flag' : 'belief');
}

/** Above this many entries, messages that have a full label are left out of the legend. */
const MAX_ENTRIES_BEFORE_PRUNING = 9;

/** Lists the kinds of mark in a scene in legend order, with unusual ones first. */
export function buildLegend(scene: Scene): LegendContent {
  const collector = new LegendCollector();
  if (scene.tear !== null) collector.add('tear');
  for (const { apart } of scene.grounds) collector.add(apart ? 'apart' : 'ground');
  for (const link of scene.links) {
    if (link.state === 'oneWay') collector.add('oneWay');
    else if (link.state === 'cut' && !link.torn) collector.add('cut');
    if (link.altered) collector.add('altered');
  }
  for (const step of scene.ring) collector.add(step.closed ? 'closed' : 'ringStep');
  for (const tie of scene.ties) collector.add(tie.kind, tie.word);
  for (const mark of scene.breaks) collector.add(mark.kind === 'loss' ? 'lost' : 'broken');
  for (const node of scene.nodes) collectNode(collector, node);
  for (const mark of scene.messages) collectMessage(collector, mark);
  if (collector.keys.size > MAX_ENTRIES_BEFORE_PRUNING) {
    for (const key of collector.written) if (!collector.bare.has(key)) collector.keys.delete(key);
  }
  // Entries that explain initials come early, because an initial cannot be guessed.
  const order = new Set([
    ...PRIORITY_LEGEND_KEYS,
    ...LEGEND_ORDER.filter((key) => collector.letters.has(key)),
    ...LEGEND_ORDER,
  ]);
  const mixed = [...collector.letters].filter(([key]) => collector.words[key] === '');
  return {
    legend: [...order].filter((key) => collector.keys.has(key)),
    legendWords: collector.words,
    legendInitials: collector.initials,
    legendLetters: Object.fromEntries(mixed),
  };
}

/**
 * Leadership and abnormal states. These entries always come before those of marks that are always
 * present.
 */
export const PRIORITY_LEGEND_KEYS: readonly LegendKey[] = [
  'split',
  'claims',
  'elected',
  'leader',
  'spent',
  'danger',
  'apart',
  'paused',
];

/**
 * Legend priority: the last entries are dropped when space runs out. Leadership and abnormal states
 * come first, then marks with numbers, then timers, then self-explanatory marks.
 */
const LEGEND_ORDER: readonly LegendKey[] = [
  ...PRIORITY_LEGEND_KEYS,
  'asking',
  'electing',
  'votes',
  'notch',
  'tally',
  'agreed',
  'unknown',
  'flag',
  'tear',
  'ground',
  'oneWay',
  'cut',
  'held',
  'wiped',
  'diskStuck',
  'fast',
  'slow',
  'altered',
  'lost',
  'broken',
  'token',
  'door',
  'refused',
  'swallowed',
  'queue',
  'cells',
  'sight',
  'first',
  'race',
  'window',
  'lease',
  'arc',
  'countdown',
  'backs',
  'keeps',
  'request',
  'grant',
  'refusal',
  'announce',
  'answer',
  'closed',
  'belief',
  'waiting',
  'crashed',
  'writing',
  'tie',
  'ringStep',
  'routine',
  'tick',
  'pulse',
  'kind.store',
  'kind.client',
  'kind.bank',
  'kind.person',
  'kind.gateway',
  'kind.server',
];
