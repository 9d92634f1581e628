/** Turns one student's instance of a lesson into problems that can be solved without the simulator. */
import { listTaskHints } from '../../lessons/listTaskHints';
import { getAllowedActions } from '../../lessons/taskActionKinds';
import type { LoadedLesson, LoadedLessonScene, QuestionResponse, SceneDryRun } from '../../lessons';
import {
  computeCorrectResponse,
  describeInstance,
  finishSceneDryRun,
  instantiateLesson,
  listOfferedNodes,
  startSceneDryRun,
} from '../../lessons';
import { findPlaceholderNames } from '../../lessons/fillMetricPlaceholders';
import { listFormerResponses } from '../../lessons/questions/listFormerResponses';
import { getNumberTolerance, isCorrectResponse } from '../../lessons/questions/responses';
import { getExplanation, getOpeningText } from '../../lessons/sceneTexts';
import { findEarlierRules, widenToQuestion } from '../../lessons/sceneSteps';
import { hashRun } from '../../lessons/templates/instanceIdentity';
import { hasRounds } from '../../narration/rounds/rounds';
import { findRandomSetting } from '../../scenario/findRandomSetting';
import { findInitialLogsWarning } from '../../scenario/validation/initialLogsWarning';
import type { Playhead, Session } from '../../session/types';
import { createSession } from '../../session/createSession';
import { getClockUs } from '../../session/clockTime';
import { formatBugLabel } from '../bugLabel';
import { createExportTextFormatter } from '../exportTextFormatter';
import { drawExamFigures, isRunStart } from './examFigures';
import type { ExamAnswer, ExamPart, ExamProblem, ExamResult, RuleCard } from './examTypes';

const EVENTS_PER_SEARCH_STEP = 50;

function createAnswer(dryRun: SceneDryRun, correct: QuestionResponse): ExamAnswer {
  const { ask } = dryRun.scene.scene;
  if (correct.type === 'number')
    return { ...correct, tolerance: getNumberTolerance(correct.value, ask) };
  if (correct.type === 'choice') {
    const options = (ask?.options ?? []).map(({ text, because = '' }, index) => ({
      text: dryRun.fill(text),
      isCorrect: index === correct.value,
      explanation: dryRun.fill(because),
    }));
    return { type: 'choice', options };
  }
  const named = [correct.value ?? []].flat();
  const options = [
    ...listOfferedNodes(dryRun).map((id) => ({ text: id, isCorrect: named.includes(id) })),
    { text: 'None', isCorrect: named.length === 0 },
  ];
  return { type: correct.type, options: options.map((one) => ({ ...one, explanation: '' })) };
}

/** Returns the scene's question and task, or null if the question has no single correct answer. */
function listParts(loaded: LoadedLessonScene, dryRun: SceneDryRun): ExamPart[] | null {
  const { scene, questionId } = loaded;
  const { ask, task } = scene;
  const parts: ExamPart[] = [];
  const common = { name: questionId, title: scene.title, introduction: '' };
  if (ask !== undefined) {
    const correct = computeCorrectResponse(dryRun);
    if (correct === null) return null;
    // Sheets that were printed before a correction may be marked with a key that is printed after it.
    const formerAnswers = listFormerResponses(loaded)
      .filter(({ response }) => !isCorrectResponse(response, correct, ask))
      .map(({ release, response }) => ({ release, answer: createAnswer(dryRun, response) }));
    parts.push({
      ...common,
      id: `question ${questionId}`,
      text: dryRun.fill(ask.text),
      points: ask.points ?? 1,
      answer: createAnswer(dryRun, correct),
      ...(formerAnswers.length > 0 && { formerAnswers }),
      explanation: dryRun.fill(getExplanation(scene, ask.answer && ask.because)),
    });
  }
  if (task !== undefined) {
    const { text, atMost, points = 1 } = task;
    const limit =
      atMost === undefined || /at most/i.test(text)
        ? ''
        : ` Use at most ${atMost} action${atMost === 1 ? '' : 's'}.`;
    const allowed = getAllowedActions(scene);
    const only = allowed ? ` The only actions allowed are: ${allowed.join(', ')}.` : '';
    parts.push({
      ...common,
      id: `task ${questionId}`,
      text: `${dryRun.fill(text)}${limit}${only}`,
      points,
      answer: { type: 'written' },
      // The text for a solved task has placeholders that only a solving run can fill.
      explanation: dryRun.fill(listTaskHints(task).join(' ')),
    });
  }
  return parts;
}

