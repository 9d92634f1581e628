/**
 * Summarizes the rounds of a run under textbook timing, for captions and worked solutions. Nodes
 * that do the same thing share a clause: "5 and 6 reply OK to 4 and start their own elections."
 */
import type { MessageShape, NodeId, Step, TranslatablePhrase } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import type { RunView } from '../../session/types';
import { formatMessageLabel } from '../formatMessageName';
import { createNarrationPhrase, formatNameList } from '../phraseFormat';
import type { PhraseFormatter } from '../phraseFormat';
import { describeWait } from './describeWait';
import { getRoundEndUs, getRoundNumber } from './rounds';
import { getRunHistory } from '../runHistoryIndex';
import { describeStep } from '../captions/stepCaptions';
import { findWhyRunIsStuck } from '../cluster-status/stuckClusterDetection';
import { omitToldRestarts } from '../captions/omitToldRestarts';
import { getRowClause } from '../steps/rowClause';
import type { RowClause } from '../steps/rowClause';
import { addReason, fillRowTemplate } from '../steps/rowTemplate';
import { findStepName, getImportance } from '../steps/ruleImportance';

export interface RoundSummary {
  /** Counts from 1. To show the round, seek to `getRoundEndUs(number)`. */
  readonly number: number;
  /** The indexes of the round's events, as a range [start, end). */
  readonly events: readonly [number, number];
  /** The messages that the round sends, as indexes for `trace.sent` and `run.message`. */
  readonly sent: readonly number[];
  /** The messages from earlier rounds that are delivered in this one. */
  readonly delivered: readonly number[];
  /** The messages from earlier rounds that are lost, for example because the receiver is down. */
  readonly dropped: readonly number[];
  /** The caption of each event that matters, in order. */
  readonly sentences: readonly string[];
  /** The whole round in brief, without its number. */
  readonly summary: string;
}

/** Something that a node does. Clauses that differ only in their peers are merged. */
interface Clause {
  readonly phrase: TranslatablePhrase;
  readonly peers: readonly NodeId[];
  /** The rule's own words, which replace the phrase. */
  readonly row?: RowClause;
  readonly isMinor?: boolean;
}

/** An event that matters: its caption, and what its node does. */
interface NodeAction {
  readonly step: Step;
  readonly sentence: string;
  readonly node: NodeId;
  readonly clauses: readonly Clause[];
  /** The number of messages that the node sends to other nodes. */
  readonly sent: number;
  readonly isDelivery: boolean;
}

/** Fewer nodes are named even if they are the whole cluster. */
const MIN_NODES_CALLED_ALL = 8;
/** A reason that more parts of a summary have is given only in the first. */
const MAX_REPEATS = 2;

export function isReplyShape(shape: MessageShape): boolean {
  return ['answer', 'grant', 'refusal'].includes(shape);
}

function createClause(
  key: string,
  values: TranslatablePhrase['values'] = {},
  peers: readonly NodeId[] = [],
): Clause {
  return { phrase: createNarrationPhrase(key, values), peers };
}

/** Returns null unless the step's rule has a reason or is minor. Other steps are told by their messages. */
function findRuleClause(run: RunView, step: Step): Clause | null {
  const phrase = describeStep(step, run);
  const row = getRowClause(run, step.event.number);
  const isMinor = getImportance(run, findStepName(run, phrase)) === 'minor';
  if (row.reason === '' && !isMinor) return null;
  const peers = step.from ? [step.from] : [];
  return { phrase, row: isMinor ? { ...row, reason: '' } : row, isMinor, peers };
}

/** True for a row that already says whom its node follows, or that it no longer leads. */
const tellsLeadership = ({ action }: RowClause): boolean =>
  ['follow', 'yield', 'resign'].some((family) => action.startsWith(family));

