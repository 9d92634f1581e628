/**
 * Builds the playback caption of a key event. Actions of the algorithm use the sentence of the
 * causing event, as when stepping, because that sentence gives the reason. If the key event covers
 * more than that one event, the reason becomes a second sentence, shown if it fits.
 */
import type { Fact, NodeId, Phrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import type { Beat, BeatKind } from './beat';
import { POINT } from './beats';
import { chronicleOf } from './chronicle';
import { stepSentence } from './stepSentence';
import { NAMESPACE } from './words';

export interface InPlay {
  readonly phrase: Phrase;
  /** The reason, if it needs a separate sentence. */
  readonly more: Phrase | null;
}

/** Tests whether a fact is the one that produced a key event of a given kind. */
type Finds = (fact: Fact, node: NodeId | null) => boolean;

const isOf = (fact: Fact, node: NodeId | null): boolean =>
  node === null || ('node' in fact && fact.node === node);

const leadsItself: Finds = (fact, node) =>
  fact.fact === 'belief' && fact.leader === fact.node && isOf(fact, node);

const FACTS: { readonly [kind in BeatKind]?: Finds } = {
  attempt: (fact, node) => fact.fact === 'attempt' && isOf(fact, node),
  ballotDecided: leadsItself,
  accepted: leadsItself,
  unseated: (fact, node) => fact.fact === 'belief' && fact.leader !== fact.node && isOf(fact, node),
  leaseLost: (fact, node) => fact.fact === 'unseated' && isOf(fact, node),
  electionOpened: (fact, node) => fact.fact === 'belief' && isOf(fact, node),
};

const known = new WeakMap<Beat, InPlay>();

export function inPlay(run: RunView, beat: Beat): InPlay {
  const before = known.get(beat);
  if (before !== undefined) return before;
  const said = told(run, beat);
  // The result of an action is known only after the next event, so do not cache the caption before
  // then.
  if (beat.kind !== 'act' || run.trace.length > beat.event + 1) known.set(beat, said);
  return said;
}

function told(run: RunView, beat: Beat): InPlay {
  const { phrase, kind, node, nodes } = beat;
  const plain = { phrase, more: null };
  const event = phrase.key === POINT ? null : eventOf(run, beat);
  if (event === null) return plain;
  const why = stepSentence(run, event);
  // A generic sentence, one that is not specific to the algorithm, adds nothing to the key event's
  // own phrase.
  if (why.key.startsWith(`${NAMESPACE}:`)) return plain;
  const isWhole = node !== null && nodes.length === 1 && kind !== 'leaseLost';
  return isWhole ? { phrase: why, more: null } : { phrase, more: why };
}

/**
 * Finds the event in which a node carries out an action, which follows the command at the same
 * timestamp.
 */
function deedOf({ trace }: RunView, command: number, us: number): number | null {
  for (let event = command + 1; event < trace.length && trace.timeUs(event) === us; event++) {
    if (trace.kind(event) === 'act') return event;
  }
  return null;
}

/**
 * Returns the event that caused the key event, or null if the key event's own phrase describes it
 * better.
 */
function eventOf(run: RunView, { kind, event, until, node, us }: Beat): number | null {
  if (kind === 'act') return node === null ? null : deedOf(run, event, us);
  const finds = FACTS[kind];
  // Events at time 0 only set up the run, so they need no reason.
  if (finds === undefined || us === 0) return null;
  const facts = chronicleOf(run).factsIn(event, until);
  const found = facts.find((fact) => finds(fact, node));
  if (found === undefined) return null;
  // A leader accepted by other nodes keeps the key event's phrase. A leader that was granted
  // leadership gets the event's sentence, which gives the reason.
  const isGranted = facts.some(({ fact, event: at }) => fact === 'seated' && at === found.event);
  return kind === 'accepted' && !isGranted ? null : found.event;
}
