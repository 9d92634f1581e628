/** States the givens of a scene in sentences, so that its question can be solved on paper. */
import { findDefinition } from '../../scenario/exercise/definitions';
import { formatLastZxid, formatLog } from '../../scenario/exercise/parseLogs';
import { msToUs } from '../../scenario/parsing/timeUnits';
import { getTextbookTiming, listStartedTimers } from '../../scenario/textbookTiming';
import { createSession } from '../../session/createSession';
import {
  describeExercise,
  formatNodesInSentence,
  getExerciseNouns,
  listStarters,
} from '../../session/exercises/describeExercise';
import type { AskedTopics, ExerciseDefinition } from '../../scenario/types';
import { computeExerciseAnswer, listSends } from '../../session/exercises/exerciseAnswer';
import { formatAlgorithmName } from '../../session/exercises/exerciseSource';
import { hasGivenDelays } from '../../scenario/displayUnit';
import { formatInstant } from '../../session/exercises/exerciseTime';
import type { RunView } from '../../session/types';
import { LOG_ANSWERS, LOG_COST_ANSWERS } from '../questions/logAnswers';
import type { PlayableScene } from '../readLesson';
import { isWholeInstant } from '../sceneBoundaries';
import { finishSceneDryRun } from '../sceneDryRun';
import { dependsOnScene, widenToQuestion } from '../sceneSteps';
import type { LessonScene } from '../types';

/** Answers that follow from the state before the election, whoever starts it. */
const STATIC_ANSWERS: readonly string[] = ['quorumSize', 'inQuorum', 'possibleWinners'];
const OUTCOME_ANSWERS: readonly string[] = ['leader', 'firstLeader', 'chosen', 'voters', 'attempt'];

/** Multiple choice and tasks can be about anything, so they get all rules. */
function findAskedTopics(run: RunView, parts: readonly LessonScene[]): AskedTopics {
  const specs = parts.flatMap(({ ask, task }) => (task ? [undefined] : ask ? [ask.answer] : []));
  const asks = (...kinds: readonly string[]): boolean =>
    specs.length === 0 || specs.some((spec) => spec === undefined || kinds.includes(spec.of));
  const counts = (type?: string): boolean =>
    asks() ||
    specs.some(
      (spec) =>
        (spec?.of === 'messages' || spec?.of === 'senders') &&
        (type === undefined || (('messageType' in spec && spec.messageType) || type) === type),
    );
  const { length } = listStarters(run);
  const live = run.world.candidates.length - (run.scenario.initial?.down?.length ?? 0);
  const hasLaterFaults = run.commands.some(({ us }) => us > 0);
  const textbook = getTextbookTiming(run.scenario, run.algorithm);
  const timers = textbook ? listStartedTimers(run.scenario, textbook) : [];
  return {
    runsTimer: (name) => timers.includes(name),
    // A restart or a timeout can start another election later.
    starters: hasLaterFaults ? 'some' : length === 1 ? 'one' : length === live ? 'all' : 'some',
    asksAnything: asks(),
    asksWinner: asks(...OUTCOME_ANSWERS),
    asksRounds: asks('rounds', 'time', 'duration'),
    asksLog: specs.some((spec) => LOG_ANSWERS.includes(spec?.of ?? '')),
    asksLogCost: specs.some((spec) => LOG_COST_ANSWERS.includes(spec?.of ?? '')),
    hasCommitIndexes: run.scenario.initial?.commitIndex !== undefined,
    counts,
    asksCost:
      asks() ||
      specs.some(
        (spec) => ![...STATIC_ANSWERS, ...OUTCOME_ANSWERS, ...LOG_ANSWERS].includes(spec?.of ?? ''),
      ),
  };
}

function describeLogs(run: RunView): readonly string[] {
  const { scenario, world, algorithm } = run;
  const logs = scenario.initial?.logs;
  if (logs === undefined) return [];
  const unit = algorithm.presentation.logs?.unit ?? 'term';
  const format = (log: readonly number[] = []): string =>
    unit === 'epoch' ? formatLastZxid(log) : `[${formatLog(log)}]`;
  const label =
    unit === 'epoch' ? 'Last zxids (epoch.counter)' : `Logs (the ${unit} of each entry)`;
  return [
    `${label}: ${world.candidates.map((id) => `${/^\d/.test(id) ? formatNodesInSentence(run, [id]) : id} has ${format(logs[id])}`).join(', ')}.`,
  ];
}