/** Lists what the node does in a step. Returns null if only the step's caption can describe it. */
function getClauses(run: RunView, step: Step, usesRule = true): readonly Clause[] | null {
  const { event, node, from, message } = step;
  const { messages, joinReason } = run.algorithm.presentation;
  const getLabel = (one: NonNullable<Step['message']>): string => {
    const face = messages[one.type]?.(one);
    return face === undefined ? one.type : formatMessageLabel({ type: one.type, face });
  };
  if (event.kind === 'drop' && event.message !== null && message !== null) {
    const isDown = run.trace.sent(event.message).fate === 'crashed';
    return isDown ? [createClause('roundMisses', { message: message.type })] : null;
  }
  if (node === null || ['command', 'drop', 'arrive', 'restart'].includes(event.kind)) return null;
  const replies: Clause[] = [];
  const sends: Clause[] = [];
  for (const effect of step.effects) {
    if (effect.do !== 'send' || effect.to === node) continue;
    const shape = messages[effect.message.type]?.(effect.message).shape;
    const values = { message: getLabel(effect.message) };
    // "replies REPLY" would stutter.
    const reply = /reply/i.test(effect.message.type) ? 'roundSends' : 'roundReplies';
    if (effect.to === from && shape !== undefined && isReplyShape(shape))
      replies.push(createClause(reply, values, [effect.to]));
    else sends.push(createClause('roundSends', values, [effect.to]));
  }
  const facts = getRunHistory(run).factsIn(event.number, event.number + 1);
  const leader = facts.findLast((fact) => fact.fact === 'belief')?.leader ?? null;
  const { belief } = getRunHistory(run).node(node);
  const stepsDown =
    belief.after(event.number).leader === node && belief.after(event.number + 1).leader === null;
  const stepDown = stepsDown ? [createClause('roundStepsDown')] : [];
  const isMereStart =
    event.kind === 'start' &&
    sends.length === 0 &&
    (leader === null || leader === run.scenario.initial?.leader);
  // A round does not count a node's message to itself.
  const isMereNote = from === node && leader === null && sends.length === 0;
  // The rule's clause covers the messages that the step sends.
  const own = !usesRule || isMereStart || isMereNote ? null : findRuleClause(run, step);
  if (own !== null) {
    const isFromNewLeader = leader !== null && leader === from && leader !== node;
    if (tellsLeadership(own.row!)) return [own];
    return isFromNewLeader ? [createClause('roundFollows', { leader }), own] : [...stepDown, own];
  }
  // A reply implies that the request was received.
  const opening =
    replies.length > 0 || message === null || from === null || from === node
      ? replies
      : [createClause('roundReceives', { message: getLabel(message) }, [from])];
  // A node that the scenario starts with a leader learns nothing.
  if (leader !== null && (event.kind !== 'start' || sends.length > 0)) {
    if (event.kind === 'start' && leader === run.scenario.initial?.leader) return sends;
    const key = leader === node ? 'roundLeads' : 'roundFollows';
    return [...opening, createClause(key, { leader }), ...sends];
  }
  const isJoin = facts.some((fact) => fact.fact === 'role' && fact.why === joinReason);
  // Starting an election implies its requests. Without them, more nodes share a clause.
  if (!isJoin && facts.some(({ fact }) => fact === 'attempt'))
    return [...opening, createClause(from === null ? 'roundStarts' : 'roundStartsOwn')];
  return [...opening, ...stepDown, ...sends];
}

/** Names nodes in the scenario's order, in a form that can be read aloud. */
function formatNodes(
  run: RunView,
  nodes: readonly NodeId[],
  say: PhraseFormatter,
  startsSentence = false,
): string {
  const names = run.world.ids.filter((id) => nodes.includes(id));
  const key = startsSentence ? 'roundSubject' : 'roundPeers';
  return names.length >= MIN_NODES_CALLED_ALL && names.length === run.world.ids.length
    ? say(createNarrationPhrase('roundAll', { total: names.length }))
    : say(createNarrationPhrase(key, { nodes: formatNameList(names) }));
}

/** Formats a clause for nodes that all do the same, `times` times each. */
function formatClause(
  run: RunView,
  nodes: readonly (NodeId | null)[],
  { phrase, row }: Clause,
  peers: string,
  say: PhraseFormatter,
  times = 1,
): string {
  if (row === undefined)
    return say({ ...phrase, values: { ...phrase.values, peers, count: nodes.length } });
  const values = { ...row.values, peers };
  const actions = nodes.flatMap((node) => Array.from({ length: times }, () => ({ node, values })));
  return fillRowTemplate(run.world.ids, addReason(row.template, row.reason), actions, run.nodeWord);
}

/** Formats what `node` does, for `nodes` that all do the same. A null node is never "itself". */
function formatClauses(
  run: RunView,
  node: NodeId,
  nodes: readonly (NodeId | null)[],
  clauses: readonly Clause[],
  say: PhraseFormatter,
): string {
  // Of rows that differ only in a node, such as a vote that changes twice, the last one counts.
  const merged = groupBy(clauses, (clause) => {
    const { row } = clause;
    if (row === undefined) return formatClause(run, [null], clause, '', say);
    const values = { ...row.values, peers: '' };
    return row.kind + fillRowTemplate(run.world.ids, row.reason, [{ node: null, values }]);
  });
  const others = run.world.ids.filter((id) => id !== node);
  const texts = [...merged.values()].map((alike) => {
    const peers = alike.flatMap((clause) => clause.peers);
    const names =
      others.length > 2 && others.every((id) => peers.includes(id))
        ? say(createNarrationPhrase('roundOthers'))
        : formatNodes(run, peers, say);
    return formatClause(run, nodes, alike.at(-1)!, names, say, alike.length);
  });
  if (texts.length > 2) return `${texts.slice(0, -1).join(', ')}, and ${texts.at(-1)}`;
  const [first = ''] = texts;
  if (first.includes(' and ')) return texts.join(', then ');
  // A clause such as ", whose log is longer" needs its closing comma.
  return texts.join(/, [a-z]+ [a-z]/.test(first) ? ', and ' : ' and ');
}

