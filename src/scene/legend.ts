/**
 * Finds the kinds of mark in a scene, so that the legend explains exactly those. Returns legend
 * keys and any algorithm-specific text keys. The UI translates them.
 */
import { showsPlate } from './ornaments';
import type { LegendKey } from './legendKey';
import type { MessageMark, NodeMark, RingMark, Scene } from './types';

/** The kinds of mark that the legend explains for one scene. */
export interface Explained {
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
  readonly of: Explained;
}

/** Returns the legend entries for a single, still scene. */
export const entriesAtRest = (of: Explained): readonly LegendEntry[] =>
  of.legend.map((key) => ({ key, of }));

type Words = { [K in LegendKey]?: string };

class Seen {
  readonly keys = new Set<LegendKey>();
  /** Message shapes that appear with a full label. */
  readonly written = new Set<LegendKey>();
  /** Message shapes that appear at least once without a full label. */
  readonly bare = new Set<LegendKey>();
  readonly words: Words = {};
  readonly initials: Words = {};
  /** For each message shape that appears with initials, one initial per message name. */
  readonly letters = new Map<LegendKey, Map<string, string>>();

  /**
   * Adds a legend key. Marks that look the same share one entry, which lists all their meanings.
   */
  add(key: LegendKey, word = ''): void {
    this.keys.add(key);
    const said = this.words[key];
    if (word === '' || said?.split(' ').includes(word) === true) return;
    this.words[key] = said === undefined ? word : `${said} ${word}`;
  }
}

/**
 * An unlabeled message is explained by its name, unless other messages of the same shape have
 * different names.
 */
function seeMessage(seen: Seen, mark: MessageMark): void {
  // All ticks look alike, so their entry names every message type that is drawn as one.
  if (mark.form === 'tick') return seen.add('tick', mark.word);
  const key = mark.shape;
  seen.keys.add(key);
  if (mark.heldBack) seen.add('held');
  if (mark.form === 'pill' && mark.word === '') seen.written.add(key);
  else seen.bare.add(key);
  if (mark.word === '') return;
  const same = (seen.words[key] ?? mark.word) === mark.word;
  seen.words[key] = same ? mark.word : '';
  if (mark.form !== 'pill') return;
  const letters = seen.letters.get(key) ?? new Map<string, string>();
  if (![...letters.values()].includes(mark.word)) letters.set(mark.text, mark.word);
  seen.letters.set(key, letters);
  seen.initials[key] = same ? (seen.initials[key] ?? mark.text) : '';
}

function seeRing(seen: Seen, ring: RingMark): void {
  switch (ring.kind) {
    case 'voters':
      if (ring.crowd) seen.add('notch');
      else seen.add('votes', ring.word);
      return;
    case 'window':
      seen.add('window', ring.word);
      return;
    case 'arc':
      seen.add(ring.danger ? 'danger' : 'arc', ring.word);
      return;
    case 'lease':
      seen.add('lease', ring.word);
      if (ring.danger !== null) seen.add('danger');
      return;
    case 'countdown':
      if (ring.racing && ring.first) seen.add('first');
      seen.add(ring.racing ? 'race' : 'countdown', ring.word);
  }
}

function crownKey({ seated, superseded, elected, split }: NodeMark): LegendKey {
  if (seated && !superseded) return split ? 'split' : 'leader';
  return elected ? 'elected' : 'claims';
}

function seeNode(seen: Seen, node: NodeMark): void {
  if (node.heldTimer) seen.add('held');
  if (node.clock !== null) seen.add(node.clock);
  if (node.pulse > 0) seen.add('pulse');
  if (node.wiped) seen.add('wiped');
  if (node.diskStuck) seen.add('diskStuck');
  if (!node.up) seen.add('crashed');
  else if (node.paused) seen.add('paused');
  if (node.writing) seen.add('writing');
  if (node.glyph === 'crown') seen.add(crownKey(node));
  else if (node.glyph === 'hand') seen.add('asking', node.roleDoes);
  else if (node.glyph === 'electing') seen.add('electing', node.roleDoes);
  else if (node.glyph === 'waiting') seen.add('waiting', node.roleDoes);
  else if (node.glyph === 'keeps') seen.add('keeps', node.roleDoes);
  if (node.kindWord !== '' && node.glyph === 'plain') seen.add(`kind.${node.kind}`, node.kindWord);
  if (node.ring !== null) seeRing(seen, node.ring);
  if (node.plate !== null && showsPlate(node, node.radius)) {
    seen.add(node.plate.what, node.plate.word);
    if (node.plate.spent) seen.add('spent');
    if (node.plate.what === 'token') seen.initials.token ??= node.plate.text;
  }
  if (node.place > 0) seen.add('queue');
  if (seen.keys.has('queue')) seen.initials.queue = '2nd';
  if (node.label === null) return;
  if (node.label.tally !== '') {
    const key = node.ring?.kind === 'voters' ? 'tally' : 'agreed';
    seen.add(key);
    seen.initials[key] ??= node.label.tally;
  }
  if (node.label.cells !== null) seen.add('cells');
  for (const chip of node.label.chips) if (chip.what !== 'count') seen.add(chip.what, chip.word);
  const { flag } = node.label;
  if (flag?.leader === null) seen.add('unknown');
  else if (flag !== null) seen.add(flag.differs ? 'flag' : 'belief');
}

/** Above this many entries, messages that have a full label are left out of the legend. */
const MOST_KEYS = 9;

/** Lists the kinds of mark in a scene in legend order, with unusual ones first. */
export function legendOf(scene: Scene): Explained {
  const seen = new Seen();
  if (scene.tear !== null) seen.add('tear');
  for (const { apart } of scene.grounds) seen.add(apart ? 'apart' : 'ground');
  for (const link of scene.links) {
    if (link.state === 'oneWay') seen.add('oneWay');
    else if (link.state === 'cut' && !link.torn) seen.add('cut');
    if (link.altered) seen.add('altered');
  }
  for (const step of scene.ring) seen.add(step.closed ? 'closed' : 'ringStep');
  for (const tie of scene.ties) seen.add(tie.kind, tie.word);
  for (const mark of scene.breaks) seen.add(mark.kind === 'loss' ? 'lost' : 'broken');
  for (const node of scene.nodes) seeNode(seen, node);
  for (const mark of scene.messages) seeMessage(seen, mark);
  if (seen.keys.size > MOST_KEYS) {
    for (const key of seen.written) if (!seen.bare.has(key)) seen.keys.delete(key);
  }
  // Entries that explain initials come early, because an initial cannot be guessed.
  const order = new Set([...NEWS, ...ORDER.filter((key) => seen.letters.has(key)), ...ORDER]);
  const mixed = [...seen.letters].filter(([key]) => seen.words[key] === '');
  return {
    legend: [...order].filter((key) => seen.keys.has(key)),
    legendWords: seen.words,
    legendInitials: seen.initials,
    legendLetters: Object.fromEntries(mixed),
  };
}

/**
 * Leadership and abnormal states. These entries always come before those of marks that are always
 * present.
 */
export const NEWS: readonly LegendKey[] = [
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
const ORDER: readonly LegendKey[] = [
  ...NEWS,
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
