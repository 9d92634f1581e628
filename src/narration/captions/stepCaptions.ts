/**
 * Builds the caption for a single event. It uses the algorithm's text for the protocol rule that
 * was applied, or else a generic sentence.
 */
import type {
  Fact,
  NodeId,
  TranslatablePhrase,
  SentMessageRecord,
  Step,
} from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { createPhraseWithTerm, getTermLabelKey } from '../rounds/electionRoundLabels';
import { getRunHistory } from '../runHistoryIndex';
import { createCommandCaption } from './commandCaptions';
import { summarizeSimultaneousFacts } from '../key-events/summarizeLeadershipChanges';
import { formatCaptionMessageName } from './captionMessageName';
import { createNarrationPhrase, markAsTranslationKey } from '../phraseFormat';
import type { PhrasePlaceholderValues } from '../phraseFormat';

export function describeStep(step: Step, run: RunView): TranslatablePhrase {
  return (
    findRuleSentence(step, run) ?? findNoOpSentence(step, run) ?? describeGenerically(step, run)
  );
}

const isWipedRestart = ({ event: { kind, actor, number } }: Step, run: RunView): boolean =>
  kind === 'restart' && getRunHistory(run).node(actor!).wiped.after(number);

/**
 * Returns the algorithm's caption for the last protocol rule applied in this step. Rules without a
 * caption are skipped. A timer that changes no node's role or belief gets the first, so that a session's expiry is not told
 * as the log entry that it causes.
 */
function findRuleSentence(step: Step, run: RunView): TranslatablePhrase | null {
  const { sentences } = run.algorithm.presentation;
  const { kind, number } = step.event;
  const isCause =
    kind === 'timer' &&
    !getRunHistory(run)
      .factsIn(number, number + 1)
      .some(({ fact }) => fact !== 'unseated');
  for (const effect of isCause ? step.effects : step.effects.toReversed()) {
    if (effect.do !== 'rule') continue;
    const result = sentences[effect.id]?.(step) ?? null;
    if (result === null) continue;
    return isWipedRestart(step, run)
      ? { ...result, values: { ...result.values, restarts: 'restarts with an empty disk' } }
      : result;
  }
  return null;
}

/**
 * Returns the algorithm's caption for a message or timer that had no effect. The keys look like
 * `quiet.word.Renewed`, plus `.alone` if the sender is the only node of its kind, or `.own` if
 * it is the receiver.
 */
function findNoOpSentence(step: Step, run: RunView): TranslatablePhrase | null {
  const { event, effects, node, from, message } = step;
  const isOwn = event.kind === 'deliver' && event.message === null;
  if (!['deliver', 'timer'].includes(event.kind) || node === null) return null;
  if (getRunHistory(run).factsIn(event.number, event.number + 1).length > 0) return null;
  if (effects.some((effect) => effect.do === 'send' || effect.do === 'persist')) return null;
  const { presentation } = run.algorithm;
  const spoken =
    message === null ? null : (presentation.messages[message.type]?.(message).word ?? null);
  const result = spoken ?? presentation.waits[event.timer?.name ?? '']?.word ?? '';
  const key = `quiet.${result}${isOwn ? '.own' : ''}`;
  const { en } = presentation.texts;
  const alone = `${key}.alone`;
  const isAlone = en[alone] !== undefined && from !== null && isOnlyNodeOfKind(step, from);
  const values = { node, from: from ?? '' };
  return en[key] === undefined ? null : { key: isAlone ? alone : key, values };
}

function isOnlyNodeOfKind({ world }: Step, id: NodeId): boolean {
  return world.ids.every((one) => one === id || world.node(one).kind !== world.node(id).kind);
}

function describeGenerically(step: Step, run: RunView): TranslatablePhrase {
  switch (step.event.kind) {
    case 'command':
      return describeCommandStep(step, run);
    case 'drop':
      return describeDrop(step, run);
    case 'arrive':
      return describeArrival(step, run);
    case 'start':
    case 'restart':
    case 'deliver':
    case 'timer':
    case 'written':
    case 'request':
    case 'act':
      return describeHandledEvent(step, run);
  }
}

function describeCommandStep(step: Step, run: RunView): TranslatablePhrase {
  const { number } = step.event;
  const facts = getRunHistory(run).factsIn(number, number + 1);
  const summary = summarizeSimultaneousFacts(run, number, number + 1, facts, null);
  if (summary.command !== null) return createCommandCaption(run, summary.command, summary).phrase;
  // The end of a timed pause is a separate event with no command.
  const [node] = summary.resumed;
  return node === undefined
    ? createNarrationPhrase('nothing')
    : createNarrationPhrase('resume', { node });
}

