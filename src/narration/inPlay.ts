/**
 * What a beat says while the run plays. What the algorithm did by itself is told by the sentence of the event that
 * did it, as when one steps there: that one gives the reason. Where the beat is about more than one event, the
 * reason stands behind it, to be read where there is room.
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
  /** Why, where that is a sentence of its own. */
  readonly more: Phrase | null;
}

/** True for the fact that a beat of this kind is made of. */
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
  // What came of an action is known only when the next event has happened.
  if (beat.kind !== 'act' || run.trace.length > beat.event + 1) known.set(beat, said);
  return said;
}

function told(run: RunView, beat: Beat): InPlay {
  const { phrase, kind, node, nodes } = beat;
  const plain = { phrase, more: null };
  const event = phrase.key === POINT ? null : eventOf(run, beat);
  if (event === null) return plain;
  const why = stepSentence(run, event);
  // A sentence that any algorithm could have says nothing that the beat does not.
  if (why.key.startsWith(`${NAMESPACE}:`)) return plain;
  const isWhole = node !== null && nodes.length === 1 && kind !== 'leaseLost';
  return isWhole ? { phrase: why, more: null } : { phrase, more: why };
}

/** What the node did that was asked for something: the event that follows the command at the same instant. */
function deedOf({ trace }: RunView, command: number, us: number): number | null {
  for (let event = command + 1; event < trace.length && trace.timeUs(event) === us; event++) {
    if (trace.kind(event) === 'act') return event;
  }
  return null;
}

/** The event that made the beat what it is; null where the beat says it better. */
function eventOf(run: RunView, { kind, event, until, node, us }: Beat): number | null {
  if (kind === 'act') return node === null ? null : deedOf(run, event, us);
  const finds = FACTS[kind];
  // How a run begins is no deed of anybody.
  if (finds === undefined || us === 0) return null;
  const facts = chronicleOf(run).factsIn(event, until);
  const found = facts.find((fact) => finds(fact, node));
  if (found === undefined) return null;
  // A leader that others have accepted is told by the beat; one that was granted the lead, with why.
  const isGranted = facts.some(({ fact, event: at }) => fact === 'seated' && at === found.event);
  return kind === 'accepted' && !isGranted ? null : found.event;
}