const isMissed = ({ phrase }: Clause): boolean => phrase.key.endsWith(':roundMisses');
const isPassive = (clause: Clause): boolean =>
  isMissed(clause) || clause.phrase.key.endsWith(':roundReceives');
const isMinor = ({ clauses }: NodeAction): boolean => clauses.every((clause) => clause.isMinor);

/**
 * Tells all of a node's messages of one type by their names, if one of them has no rule's clause:
 * "receives OK from 5 and 6". A clause that sends something stays beside a mere receipt.
 */
function unifyWording(run: RunView, actions: readonly NodeAction[]): readonly NodeAction[] {
  const hasRow = ({ clauses }: NodeAction): boolean => clauses.some(({ row }) => row);
  return actions.map((action) => {
    const { step, node, sent } = action;
    const isMixed = actions.some(
      (other) =>
        other.node === node &&
        other.step.message?.type === step.message?.type &&
        !hasRow(other) &&
        (sent === 0 || !other.clauses.every(isPassive)),
    );
    if (!isMixed || !action.isDelivery || !hasRow(action) || isMinor(action)) return action;
    return { ...action, clauses: getClauses(run, step, false) ?? action.clauses };
  });
}

interface SummaryPart {
  readonly nodes: readonly NodeId[];
  readonly text: string;
}

/** Counts what the nodes that do not fit into a summary send, or else what they receive. */
function describeOmitted(
  parts: readonly SummaryPart[],
  actions: readonly NodeAction[],
  say: PhraseFormatter,
): string | null {
  const omitted = actions.filter(({ node }) => parts.some(({ nodes }) => nodes.includes(node)));
  const senders = omitted.filter(({ sent }) => sent > 0);
  const counted = senders.length > 0 ? senders : omitted.filter(({ isDelivery }) => isDelivery);
  const messages = counted.reduce((sum, { sent }) => sum + Math.max(1, sent), 0);
  const [first] = counted;
  if (first === undefined) return null;
  const count = new Set(counted.map(({ node }) => node)).size;
  const key = `roundRest${senders.length > 0 ? 'Send' : 'Receive'}${messages === 1 ? 'One' : ''}`;
  const text = say(createNarrationPhrase(key, { count, messages, node: first.node }));
  const own = count === 1 ? parts.find(({ nodes }) => nodes.includes(first.node)) : undefined;
  return own !== undefined && own.text.length <= text.length ? own.text : text;
}

const omitReason = (clause: Clause): Clause =>
  clause.row === undefined ? clause : { ...clause, row: { ...clause.row, reason: '' } };

const omitReasons = (actions: readonly NodeAction[]): readonly NodeAction[] =>
  actions.map((action) => ({ ...action, clauses: action.clauses.map(omitReason) }));

/** Joins what the nodes do into one sentence. Nodes that do not fit are only counted. */
function formatNodeActions(
  run: RunView,
  actions: readonly NodeAction[],
  say: PhraseFormatter,
  maxLength: number,
): string {
  const join = (texts: readonly string[]): string => `${texts.join('; ')}.`;
  const parts = listSummaryParts(run, actions, say);
  const whole = join(parts.map(({ text }) => text));
  if (whole.length <= maxLength) return whole;
  // Without the silent deliveries before its last step, a node may act like the others.
  const decisive = actions.filter(
    ({ node, isDelivery, sent }, at) =>
      !isDelivery || sent > 0 || actions.findLastIndex((one) => one.node === node) === at,
  );
  const brief = join(listSummaryParts(run, decisive, say).map(({ text }) => text));
  if (brief.length <= maxLength) return brief;
  const shorten = (all: readonly SummaryPart[]): { sentence: string; omittedSenders: number } => {
    for (let shown = all.length; ; shown--) {
      const texts = all.slice(0, shown).map(({ text }) => text);
      const rest = describeOmitted(all.slice(shown), actions, say);
      const sentence = join(rest === null ? texts : [...texts, rest]);
      if (sentence.length > maxLength && shown > 1) continue;
      const omitted = all.slice(shown).flatMap(({ nodes }) => nodes);
      return {
        sentence,
        omittedSenders: actions.filter(({ node, sent }) => sent > 0 && omitted.includes(node))
          .length,
      };
    }
  };
  const withReasons = shorten(parts);
  if (withReasons.omittedSenders === 0) return withReasons.sentence;
  // Who refuses a vote matters more than why the others grant one.
  const bare = shorten(listSummaryParts(run, omitReasons(actions), say));
  return (bare.omittedSenders > withReasons.omittedSenders ? withReasons : bare).sentence;
}

