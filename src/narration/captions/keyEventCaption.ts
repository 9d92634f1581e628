/**
 * Builds the caption that playback shows for a significant event. If the algorithm caused the
 * event, the caption reuses the sentence for the causing step, which gives the reason. When several
 * steps are covered, the reason becomes an optional second sentence.
 */
import type { Fact, NodeId, TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import type { KeyEvent, KeyEventKind } from '../key-events/keyEvent';
import { HIGHLIGHT_PHRASE_KEY } from '../key-events/keyEventList';
import { getRunHistory } from '../runHistoryIndex';
import { describeEvent } from './stepCaptions';
import { NARRATION_NAMESPACE } from '../phraseFormat';

export interface KeyEventCaption {
  readonly phrase: TranslatablePhrase;
  /** An optional second sentence that explains why the event happened. */
  readonly more: TranslatablePhrase | null;
}

/** Tests whether a simulation record is the one that produced a given kind of key event. */
type FactMatcher = (fact: Fact, node: NodeId | null) => boolean;

const isAboutNode = (fact: Fact, node: NodeId | null): boolean =>
  node === null || ('node' in fact && fact.node === node);

const isLeaderClaim: FactMatcher = (fact, node) =>
  fact.fact === 'belief' && fact.leader === fact.node && isAboutNode(fact, node);

const FACT_MATCHERS: { readonly [kind in KeyEventKind]?: FactMatcher } = {
  attempt: (fact, node) => fact.fact === 'attempt' && isAboutNode(fact, node),
  ballotDecided: isLeaderClaim,
  accepted: isLeaderClaim,
  unseated: (fact, node) =>
    fact.fact === 'belief' && fact.leader !== fact.node && isAboutNode(fact, node),
  leaseLost: (fact, node) => fact.fact === 'unseated' && isAboutNode(fact, node),
  electionOpened: (fact, node) => fact.fact === 'belief' && isAboutNode(fact, node),
};

const captionCache = new WeakMap<KeyEvent, KeyEventCaption>();

export function getKeyEventCaption(run: RunView, keyEvent: KeyEvent): KeyEventCaption {
  const cached = captionCache.get(keyEvent);
  if (cached !== undefined) return cached;
  const caption = buildCaption(run, keyEvent);
  // The result of an action is known only after the next event, so do not cache the caption before
  // then.
  if (keyEvent.kind !== 'act' || run.trace.length > keyEvent.event + 1)
    captionCache.set(keyEvent, caption);
  return caption;
}

function buildCaption(run: RunView, keyEvent: KeyEvent): KeyEventCaption {
  const { phrase, kind, node, nodes } = keyEvent;
  const plain = { phrase, more: null };
  const event = phrase.key === HIGHLIGHT_PHRASE_KEY ? null : findCausingEvent(run, keyEvent);
  if (event === null) return plain;
  const why = describeEvent(run, event);
  // If the explanation is generic rather than specific to the algorithm, it adds nothing, so use
  // the plain caption.
  if (why.key.startsWith(`${NARRATION_NAMESPACE}:`)) return plain;
  const replacesPhrase = node !== null && nodes.length === 1 && kind !== 'leaseLost';
  return replacesPhrase ? { phrase: why, more: null } : { phrase, more: why };
}

/**
 * Finds the event in which a node carries out a requested action. That event follows the command
 * and has the same timestamp.
 */
function findActionEvent({ trace }: RunView, command: number, us: number): number | null {
  for (let event = command + 1; event < trace.length && trace.timeUs(event) === us; event++) {
    if (trace.kind(event) === 'act') return event;
  }
  return null;
}

/**
 * Returns the event that caused the key event, or null if the key event's own phrase describes it
 * better.
 */
function findCausingEvent(run: RunView, { kind, event, until, node, us }: KeyEvent): number | null {
  if (kind === 'act') return node === null ? null : findActionEvent(run, event, us);
  const matches = FACT_MATCHERS[kind];
  // Events at time 0 only set up the run, so they need no reason.
  if (matches === undefined || us === 0) return null;
  const facts = getRunHistory(run).factsIn(event, until);
  const found = facts.find((fact) => matches(fact, node));
  if (found === undefined) return null;
  // If a service granted the leadership, use the step's own sentence, which gives the reason. If
  // other nodes accepted the leader, keep the general caption.
  const isGranted = facts.some(({ fact, event: at }) => fact === 'seated' && at === found.event);
  return kind === 'accepted' && !isGranted ? null : found.event;
}