function getSentRecord(step: Step, run: RunView): SentMessageRecord | null {
  const { message } = step.event;
  return message === null ? null : run.trace.sent(message);
}

/**
 * Returns the message name, sender and receiver. Messages that a node sends to itself are not
 * recorded in the trace.
 */
function getMessageValues(step: Step, run: RunView): PhrasePlaceholderValues {
  const to = getSentRecord(step, run)?.to ?? step.event.actor ?? step.node ?? '';
  return { message: formatCaptionMessageName(run, step.message), from: step.from ?? '', to };
}

const DROP_KEYS: { readonly [fate: string]: string } = {
  lost: 'dropLost',
  cut: 'dropCut',
  crashed: 'dropCrashed',
  blocked: 'dropBlocked',
  byHand: 'dropByHand',
};

function describeDrop(step: Step, run: RunView): TranslatablePhrase {
  const sent = getSentRecord(step, run);
  // A node's message to itself is dropped if the node crashed first or the message type is blocked.
  if (sent === null) {
    const isUp = step.node !== null && step.world.node(step.node).up;
    return createNarrationPhrase(isUp ? 'dropOwnBlocked' : 'dropOwn', getMessageValues(step, run));
  }
  return createNarrationPhrase(DROP_KEYS[sent.fate] ?? 'dropped', getMessageValues(step, run));
}

function describeArrival(step: Step, run: RunView): TranslatablePhrase {
  const values = getMessageValues(step, run);
  const node = step.world.node(String(values['to']));
  if (!node.up) return createNarrationPhrase('arriveDown', values);
  if (node.paused) return createNarrationPhrase('arrivePaused', values);
  return createNarrationPhrase(
    node.writingUntilUs === null ? 'arriveBusy' : 'arriveWriting',
    values,
  );
}

/** One clause of a generic sentence: its part of the template key, and its values. */
interface Clause {
  readonly key: string;
  readonly values: PhrasePlaceholderValues;
}

const EMPTY_CLAUSE: Clause = { key: '', values: {} };

/**
 * Builds a sentence from three clauses: the cause, the state change and the messages sent. The text
 * catalog has every combination.
 */
function describeHandledEvent(step: Step, run: RunView): TranslatablePhrase {
  const { event } = step;
  const node = step.node ?? event.actor ?? '';
  const facts = getRunHistory(run).factsIn(event.number, event.number + 1);
  const cause = getCauseClause(step, run);
  const clauses = [
    getProgramChangeClause(step, run, facts) ?? getChangeClause(run, node, facts),
    getSendClause(step, run),
  ];
  // Omit the obvious: a starting node always takes a role and sets timers, and a timer is often set
  // again when it fires.
  const isStart = event.kind === 'start' || event.kind === 'restart';
  const [change = EMPTY_CLAUSE, sends = EMPTY_CLAUSE] = clauses.map((one) =>
    (isStart && ['becomes', 'waits'].includes(one.key)) ||
    // A new term also counts as a new belief, even if the node had no leader before.
    (one.key === 'forgets' && readProgramStatus(run, step.before)?.leader === null) ||
    (['waits', 'resets'].includes(one.key) && one.values['wait'] === cause.values['timer'])
      ? EMPTY_CLAUSE
      : one,
  );
  return createNarrationPhrase(`step_${cause.key}_${change.key}_${sends.key}`, {
    node,
    ...cause.values,
    ...change.values,
    ...sends.values,
  });
}

interface ProgramStatus {
  readonly leader: NodeId | null;
  readonly term?: number;
  readonly stable: { readonly saved: string };
}

/** Only a program's state is known to have these fields. */
function readProgramStatus({ algorithm }: RunView, state: Step['before']): ProgramStatus | null {
  return algorithm.program === undefined ? null : (state as ProgramStatus | null);
}

/** Describes a program's node that steps down or adopts a term, where most bugs in an election are. */
function getProgramChangeClause(step: Step, run: RunView, facts: readonly Fact[]): Clause | null {
  const [before, after] = [readProgramStatus(run, step.before), readProgramStatus(run, step.after)];
  if (before === null || after === null || ['start', 'restart'].includes(step.event.kind))
    return null;
  const { leader, term = null } = after;
  const wasLeader = before.leader === step.node;
  if (wasLeader && leader !== null && leader !== step.node)
    return createAttemptClause(run, 'yields', term, { leader });
  if (term === null || term === before.term || getTermLabelKey(run) === null) return null;
  if (leader !== null)
    return leader === before.leader
      ? createAttemptClause(run, wasLeader ? 'stays' : 'keeps', term, { leader })
      : null;
  if (facts.some(({ fact }) => fact === 'attempt')) return null;
  return createAttemptClause(run, wasLeader ? 'resigns' : 'enters', term, {});
}