function listWarnings(
  { scene, scenario, algorithm, beside }: LoadedLessonScene,
  { run }: SceneDryRun,
  parts: readonly ExamPart[],
): readonly string[] {
  const title = `“${scene.title}”`;
  const isAboutRun = scene.ask !== undefined && !scene.textOnly;
  const logsWarning = findInitialLogsWarning(scenario, algorithm);
  const random = findRandomSetting(scenario, algorithm);
  return [
    scene.task !== undefined &&
      `The task in ${title} becomes a written question, which you grade manually.`,
    isAboutRun &&
      !hasRounds(run) &&
      `${title} does not use textbook timing. Check that students can answer it without the simulator.`,
    isAboutRun &&
      random !== null &&
      `In ${title}, ${random} is random, so the answer may depend on the seed. Check that students can answer it without the simulator.`,
    ...parts
      .flatMap(({ formerAnswers = [] }) => formerAnswers)
      .map(
        ({ release }) =>
          `${title} had another answer in version ${release}, for some or all students. Grade what that version printed or exported by its answers. A worksheet’s answer key lists them at the end.`,
      ),
    logsWarning !== null && `${title}: ${logsWarning}`,
    beside !== undefined && `${title} compares clusters, but only the main cluster is shown.`,
  ].filter((warning) => warning !== false);
}

function findStart(loaded: LoadedLessonScene): Playhead | null {
  const dryRun = startSceneDryRun(loaded);
  while (dryRun.from === null && !dryRun.advance(EVENTS_PER_SEARCH_STEP));
  return dryRun.from;
}

/** Students see all figures at once, so none may show a run past the start of a question about it. */
function findFigurePosition(
  scenes: readonly LoadedLessonScene[],
  own: LoadedLessonScene,
  from: Playhead,
): Playhead {
  return scenes
    .filter((one) => one !== own && one.scene.ask && !one.scene.textOnly)
    .filter((one) => hashRun(one) === hashRun(own))
    .flatMap((one) => findStart(one) ?? [])
    .reduce((first, start) => (start.event < first.event ? start : first), from);
}

function describeFigure(run: Session, shown: Playhead, from: Playhead): string {
  const { instant } = createExportTextFormatter(run);
  const [shownAt, begins] = [shown, from].map((one) => instant(getClockUs(run, one)));
  if (isRunStart(run, from)) return '';
  if (shown === from) return `The figure shows the state at ${begins}, where this question begins.`;
  const state = isRunStart(run, shown) ? 'the start of the run' : `the state at ${shownAt}`;
  // Held moves take no time.
  const when = shownAt === begins ? '' : `, at ${begins}`;
  return `The figure shows ${state}. This question begins later${when}.`;
}

/** A task can last many simulated seconds, but its sheet needs only the start, unless more is described. */
function shortenTaskScene(loaded: LoadedLessonScene): LoadedLessonScene {
  const { scene, scenario } = loaded;
  const texts = [
    scene.say,
    scene.task?.text,
    ...(scene.task ? listTaskHints(scene.task) : []),
  ].join(' ');
  if (scene.ask !== undefined || findPlaceholderNames(texts).length > 0) return loaded;
  if (scenario.commands?.some(({ atMs }) => atMs !== 0)) return loaded;
  const from = findStart(loaded);
  if (from === null) return loaded;
  return { ...loaded, scene: { ...scene, until: { atMs: from.us / 1000 } } };
}

/** The givens are printed once for all parts that share a run. */
const listScenesOfRun = (
  scenes: readonly LoadedLessonScene[],
  { title, sameRunAs = title }: LoadedLessonScene['scene'],
): LoadedLessonScene['scene'][] =>
  scenes
    .map(({ scene }) => scene)
    .filter((scene) => (scene.sameRunAs ?? scene.title) === sameRunAs);