/** Groups the nodes that do the same. Those that only receive come last. */
function listSummaryParts(
  run: RunView,
  actions: readonly NodeAction[],
  say: PhraseFormatter,
): readonly SummaryPart[] {
  const groups = new Map<string, { nodes: NodeId[]; node: NodeId; clauses: readonly Clause[] }>();
  for (const [node, own] of groupBy(actions, (action) => action.node)) {
    const clauses = own.flatMap((action) => action.clauses);
    const text = formatClauses(run, node, [null], clauses, say);
    groups.set(text, { nodes: [...(groups.get(text)?.nodes ?? []), node], node, clauses });
  }
  const getReason = ({ row }: Clause): string =>
    row ? fillRowTemplate(run.world.ids, row.reason, [{ node: null, values: row.values }]) : '';
  const reasons = [...groups.values()].flatMap(({ clauses }) => [
    ...new Set(clauses.map(getReason)),
  ]);
  // A reason with "and" has a further action, which cannot be left out.
  const isRepetitive = (reason: string): boolean =>
    !reason.includes('and ') && reasons.filter((one) => one === reason).length > MAX_REPEATS;
  const told = new Set<string>();
  const omitRepeat = (clause: Clause): Clause =>
    told.has(getReason(clause)) ? omitReason(clause) : clause;
  return [...groups.values()]
    .sort((a, b) => Number(a.clauses.every(isPassive)) - Number(b.clauses.every(isPassive)))
    .map(({ nodes, node, clauses }, at) => {
      const text = formatClauses(run, node, nodes, clauses.map(omitRepeat), say);
      for (const reason of clauses.map(getReason).filter(isRepetitive)) told.add(reason);
      return { nodes, text: `${formatNodes(run, nodes, say, at === 0)} ${text}` };
    });
}

/** `standalone` has the sentences about commands and faults, which no clause covers. */
function formatSummary(
  run: RunView,
  standalone: readonly string[],
  all: readonly NodeAction[],
  say: PhraseFormatter,
  maxLength: number,
): string {
  const hasMajor = all.some((action) => !isMinor(action) && !action.clauses.every(isMissed));
  const actions = hasMajor ? all.filter((action) => !isMinor(action)) : all;
  const full = [...standalone, ...actions.map(({ sentence }) => sentence)].join(' ');
  // A single step keeps its caption, which gives the reason. After a node's further steps, the
  // caption's numbers, such as the votes so far, would be out of date.
  const isSingle =
    actions.length === 1 && all.filter(({ node }) => node === actions[0]?.node).length === 1;
  if (actions.length === 0 || (isSingle && full.length <= maxLength)) return full;
  const room = maxLength - standalone.join(' ').length;
  return [...standalone, formatNodeActions(run, actions, say, room)].join(' ');
}

/** True for a command that only fires a timer or drops a message. The event that it causes says what happens. */
export function isToldByItsEffect(run: RunView, event: Step['event']): boolean {
  const record = event.kind === 'command' ? run.commands[event.command ?? -1] : undefined;
  return record?.outcome?.effect === 'done' && ['timeout', 'drop'].includes(record.command.do);
}

/** Describes a round in which nothing happened before the event `end`. Events at fractional times may still follow. */
function getIdleRoundKey({ trace, ended, playhead }: RunView, number: number, end: number): string {
  const endUs = getRoundEndUs(number);
  if (end >= trace.length)
    return ended === null && playhead.us < endUs ? 'roundIdleSoFar' : 'roundIdle';
  if (trace.timeUs(end) <= endUs) return 'roundIdleSoFar';
  return trace.kind(end) === 'timer' ? 'roundWaiting' : 'roundIdle';
}

/**
 * Summarizes one round, as far as it has been simulated. `untilEvent` leaves out that event and
 * later ones. The summary is shortened to about `maxLength` characters.
 */
