/**
 * Plays a lesson: opens each scene's run at the scene's start, and stops it at the scene's end. Does
 * not use React, and keeps its state in the lesson store.
 */
import type { LoadedLesson, QuestionResponse, SceneDryRun } from '../../../../lessons';
import { computeCorrectResponse, isCorrectResponse, startSceneDryRun } from '../../../../lessons';
import type { Command } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { chooseLessonNodeLayout } from '../../../../drawing/layout/chooseLessonNodeLayout';
import type { Playhead } from '../../../../session/types';
import { markSuggestionDone } from '../../../state/stores/completedSuggestionsStore';
import { pageStore } from '../../../state/stores/globalUiStore';
import type { App } from '../../../state/context/appContext';
import { runInTimeSlices } from '../../../lib/timeSlicing';
import { findSavedWork } from '../../../state/stores/homeworkStore';
import type { ActiveLesson, LessonInstance } from '../../../state/stores/lessonStore';
import { getLessonAsWritten, isAwaitingAnswer } from '../../../state/stores/lessonStore';
import type { FirstAnswerCorrectness } from '../../../state/stores/lessonProgress';
import { markCompleted } from '../../../state/stores/completedActivities';
import { isBuiltInLesson, saveLessonProgress } from '../../../state/stores/lessonProgress';
import {
  isHomework,
  isStudentHomework,
  offersAnotherInstance,
  usesExerciseSheet,
} from './sceneDisplayRules';
import { updateLessonProgress } from './sceneProgress';
import { enterLessonMode } from './lessonMode';
import { canBranch, openSceneAsBranch } from '../../../state/actions/branchActions';

/** Opens a lesson at scene `at`, in the `App` of Learn. */
export function openLesson(
  { router }: App,
  loaded: LoadedLesson,
  id: string,
  at: number,
  tried: FirstAnswerCorrectness = {},
  instance: LessonInstance | null = null,
): void {
  const app = router.apps.learn;
  const { active } = app.stores.lesson.getState();
  const template = instance?.template ?? loaded;
  // Another instance or another student continues the same lesson.
  const isNew = active === null || getLessonAsWritten(active) !== template;
  if (isNew) {
    const kind = instance?.purpose === 'homework' ? 'homework' : 'lesson';
    enterLessonMode(app, kind, template, (left) =>
      openLesson(app, left.loaded, left.id, left.at, left.tried, left.instance),
    );
  }
  app.stores.lesson.setState({ isExploring: false });
  app.stores.view.setState({ panel: null, timeline: false });
  pageStore.setState({ dialog: null, loadError: null });
  void openScene(app, { loaded, instance, id, tried }, at, { entry: isNew ? 'push' : 'keep' });
}

/**
 * Opens or restarts scene `at` of the current lesson. If the learner came from a question,
 * `questionIndex` is the scene to return to.
 */
export function goToLessonScene(app: App, at: number, questionIndex: number | null = null): void {
  const { active } = app.stores.lesson.getState();
  if (active !== null) void openScene(app, active, at, { questionIndex });
}

/**
 * Opens a lesson scene at its end, with the answer revealed. A scene with a task opens at its start
 * instead, because the task is still unsolved.
 */
export function goToLessonSceneEnd(app: App, at: number): void {
  const { active } = app.stores.lesson.getState();
  if (active !== null) void openScene(app, active, at, { seen: !isStudentHomework(active) });
}

/** Reopens a scene as it was. A task starts over, because leaving it has discarded its commands. */
export async function restoreScene(app: App, left: ActiveLesson, place: Playhead): Promise<void> {
  const { run, at } = left;
  if (run === null || run.scene.scene.task !== undefined) return goToLessonScene(app, at);
  const { lesson } = app.stores;
  const { tried } = lesson.getState().active ?? left;
  const opened = { ...left, run, tried, phase: 'opens' } as const;
  saveProgress(opened, at);
  const end = isAwaitingAnswer(left) ? run.from : run.until;
  const didOpen = await loadSceneRun(app, opened, place, end, 'keep');
  const { active } = lesson.getState();
  if (active?.run === run)
    lesson.setState({ active: { ...active, phase: didOpen ? left.phase : 'failed' } });
}

/** Restarts the lesson from its first scene and clears all answers. */
export function restartLesson(app: App): void {
  const { active } = app.stores.lesson.getState();
  if (active === null) return;
  const instance = active.instance && { ...active.instance, responses: {} };
  void openScene(app, { ...active, instance, tried: {} }, 0);
}

