/** Divides a run under textbook timing into the steps of a worked solution. */
import type { NodeId, SentMessageRecord, TranslatablePhrase } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { formatMessageLabel } from '../../narration/formatMessageName';
import { getRoundEndUs, getRoundNumber } from '../../narration/rounds/rounds';
import type { RoundSummary } from '../../narration/rounds/roundSummary';
import {
  isReplyShape,
  isToldByItsEffect,
  summarizeRound,
} from '../../narration/rounds/roundSummary';
import { getRunHistory } from '../../narration/runHistoryIndex';
import { splitSentences } from '../../narration/captions/currentCaption';
import { describeStep } from '../../narration/captions/stepCaptions';
import { formatNodesInSentence } from '../../session/exercises/describeExercise';
import {
  countUpToPlayhead,
  createCountingTest,
  listSends,
} from '../../session/exercises/exerciseAnswer';
import { isUntimed } from '../../session/exercises/exerciseTime';
import { listLogEvents } from '../../session/exercises/logAnswer';
import { asksAboutLog } from '../../session/exercises/logTopic';
import { hasGivenDelays } from '../../scenario/displayUnit';
import type { RunView, Session } from '../../session/types';
import type { ExportTextFormatter } from '../exportTextFormatter';
import { readFigure } from './bareFigure';
import type { Figure, FigureArrow } from './figureLayout';
import { omitToldRestarts } from '../../narration/captions/omitToldRestarts';

export interface StepMessage extends Pick<SentMessageRecord, 'from' | 'to' | 'type'> {
  readonly label: string;
  readonly initial: string;
  readonly shortLabel: string;
  readonly isReply: boolean;
  readonly isLost: boolean;
  /** When the message is delivered, in ms. Null if it never is. */
  readonly arrivesAt: number | null;
  /** True if the message counts toward the answer's total. */
  readonly isCounted: boolean;
}

export interface SolutionStep {
  readonly firstRound: number;
  readonly lastRound: number;
  /** The times of the step's first and last event, in ms. They can be fractions of a round. */
  readonly times: readonly [number, number];
  /**
   * The election's last step is `closing` if it sends no election message, so that the answer does
   * not count it as a round. `aftermath` covers the rounds after the election.
   */
  readonly kind: 'round' | 'idle' | 'closing' | 'aftermath';
  readonly sentences: readonly string[];
  readonly messages: readonly StepMessage[];
  /** The messages of the round, and the nodes after they have acted. Null if nothing is new. */
  readonly figure: Figure | null;
}

/** With more events than this, a round is described by its summary or by the nodes that send. */
const MAX_CAPTIONS = 5;
const MAX_SENDER_CAPTIONS = 8;
const SHORT_SUMMARY_LENGTH = 165;
const LONG_SUMMARY_LENGTH = 320;
const ONLY_ROUTINE = 'No election message is sent or received.';

function readMessage(run: RunView, index: number, isCounted: boolean): StepMessage {
  const { from, to, type, fate, endedBy, endedUs } = run.trace.sent(index);
  const message = run.message(index);
  const style = run.algorithm.presentation.messages[message.type]?.(message);
  const value = style?.contents ?? style?.carries;
  const initial = style?.initial ?? type;
  const face = { shape: style?.shape ?? 'request', ...(value !== undefined && { carries: value }) };
  return {
    from,
    to,
    type,
    label: formatMessageLabel({ type, face }),
    initial,
    shortLabel: value === undefined ? initial : `${initial}(${value})`,
    isReply: isReplyShape(face.shape),
    isLost: endedBy >= 0 && fate !== 'delivered' && fate !== 'crashed',
    arrivesAt: fate === 'delivered' ? endedUs / 1000 : null,
    isCounted,
  };
}

/** Joins labels and counts repeats: "OK ×2, ELECTION". */
function joinLabels(labels: readonly string[]): string {
  return [...groupBy(labels, (label) => label)]
    .map(([label, { length }]) => (length > 1 ? `${label} ×${length}` : label))
    .join(', ');
}