export function summarizeRound(
  run: RunView,
  number: number,
  say: PhraseFormatter,
  { untilEvent = Infinity, maxLength = Infinity } = {},
): RoundSummary {
  const { trace } = run;
  const start = trace.countAt(getRoundEndUs(number - 1));
  const end = Math.min(trace.countAt(getRoundEndUs(number)), untilEvent);
  const sent: number[] = [];
  const delivered: number[] = [];
  const dropped: number[] = [];
  const sentences: string[] = [];
  const standalone: string[] = [];
  const actions: NodeAction[] = [];
  /** The number of commands at the end of `standalone` that came after every action. */
  let trailing = 0;
  const events = Array.from({ length: end - start }, (_, at) => start + at);
  for (const event of omitToldRestarts(run, events)) {
    const step = run.step(event);
    const { kind, message, sends, actor } = step.event;
    for (let index = sends[0]; index < sends[1]; index++) sent.push(index);
    if (message !== null && kind === 'deliver') delivered.push(message);
    if (message !== null && kind === 'drop') dropped.push(message);
    const clauses = isToldByItsEffect(run, step.event) ? [] : getClauses(run, step);
    if (clauses?.length === 0) continue;
    const sentence = say(describeStep(step, run));
    sentences.push(sentence);
    const node = kind === 'drop' && message !== null ? trace.sent(message).to : actor;
    trailing = kind === 'command' ? trailing + 1 : 0;
    if (clauses === null || node === null) standalone.push(sentence);
    else {
      const isDelivery = kind === 'deliver' && message !== null;
      actions.push({ step, sentence, node, clauses, sent: sends[1] - sends[0], isDelivery });
    }
  }
  const after = standalone.splice(standalone.length - trailing).join(' ');
  const room = after === '' ? maxLength : maxLength - after.length - 1;
  const summary =
    `${formatSummary(run, standalone, unifyWording(run, actions), say, room)} ${after}`.trim() ||
    say(createNarrationPhrase(getIdleRoundKey(run, number, end)));
  return { number, events: [start, end], sent, delivered, dropped, sentences, summary };
}

/** An exercise ends with the election, so its result need not say that no events remain. */
const RESULT_KEYS = new Map(
  Object.entries({
    endQuiet: 'roundEndNoLeader',
    endQuietLeader: 'roundEndLeader',
    endQuietLed: 'roundEndLed',
    endQuietLedIn: 'roundEndLedIn',
  }).map(([general, own]) => [createNarrationPhrase(general).key, createNarrationPhrase(own).key]),
);

/** The length of "Round 10: ". */
const ROUND_LABEL_LENGTH = 10;

/**
 * Returns the caption for the round at the playhead, or the last events and the result at the end
 * of the run. Returns null if the playhead is paused on a single event, which has its own caption.
 */
export function getRoundCaption(
  run: RunView,
  say: PhraseFormatter,
  isPlaying: boolean,
  maxLength: number,
): string | null {
  const { playhead, trace, ended } = run;
  if (playhead.event === 0) return null;
  const summarize = (us: number, room: number): RoundSummary =>
    summarizeRound(run, getRoundNumber(us), say, { untilEvent: playhead.event, maxLength: room });
  const lastEventUs = trace.timeUs(playhead.event - 1);
  if (ended !== null && playhead.event === trace.length) {
    const end = findWhyRunIsStuck(run);
    if (end !== null && ended.reason !== 'quiet') return null;
    if (end !== null) {
      const result = say({ ...end.phrase, key: RESULT_KEYS.get(end.phrase.key) ?? end.phrase.key });
      const { summary, sentences, delivered } = summarize(
        lastEventUs,
        maxLength - result.length - 1,
      );
      // Acknowledgments and log repair after the election would distract from its result.
      const isAftermath =
        !run.selfBeliefs.some(({ toUs }) => toUs === lastEventUs) &&
        delivered.length > 0 &&
        !delivered.some((index) => trace.isElectionMessage(index));
      const both = `${summary} ${result}`;
      return sentences.length > 0 && !isAftermath && both.length <= maxLength ? both : result;
    }
  }
  // The last node to start up says little about a first round in which other nodes act.
  const hasJustStarted =
    playhead.event === trace.countAt(0) && trace.kind(playhead.event - 1) === 'start';
  if (!isPlaying && playhead.us === lastEventUs && !hasJustStarted) return null;
  const { number, summary, sentences } = summarize(playhead.us, maxLength - ROUND_LABEL_LENGTH);
  const wait = sentences.length === 0 ? describeWait(run) : null;
  return say(
    createNarrationPhrase('round', { round: number, summary: wait ? say(wait) : summary }),
  );
}