interface OpenSceneOptions {
  /**
   * If the learner opened this lesson scene to review an answer, the index of the scene with that
   * question.
   */
  readonly questionIndex?: number | null;
  readonly entry?: 'push' | 'keep';
  /** If true, the lesson scene opens at its end, with the answer revealed. */
  readonly seen?: boolean;
}

type OpenedLesson = Pick<ActiveLesson, 'loaded' | 'instance' | 'id' | 'tried'>;

function saveProgress({ loaded, instance, id, tried }: OpenedLesson, at: number): void {
  if (instance?.purpose === 'practice') {
    const isAnswered = loaded.lesson.scenes.every(({ ask }, index) => !ask || index in tried);
    if (isAnswered) markCompleted({ kind: 'practice', id });
  }
  if (instance?.purpose === 'practice' || instance?.key === null) return;
  const key = instance?.purpose === 'lesson' ? { key: instance.key } : {};
  if (at >= loaded.scenes.length && isBuiltInLesson(id)) markCompleted({ kind: 'lesson', id });
  saveLessonProgress({ id, at, of: loaded.scenes.length, tried, ...key });
}

async function openScene(
  app: App,
  { loaded, instance, id, tried }: OpenedLesson,
  at: number,
  { questionIndex = null, entry = 'keep', seen = false }: OpenSceneOptions = {},
): Promise<void> {
  const { lesson } = app.stores;
  const scene = loaded.scenes[at];
  if (questionIndex === null) saveProgress({ loaded, instance, id, tried }, at);
  app.controls.pause();
  const phase = scene === undefined ? 'seen' : 'opens';
  const fresh = { run: null, onStage: null, response: null, end: null, solved: null } as const;
  const opened = {
    ...fresh,
    revealed: false,
    chooseLayout: chooseLessonNodeLayout,
    loaded,
    instance,
    id,
    at,
    phase,
    questionIndex,
    tried,
  } as const;
  lesson.setState(({ active }) => ({
    // Keep showing the previous run until the run of the next lesson scene is ready.
    active: { ...opened, onStage: active?.onStage ?? null },
  }));
  if (instance?.key === null) return;
  if (scene === undefined) {
    markSuggestionDone('lesson');
    return;
  }
  const initial = lesson.getState().active;
  const isCurrent = (): boolean => lesson.getState().active === initial;
  const run = startSceneDryRun(scene);
  if (!(await runInTimeSlices(() => run.advance() || canSkipDryRun(run), isCurrent))) return;
  if (run.from === null || (run.until === null && scene.scene.ask !== undefined)) {
    lesson.setState({ active: { ...opened, phase: 'failed', run } });
    return;
  }
  const response = findEarlierResponse(opened);
  const isSeen = seen || (response !== null && !usesExerciseSheet(opened));
  const last = isSeen && scene.scene.task === undefined ? run.until : null;
  // Do not play past the question until it is answered.
  // Homework never gives feedback, so there a question does not block the task of its scene.
  const isHomeworkTask = isHomework(opened) && scene.scene.task !== undefined;
  const end =
    scene.scene.ask === undefined || last !== null || isHomeworkTask ? run.until : run.from;
  const { commands, playhead } = (isHomeworkTask && findSavedWork(scene).attempt) || {};
  const place = playhead ?? last ?? run.from;
  const didOpen = await loadSceneRun(app, { ...opened, run }, place, end, entry, commands);
  const { active } = lesson.getState();
  if (active?.run !== run) return;
  const now = last === null ? 'stands' : 'seen';
  const revealed = last !== null || response !== null;
  lesson.setState({
    active: { ...active, phase: didOpen ? now : 'failed', response, revealed, end: last },
  });
  // A saved attempt may already solve the task.
  if (playhead !== undefined) updateLessonProgress(app);
}

/** Returns the answer to show in a reopened scene. A presenter always gets the open question. */
function findEarlierResponse(active: ActiveLesson): QuestionResponse | null {
  const { loaded, instance, at } = active;
  const isKept = offersAnotherInstance(active) && loaded.lesson.scenes[at]?.task === undefined;
  return (isKept && !pageStore.getState().present && instance?.responses?.[at]) || null;
}