function createArrows(messages: readonly StepMessage[]): readonly FigureArrow[] {
  const byLink = groupBy(messages, ({ from, to }) => JSON.stringify([from, to]));
  return [...byLink].map(([link, group]) => {
    const [from, to] = JSON.parse(link) as [NodeId, NodeId];
    const counted = group.filter(({ isCounted }) => isCounted);
    const isReply = counted.every((message) => message.isReply);
    return {
      from,
      to,
      label: joinLabels(group.map(({ label }) => label)),
      shortLabel: joinLabels(group.map(({ shortLabel }) => shortLabel)),
      line: counted.length === 0 ? 'uncounted' : isReply ? 'reply' : 'request',
      isLost: group.every(({ isLost }) => isLost),
    };
  });
}

/** Lists the checks and commits that the question asks about. */
const listAskedLogEvents = (run: RunView): ReturnType<typeof listLogEvents> =>
  asksAboutLog(run) ? listLogEvents(run) : [];

/** A commit can travel in messages that are otherwise routine. */
const hasCommit = (run: RunView, start: number, end: number): boolean =>
  listAskedLogEvents(run).some(({ event, commit }) => commit && event >= start && event < end);

/** True if a reader needs this event. Acknowledgments and silent timers only add noise. */
function isWorthTelling(run: RunView, event: number): boolean {
  const record = run.trace.event(event);
  const { kind, sends, message } = record;
  if (sends[1] > sends[0] || hasCommit(run, event, event + 1)) return true;
  if (kind === 'command') return !isToldByItsEffect(run, record);
  if (kind === 'start') return false;
  if (message !== null && kind === 'drop') return run.trace.sent(message).fate !== 'crashed';
  if (message !== null && run.trace.isElectionMessage(message)) return true;
  return getRunHistory(run).factsIn(event, event + 1).length > 0;
}

/** Keeps a caption's general remark, such as how votes are ranked, only the first time. */
function dropRepeatedRemarks(captions: readonly string[]): readonly string[] {
  const seen = new Set<string>();
  return captions.map((caption) => {
    // A sentence that starts with "It" is about this caption's node.
    const [, main = caption, remark = ''] = /^(.+\.) (?!It )([A-Z][^.]+\.)$/.exec(caption) ?? [];
    const isRepeat = seen.has(remark);
    seen.add(remark);
    return isRepeat ? main : caption;
  });
}

/** Stands for a caption's node, which no ID can equal. */
const ANY_NODE = '?';

/** Joins three or more one-sentence captions that differ only in the node that they start with. */
function mergeCaptions(
  phrases: readonly TranslatablePhrase[],
  run: RunView,
  say: ExportTextFormatter['say'],
): readonly string[] {
  const parts = phrases.map((phrase) => {
    const { key, values = {} } = phrase;
    const sayWith = (name: string, node: string): string =>
      say({ key, values: { ...values, [name]: node } });
    const subject = Object.keys(values).find((name) => {
      const text = sayWith(name, ANY_NODE);
      return (
        text.startsWith(`${ANY_NODE} `) &&
        text.lastIndexOf(ANY_NODE) === 0 &&
        splitSentences(text).length === 1
      );
    });
    const sayOf = (node: string): string => (subject ? sayWith(subject, node) : say(phrase));
    return { sayOf, node: subject ? String(values[subject]) : '', pattern: sayOf(ANY_NODE) };
  });
  const groups = groupBy(parts, ({ pattern }) => pattern);
  return parts.flatMap((part) => {
    const group = groups.get(part.pattern)!;
    const nodes = run.world.ids.filter((id) => group.some(({ node }) => node === id));
    if (nodes.length < 3 || nodes.length < group.length) return part.sayOf(part.node);
    const each = `Each of ${formatNodesInSentence(
      run,
      group.map(({ node }) => node),
    )}`;
    return part === group[0] ? part.sayOf(each) : [];
  });
}