/** A boundary that is a condition is left to the question, because its time may be the answer. */
function describeTimeRange(
  { scene, scenario }: PlayableScene,
  { trace }: RunView,
): readonly string[] {
  const { from, until, ask, task } = scene;
  // In a task, the student decides what happens.
  if (task !== undefined && ask === undefined) return [];
  // A round's last instant, such as 1.999, stands for the time of its events.
  const format = (ms: number): string => {
    const [us, whole] = [msToUs(ms), Math.floor(ms)];
    const isRoundEnd =
      scenario.timing === 'textbook' &&
      us % 1000 === 999 &&
      trace.countAt(us) === trace.countAt(msToUs(whole));
    return formatInstant(scenario, isRoundEnd ? whole : ms);
  };
  const limits = [
    ...(from && isWholeInstant(from) && from.atMs > 0 ? [`after ${format(from.atMs)}`] : []),
    ...(until && isWholeInstant(until) ? [`up to and including ${format(until.atMs)}`] : []),
    ...(until && 'commands' in until ? [`before the fault at ${format(until.atMs)}`] : []),
  ];
  return limits.length === 0 ? [] : [`Consider only what happens ${limits.join(' and ')}.`];
}

/** States how messages to crashed nodes are counted, if the question counts any. */
function describeCounting(run: RunView, asked: AskedTopics): readonly string[] {
  const conventions = computeExerciseAnswer(run)?.conventions ?? [];
  const getValue = (id: string) => conventions.find((one) => one.id === id)?.value;
  const isAffected = listSends(run).some(
    ({ fate, type }) => fate === 'crashed' && asked.counts(type),
  );
  if (getValue('toCrashedNodes') === undefined || !isAffected) return [];
  const { node, leader } = getExerciseNouns(run);
  if (getValue('toCrashedNodes') === false) return [`Do not count messages to crashed ${node}s.`];
  const exception =
    getValue('toSuspectedLeader') === false
      ? `, except for an initiator’s message to the crashed ${leader}`
      : '';
  return [`Count messages to crashed ${node}s too${exception}.`];
}

function describeLostMessages(run: RunView, asked: AskedTopics): readonly string[] {
  const isAffected = listSends(run).some(
    ({ fate, type, endedBy }) =>
      endedBy >= 0 && fate !== 'delivered' && fate !== 'crashed' && asked.counts(type),
  );
  return isAffected ? ['A message that is lost counts as sent.'] : [];
}

/** Timing can decide the outcome if faults happen during the run, or if candidates compete for votes. */
function describeTiming(
  run: RunView,
  asked: AskedTopics,
  { majority, fields }: ExerciseDefinition,
): readonly string[] {
  if (hasGivenDelays(run.scenario)) return [];
  const hasVotes = majority !== undefined && fields.includes('starters');
  const isRace =
    run.commands.some(({ us }) => us > 0) || (hasVotes && listStarters(run).length > 1);
  return asked.asksCost || asked.asksLogCost || isRace
    ? ['Every message takes one round (one message delay).']
    : [];
}

/** States the algorithm's rules that the questions of `parts` need. The run must have textbook timing. */
export function describeRules(run: RunView, parts: readonly LessonScene[]): string {
  const rules = findDefinition(run.scenario)?.describeRules?.(
    run.params,
    findAskedTopics(run, parts),
  );
  return rules?.filter(Boolean).join(' ') ?? '';
}

interface InstanceTextOptions {
  /** True if the sentences go with the bare figure, which shows the logs and the graph. */
  readonly hasFigure?: boolean;
  /** All scenes that are asked under these givens. Defaults to the scene itself. */
  readonly parts?: readonly LessonScene[];
}

/** Returns short paragraphs with what the questions need. Nothing here gives away the answer. */
export function describeInstance(
  given: PlayableScene,
  { hasFigure = false, parts = [given.scene] }: InstanceTextOptions = {},
): readonly string[] {
  const scene = widenToQuestion(given);
  const { scenario, algorithm } = scene;
  const run = createSession(scenario, algorithm, undefined, () => []);
  const { from, until } = finishSceneDryRun(scene, run);
  // Commands after the scene are not part of the question.
  const end = until ?? from;
  if (end !== null && end.event > 0) run.forgetFrom(end);
  const { ask } = scene.scene;
  const isAskedAtPicture = ask !== undefined && !dependsOnScene(ask) && from?.us === until?.us;
  const asked = findAskedTopics(run, parts);
  const definition =
    getTextbookTiming(scenario, algorithm) === undefined ? null : findDefinition(scenario);
  const omitsStarters = !asked.asksCost && !asked.asksWinner && !asked.asksLog;
  const describedParams = [
    ...(definition?.conventions.map(({ id }) => id) ?? []),
    ...(definition?.describedParams ?? []),
  ];
  return [
    ...describeExercise(run, formatAlgorithmName(scenario, algorithm), {
      hasFigure,
      omitsStarters,
      omitsTimeRules: true,
      describedParams,
    }),
    ...(hasFigure ? [] : describeLogs(run)),
    definition && !omitsStarters ? describeRules(run, parts) : '',
    [
      ...(definition ? describeTiming(run, asked, definition) : []),
      ...(definition ? describeCounting(run, asked) : []),
      ...(definition ? describeLostMessages(run, asked) : []),
      ...(isAskedAtPicture ? [] : describeTimeRange(scene, run)),
    ].join(' '),
  ].filter(Boolean);
}