/** Returns the card that applies to each scene. */
function listRuleCards(scenes: readonly LoadedLessonScene[]): readonly (RuleCard | null)[] {
  const cards = scenes.map(({ scene: { title, rules } }) => rules && { title, rules });
  return scenes.map((_, at) => cards[at] ?? cards[findEarlierRules(scenes, at)] ?? null);
}

interface ProblemDraft extends ExamProblem {
  /** The last event that the givens cover. */
  readonly endEvent: number;
}

export async function buildExamProblems(
  loaded: LoadedLesson,
  studentId: string,
): Promise<ExamResult<readonly ExamProblem[]>> {
  const instance = await instantiateLesson(loaded, studentId);
  if (!instance.ok) {
    const reason = instance.problems.map(({ problem, hint }) => `${problem} ${hint}`).join(' ');
    return { ok: false, reason };
  }
  const scenes = instance.value.scenes.map(shortenTaskScene);
  const drafts = new Map<string, ProblemDraft>();
  const warnings: string[] = [];
  const leaveOut = (title: string): void =>
    void warnings.push(`“${title}” has no question or task, so it is left out.`);
  const cards = listRuleCards(scenes);
  const printed = cards.filter((_, at) => scenes[at]?.scene.ask ?? scenes[at]?.scene.task);
  for (const [index, one] of scenes.entries()) {
    const card = cards[index] ?? null;
    const { title, sameRunAs, ask, task } = one.scene;
    const say = getOpeningText(one.scene);
    const introducesOthers = scenes.some(({ scene }) => scene.sameRunAs === title);
    if (ask === undefined && task === undefined && !introducesOthers) {
      // One warning stands for all steps of a run.
      if (!one.scene.continues && !(one.scene.rules && printed.includes(card))) leaveOut(title);
      continue;
    }
    const run = createSession(one.scenario, one.algorithm);
    const dryRun = finishSceneDryRun(widenToQuestion(one), run);
    const { from, until } = dryRun;
    // A task's scene may end only once the student acts.
    const parts = from === null ? null : listParts(one, dryRun);
    if (from === null || parts === null) {
      const reason = `“${title}” ${from === null ? 'never starts' : 'does not have exactly one correct answer'}. Check the lesson in the editor, or with “conclave lesson”.`;
      return { ok: false, reason };
    }
    warnings.push(...listWarnings(one, dryRun, parts));
    if (one.scene.textOnly) {
      const introduction = dryRun.fill(say);
      drafts.set(title, { title, introduction, card, givens: [], figures: [], parts, endEvent: 0 });
      continue;
    }
    // Scenes that open at different times have different givens.
    const key = JSON.stringify([sameRunAs ?? title, from.event]);
    const earlier = drafts.get(key);
    const shown = findFigurePosition(scenes, one, from);
    const endEvent = (until ?? from).event;
    const introduction = dryRun.fill(say);
    const givens =
      earlier !== undefined && earlier.endEvent >= endEvent
        ? earlier.givens
        : [
            ...describeInstance(one, {
              hasFigure: true,
              parts: listScenesOfRun(scenes, one.scene),
            }),
            formatBugLabel(run),
            describeFigure(run, shown, from),
          ].filter(Boolean);
    drafts.set(key, {
      ...(earlier ?? { title, introduction, card, figures: drawExamFigures(run, shown) }),
      givens,
      endEvent: Math.max(endEvent, earlier?.endEvent ?? 0),
      parts: [
        ...(earlier?.parts ?? []),
        ...parts.map((part, at) =>
          earlier !== undefined && at === 0 ? { ...part, introduction } : part,
        ),
      ],
    });
  }
  for (const { title, parts } of drafts.values()) if (parts.length === 0) leaveOut(title);
  const value = [...drafts.values()].filter(({ parts }) => parts.length > 0);
  if (value.length > 0) return { ok: true, value, warnings };
  return { ok: false, reason: 'This lesson has no questions or tasks. Add one in the editor.' };
}