/** Prefers the events' own captions, because they give the reasons. */
function describeRound(
  run: RunView,
  { events: [start, end], summary, sent }: RoundSummary,
  say: ExportTextFormatter['say'],
): readonly string[] {
  const events = Array.from({ length: end - start }, (_, index) => start + index).filter((event) =>
    isWorthTelling(run, event),
  );
  const describe = (event: number): TranslatablePhrase => describeStep(run.step(event), run);
  const describeAll = (list: readonly number[]): readonly string[] =>
    dropRepeatedRemarks(mergeCaptions(omitToldRestarts(run, list).map(describe), run, say));
  if (events.length > 0 && events.length <= MAX_CAPTIONS) return describeAll(events);
  if (summary.length <= SHORT_SUMMARY_LENGTH) return [summary];
  const decisive = events.filter((event) => {
    const { sends, kind } = run.trace.event(event);
    return sends[1] > sends[0] || kind === 'command';
  });
  const hasDecision = getRunHistory(run)
    .factsIn(start, end)
    .some(({ fact }) => fact === 'belief');
  if (sent.length === 0 && decisive.length === 0 && !hasDecision)
    return ['Earlier messages arrive, and no node sends a message.'];
  // Without a send, the commands alone would hide what the deliveries change.
  return sent.length > 0 && decisive.length <= MAX_SENDER_CAPTIONS
    ? describeAll(decisive)
    : [summary];
}

/** True if the round has only heartbeats, or, with link delays, messages to a node that started crashed. */
function isUneventful(
  run: RunView,
  { events, sentences, sent, delivered, dropped }: RoundSummary,
): boolean {
  if (hasCommit(run, ...events)) return false;
  if (sentences.length === 0 && sent.length === 0) return true;
  const { trace, algorithm, scenario, commands } = run;
  const [start, end] = events;
  const wasAlwaysDown = ({ fate, to }: SentMessageRecord): boolean =>
    fate === 'crashed' && scenario.initial?.down?.includes(to) === true;
  const isRoutine = (index: number): boolean =>
    !trace.isElectionMessage(index) && algorithm.presentation.routine(run.message(index));
  return (
    [...sent, ...delivered].every(isRoutine) &&
    dropped.every(
      (index) => isRoutine(index) || (hasGivenDelays(scenario) && wasAlwaysDown(trace.sent(index))),
    ) &&
    getRunHistory(run).factsIn(start, end).length === 0 &&
    !commands.some(({ outcome }) => outcome && outcome.event >= start && outcome.event < end)
  );
}

/**
 * Returns the last round with an election message, a command, a repair, a commit, or a claim to leadership
 * that begins or ends. A run that has logs but no election is about those logs, so all of its messages count.
 */
function findLastToldRound(run: RunView): number {
  const { trace, commands, selfBeliefs, scenario } = run;
  const sends = listSends(run);
  const isAboutLogs =
    scenario.initial?.logs !== undefined &&
    !sends.some(({ index }) => trace.isElectionMessage(index));
  let lastUs = Math.max(
    ...selfBeliefs.map(({ fromUs, toUs }) => toUs ?? fromUs),
    ...commands.map(({ outcome }) => outcome?.us ?? 0),
    ...listAskedLogEvents(run)
      .slice(-1)
      .map(({ event }) => trace.timeUs(event)),
  );
  for (const { index, sentUs, endedUs } of sends) {
    if (isAboutLogs || trace.isElectionMessage(index)) lastUs = Math.max(lastUs, sentUs, endedUs);
  }
  return getRoundNumber(lastUs);
}

