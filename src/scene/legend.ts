/**
 * Which kinds of mark stand in a picture: the line under the stage explains these and no others. Keys
 * and, where the algorithm has its own name for a mark, the key of that; the words are the page's.
 */
import { showsPlate } from './ornaments';
import type { LegendKey } from './legendKey';
import type { MessageMark, NodeMark, RingMark, Scene } from './types';

/** What the line under the stage explains. */
export interface Explained {
  readonly legend: readonly LegendKey[];
  /** Words of the algorithm's own for a mark, by its key. */
  readonly legendWords: { readonly [K in LegendKey]?: string };
  /** What is written on a mark, for its drawing: the initial of a message, a number, a tally. */
  readonly legendInitials: { readonly [K in LegendKey]?: string };
  /** Where messages of one shape bear several initials: the key of the word for each. */
  readonly legendLetters: { readonly [K in LegendKey]?: ReadonlyMap<string, string> };
}

export interface LegendEntry {
  readonly key: LegendKey;
  /** The last picture that had its mark: what is gone keeps its words. */
  readonly of: Explained;
}

/** The entries of a picture at rest. */
export const entriesAtRest = (of: Explained): readonly LegendEntry[] =>
  of.legend.map((key) => ({ key, of }));

type Words = { [K in LegendKey]?: string };

class Seen {
  readonly keys = new Set<LegendKey>();
  /** Kinds of message whose marks bear their word. */
  readonly written = new Set<LegendKey>();
  /** Kinds of message of which some mark bears none. */
  readonly bare = new Set<LegendKey>();
  readonly words: Words = {};
  readonly initials: Words = {};
  /** Of each kind of message whose marks bear initials: one of them for each word. */
  readonly letters = new Map<LegendKey, Map<string, string>>();

  /** Marks of one look share one entry: it says what each of them means. */
  add(key: LegendKey, word = ''): void {
    this.keys.add(key);
    const said = this.words[key];
    if (word === '' || said?.split(' ').includes(word) === true) return;
    this.words[key] = said === undefined ? word : `${said} ${word}`;
  }
}

/** A message without its word is explained by it, unless others of its kind say something else. */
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

/** With more entries than this, messages that bear their word are left to explain themselves. */
const MOST_KEYS = 9;

/** Kinds of mark in the order of the legend: what is unusual first. */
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
  // Nobody can guess what a letter stands for.
  const order = new Set([...NEWS, ...ORDER.filter((key) => seen.letters.has(key)), ...ORDER]);
  const mixed = [...seen.letters].filter(([key]) => seen.words[key] === '');
  return {
    legend: [...order].filter((key) => seen.keys.has(key)),
    legendWords: seen.words,
    legendInitials: seen.initials,
    legendLetters: Object.fromEntries(mixed),
  };
}

/** Who leads and what is out of the ordinary: it never waits behind what is there all the time. */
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
 * Where there is no room for all, what comes last is left out: so first who leads and what is out of the ordinary,
 * then what has a number in it, then what runs out, and last what explains itself.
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