/**
 * True if a lesson scene has a task and its scenario has an explicit end. Such a scene is simulated
 * in advance only up to its start, because the learner's actions determine the rest.
 */
function canSkipDryRun({ from, scene: { scene, scenario } }: SceneDryRun): boolean {
  const isOpen = scene.ask === undefined && scene.until === undefined;
  return from !== null && scene.task !== undefined && isOpen && scenario.untilMs !== undefined;
}

/** Opens a lesson scene's run, paused at `place`. The run cannot continue past `end`. */
async function loadSceneRun(
  { stores, runAccess }: App,
  activeLesson: ActiveLesson & { readonly run: SceneDryRun },
  place: Playhead,
  end: Playhead | null,
  entry: 'push' | 'keep',
  userCommands: readonly Command[] = [],
): Promise<boolean> {
  const { scene, scenario, beside } = activeLesson.run.scene;
  const commands = [...(scenario.commands ?? []), ...userCommands];
  const attempt = userCommands.length === 0 ? scenario : { ...scenario, commands };
  const onStage = buildLessonSceneScenario(attempt, scene.show, end);
  stores.lesson.setState({ active: { ...activeLesson, onStage } });
  stores.view.setState({ messages: 'focus' });
  return (await runAccess.openAtPosition(onStage, place, entry, beside, 'scene')) !== null;
}

/**
 * Returns the scenario to run for a lesson scene: without its title and description, with the
 * scene's view settings, and ending at `end`.
 */
export function buildLessonSceneScenario(
  scenario: Scenario,
  { select, messages, pace }: NonNullable<LoadedLesson['lesson']['scenes'][number]['show']> = {},
  end: Playhead | null,
): Scenario {
  const { name: _, about: _about, watch: _watch, notes: _notes, view: _view, ...run } = scenario;
  const view = {
    ...(select !== undefined && { select }),
    ...(messages !== undefined && { messages }),
    ...(pace !== undefined && { pace }),
  };
  return { ...run, view, ...(end !== null && { untilMs: end.us / 1000 }) };
}

/**
 * Records an answer and plays the scene from the question, discarding any changes made to the run
 * in the meantime. An exercise sheet shows the feedback at once, and plays only on request.
 */
export async function answerQuestion(app: App, response: QuestionResponse): Promise<void> {
  const { active } = app.stores.lesson.getState();
  const { run = null } = active ?? {};
  if (active === null || run === null || run.from === null) return;
  if (active.phase !== 'stands' || active.response !== null) return;
  const correct = computeCorrectResponse(run);
  const isCorrect = correct !== null && isCorrectResponse(response, correct, run.scene.scene.ask);
  // Only the first answer counts toward the score.
  const tried = { [active.at]: isCorrect, ...active.tried };
  const responses = { ...active.instance?.responses, [active.at]: response };
  const instance = active.instance && { ...active.instance, responses };
  const answered = { ...active, instance, response, tried, revealed: true };
  saveProgress(answered, active.questionIndex ?? active.at);
  app.stores.lesson.setState({ active: answered });
  if (!usesExerciseSheet(answered)) await playPastQuestion(app);
}

export async function playPastQuestion(app: App): Promise<void> {
  if (await playSceneWithoutAnswering(app)) app.controls.play();
}

/**
 * Lets a presenter play past a question without choosing an answer. Returns false if there is no
 * unanswered question or no run.
 */
export async function playSceneWithoutAnswering(app: App): Promise<boolean> {
  const { active } = app.stores.lesson.getState();
  if (active === null || !isAwaitingAnswer(active) || isStudentHomework(active)) return false;
  const { run } = active;
  if (run === null || run.from === null) return false;
  return loadSceneRun(app, { ...active, run, phase: 'plays' }, run.from, run.until, 'keep');
}

/**
 * Shows the scene's run with all controls, as a branch that plays past the scene's end. A task is
 * solved in the scene's own run, so it only gets the controls, as graded work does.
 */
export function exploreScene(app: App): void {
  const { lesson } = app.stores;
  if (!canBranch(app) || lesson.getState().active?.run?.scene.scene.task !== undefined)
    return lesson.setState({ isExploring: true });
  openSceneAsBranch(app);
}

export function setAnswerRevealed({ stores }: App, revealed: boolean): void {
  const { active } = stores.lesson.getState();
  if (active !== null) stores.lesson.setState({ active: { ...active, revealed } });
}