function findEventTimes(
  { trace, scenario }: RunView,
  firstRound: number,
  lastRound: number,
): SolutionStep['times'] {
  const start = trace.countAt(getRoundEndUs(firstRound - 1));
  const end = trace.countAt(getRoundEndUs(lastRound));
  const times = Array.from({ length: end - start }, (_, at) => trace.event(start + at))
    .filter(({ message }) => message === null || !isUntimed(scenario, trace.sent(message)))
    .map(({ us }) => us / 1000);
  return [times[0] ?? firstRound - 1, times.at(-1) ?? lastRound - 1];
}

/** Moves the playhead. A network's duplicates are left out, as they are in the answer. */
export function listSolutionSteps(
  run: Session,
  say: ExportTextFormatter['say'],
): readonly SolutionStep[] {
  const { trace } = run;
  const isOnlyAboutLog = countUpToPlayhead(run)?.isOnlyAboutLog;
  const isCounted = isOnlyAboutLog ? (): boolean => true : createCountingTest(run);
  const readMessages = (indexes: readonly number[]): readonly StepMessage[] =>
    indexes
      .filter((index) => !trace.isCopy(index))
      .map((index) => readMessage(run, index, isCounted(index)));
  const steps: Omit<SolutionStep, 'times'>[] = [];
  const lastRound = findLastToldRound(run);
  const onlyRoutine = isOnlyAboutLog ? 'No log or commit index changes.' : ONLY_ROUTINE;
  let sends = 0;
  for (let number = 1; number <= lastRound; number++) {
    const round = summarizeRound(run, number, say, { maxLength: LONG_SUMMARY_LENGTH });
    const rounds = { firstRound: number, lastRound: number };
    sends += round.sent.length;
    const messages = readMessages(round.sent);
    const hasStepDown = run.selfBeliefs.some(
      ({ toUs }) => toUs !== null && getRoundNumber(toUs) === number,
    );
    if (!hasStepDown && isUneventful(run, round)) {
      const before = steps.at(-1)?.kind === 'idle' ? steps.pop() : undefined;
      const routine = [...(before?.messages ?? []), ...messages];
      const hasTraffic =
        routine.length + round.delivered.length > 0 || before?.sentences[0] === onlyRoutine;
      const sentence = hasTraffic ? onlyRoutine : round.summary;
      const idle = { sentences: [sentence], messages: routine, figure: null };
      steps.push({ ...rounds, ...idle, firstRound: before?.firstRound ?? number, kind: 'idle' });
      continue;
    }
    const sentences = describeRound(run, round, say);
    run.seekEvent(round.events[1]);
    const figure = { ...readFigure(run), arrows: createArrows(messages) };
    const isClosing =
      number === lastRound &&
      number > 1 &&
      !isOnlyAboutLog &&
      !round.sent.some((index) => trace.isElectionMessage(index));
    const kind = isClosing ? 'closing' : 'round';
    const shown = steps.findLast((step) => step.figure !== null)?.figure?.nodes;
    const isNews = messages.length > 0 || JSON.stringify(shown) !== JSON.stringify(figure.nodes);
    steps.push({ ...rounds, kind, sentences, messages, figure: isNews ? figure : null });
  }
  const later = Array.from({ length: trace.sends - sends }, (_, index) => sends + index);
  if (later.length > 0) {
    steps.push({
      firstRound: lastRound + 1,
      lastRound: getRoundNumber(trace.sent(trace.sends - 1).sentUs),
      kind: 'aftermath',
      sentences: [
        isOnlyAboutLog
          ? 'The remaining messages change no log.'
          : 'The remaining messages are not part of an election.',
      ],
      messages: readMessages(later),
      figure: null,
    });
  }
  // With link delays, most rounds are spent waiting for a message.
  return steps
    .filter(
      ({ kind, messages }) =>
        !hasGivenDelays(run.scenario) || kind !== 'idle' || messages.length > 0,
    )
    .map((step) => ({ ...step, times: findEventTimes(run, step.firstRound, step.lastRound) }));
}