function getCauseClause(step: Step, run: RunView): Clause {
  const { kind, timer } = step.event;
  if (kind === 'deliver') {
    const { message, from } = getMessageValues(step, run);
    const isOwn = step.event.message === null;
    return {
      key: isOwn ? 'own' : 'deliver',
      values: { message: message ?? '', from: from ?? '' },
    };
  }
  if (kind === 'timer' && timer !== null) {
    const wait = run.algorithm.presentation.waits[timer.name];
    return {
      key: 'timer',
      values: { timer: wait === undefined ? timer.name : markAsTranslationKey(wait.word) },
    };
  }
  if (isWipedRestart(step, run)) return { key: 'restartWiped', values: {} };
  if (kind === 'restart' && !hasSavedState(run, step)) return { key: 'restartUnsaved', values: {} };
  return { key: kind, values: {} };
}

/** Reads the disk as it was before a restart, because `onStart` may itself persist something. */
function hasSavedState(run: RunView, { before, after }: Step): boolean {
  const state = before ?? after;
  const program = readProgramStatus(run, state);
  return program === null
    ? Object.keys(state?.stable ?? {}).length > 0
    : program.stable.saved !== '';
}

/** Returns the caption clause for the most important change to the node's state in this event. */
function getChangeClause(run: RunView, node: NodeId, facts: readonly Fact[]): Clause {
  const findLastFact = <K extends Fact['fact']>(kind: K): Extract<Fact, { fact: K }> | undefined =>
    facts.findLast(
      (fact): fact is Extract<Fact, { fact: K }> =>
        fact.fact === kind && 'node' in fact && fact.node === node,
    );
  const belief = findLastFact('belief');
  if (belief !== undefined && belief.leader !== null) {
    const isOwn = belief.leader === node;
    const key = isOwn ? 'leads' : 'follows';
    return createAttemptClause(run, key, belief.attempt, isOwn ? {} : { leader: belief.leader });
  }
  const attempt = findLastFact('attempt');
  if (attempt !== undefined) return createAttemptClause(run, 'opens', attempt.key, {});
  const role = findLastFact('role');
  const roleStyle = role === undefined ? undefined : run.algorithm.presentation.roles[role.role];
  if (roleStyle !== undefined)
    return { key: 'becomes', values: { role: markAsTranslationKey(roleStyle.word) } };
  return belief === undefined ? EMPTY_CLAUSE : { key: 'forgets', values: {} };
}

function createAttemptClause(
  run: RunView,
  key: string,
  attempt: number | null,
  values: PhrasePlaceholderValues,
): Clause {
  const result = createPhraseWithTerm(run, key, attempt, values);
  return { key: result.key.slice(result.key.indexOf(':') + 1), values: result.values ?? {} };
}

function getSendClause(step: Step, run: RunView): Clause {
  const sends = step.effects.filter((effect) => effect.do === 'send');
  const [first] = sends;
  if (first !== undefined) {
    const targets = new Set(sends.map(({ to }) => to));
    const isOneKind = sends.every(({ message }) => message.type === first.message.type);
    if (!isOneKind) return { key: 'mixed', values: { count: sends.length } };
    const sent = formatCaptionMessageName(run, first.message);
    if (targets.size > 1) return { key: 'many', values: { sent, count: targets.size } };
    const isOwn = first.to === step.node;
    return { key: isOwn ? 'self' : 'one', values: isOwn ? { sent } : { sent, to: first.to } };
  }
  if (step.effects.some((effect) => effect.do === 'persist' && effect.writeUs > 0)) {
    return { key: 'writes', values: {} };
  }
  const timer = step.effects.find((effect) => effect.do === 'setTimer');
  if (timer === undefined) return EMPTY_CLAUSE;
  const wait = run.algorithm.presentation.waits[timer.name];
  return {
    key: timer.wasRunning === true ? 'resets' : 'waits',
    values: { wait: wait === undefined ? timer.name : markAsTranslationKey(wait.word) },
  };
}

interface CachedSentence {
  readonly revision: number;
  readonly event: number;
  readonly phrase: TranslatablePhrase;
}

const spoken = new WeakMap<RunView, CachedSentence>();

/**
 * Returns the sentence for an event of the run. The last result is cached because it is requested
 * repeatedly.
 */
export function describeEvent(run: RunView, event: number): TranslatablePhrase {
  const last = spoken.get(run);
  if (last !== undefined && last.event === event && last.revision === run.revision) {
    return last.phrase;
  }
  const result = describeStep(run.step(event), run);
  spoken.set(run, { revision: run.revision, event, phrase: result });
  return result;
}
