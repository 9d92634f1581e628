/** Adds scenes to the draft lesson from the open run, the scenario library or another lesson. */
import type { LessonScene } from '../../../../lessons';
import { loadBuiltInLesson } from '../../../../lessons';
import { detachStep } from '../../../../lessons/detachStep';
import type { Scenario } from '../../../../scenario/types';
import { showNotice } from '../../../state/stores/noticeStore';
import type { App } from '../../../state/context/appContext';
import { getComparison, getActiveApp } from '../../../state/context/currentMode';
import { createLessonSceneSession } from '../drafts/simulateScenePreview';
import {
  captureComparedScenarios,
  shouldCaptureEntireRun,
  captureSceneStart,
  captureSceneScenario,
  getUnmodifiedLessonScene,
  captureSceneViewSettings,
} from '../drafts/captureRunAsScene';
import type { DraftScene } from '../drafts/lessonDraft';
import { generateRandomId } from '../../../lib/randomId';
import { markSceneAsShown, openSceneOnStage } from '../scene-form/openSceneOnStage';
import { findStagedScene } from '../scene-form/stagedRun';
import { draftStore, getLessonDisplayTitle } from '../drafts/draftStoreInstance';
import {
  chooseSceneTimeRange,
  chooseSceneTimeRangeFromStart,
} from '../drafts/chooseSceneTimeRange';
import { suggestSceneTitle } from '../drafts/suggestSceneTitle';
import { closeProgramEditor } from '../../../state/actions/editorActions';
import { openLessonEditorPanel } from './openLessonEditorPanel';

async function captureCurrentScene(app: App): Promise<LessonScene> {
  const other = getUnmodifiedLessonScene(app);
  if (other !== null) return detachScene(other);
  const taken = draftStore.store.getState().draft.scenes.map(({ title }) => title);
  const isEntireRun = isHomework() || shouldCaptureEntireRun(app);
  const [title, show] = [suggestSceneTitle(app, taken, isEntireRun), captureSceneViewSettings(app)];
  const { scenario: given, commands } = app.session;
  const from = captureSceneStart(app.session);
  const [compared, captured] = [captureComparedScenarios(app), await captureSceneScenario(app)];
  // Scenes of one run are recognized by having exactly the same scenario.
  const shown = app.router.shown.getState() === 'simulate' ? await findStagedScene() : undefined;
  const { scenario, beside } = shown ?? { scenario: captured, beside: compared };
  const range = isWholeExercise(given)
    ? {}
    : isEntireRun
      ? await chooseSceneTimeRange(scenario, { scenario: given, commands })
      : await chooseSceneTimeRangeFromStart({ scenario, ...(from && { from }) });
  const { about } = given;
  return {
    title,
    scenario,
    ...range,
    ...getNarrationDefaults(),
    ...(about !== undefined && { notes: about }),
    ...(beside && { beside }),
    ...(show && { show }),
  };
}

let queue: Promise<unknown> = Promise.resolve();

/**
 * Queues the addition of a lesson scene, so that additions run one at a time in order. A failure
 * does not block later additions.
 */
function enqueue(next: () => Promise<void>): Promise<void> {
  const result = queue.then(next, next);
  queue = result;
  return result;
}

export interface LibraryScenarioRef {
  readonly id: string;
  readonly title: string;
  /** Description of what happens in the scenario. */
  readonly watch: string;
}

/**
 * Adds a library scenario to the draft lesson without opening it. The new scene lasts from just
 * before the first fault to the scenario's most important moment.
 */
export function addLibraryScenarioToLesson({
  id,
  title,
  watch,
}: LibraryScenarioRef): Promise<void> {
  return enqueue(async () => {
    const run = await createLessonSceneSession(id);
    if (!run.ok) throw new Error(run.problems[0]?.problem);
    const range = isWholeExercise(run.value.scenario)
      ? {}
      : await chooseSceneTimeRange(id, run.value);
    const scene = { title, scenario: id, notes: watch, ...range, ...getNarrationDefaults() };
    appendScene({ ...scene, key: generateRandomId() });
  });
}

/** Adds scene `at` of a built-in lesson, including its text and exercise. */
export function addSceneToLesson(lessonId: string, at: number): Promise<void> {
  return enqueue(async () => {
    const { scenes } = await loadBuiltInLesson(lessonId);
    appendScene({ ...detachScene(detachStep(scenes[at]!)), key: generateRandomId() });
  });
}

/**
 * Removes what ties a copied scene to the other scenes of its lesson. Its section title (`part`) would
 * otherwise apply to all following scenes of the draft.
 */
function detachScene({
  part: _part,
  pool: _pool,
  sameRunAs: _source,
  ...scene
}: LessonScene): LessonScene {
  return scene;
}

const isHomework = (): boolean => draftStore.store.getState().draft.mode === 'homework';

/** A scene of homework is about to get a question, so only a lesson's scene starts as narration. */
const getNarrationDefaults = (): Pick<LessonScene, 'givens'> =>
  isHomework() ? {} : { givens: false };

/** Homework asks about a whole exercise, wherever the playhead is. */
const isWholeExercise = ({ timing }: Scenario): boolean => isHomework() && timing === 'textbook';

function appendScene(scene: DraftScene): void {
  draftStore.change((draft) => ({ ...draft, scenes: [...draft.scenes, scene] }));
}

async function captureAndAppend(app: App): Promise<void> {
  const { controls, router } = app;
  const taken = captureCurrentScene(app);
  // Pause only after capturing the run, because the captured time range depends on whether the run
  // was playing.
  controls.pause();
  const scene: DraftScene = { ...(await taken), key: generateRandomId() };
  appendScene(scene);
  draftStore.openScene(scene.key);
  // A comparison on Code does not come along to Simulate.
  const staysBehind = router.shown.getState() === 'code';
  openLessonEditorPanel(app);
  if (staysBehind) return openSceneOnStage(app, scene.key);
  if (router.shown.getState() === 'simulate') return markSceneAsShown(app, scene.key);
  // While a lesson is playing, the editor is hidden, so show a notification to confirm that the
  // scene was added.
  const { draft } = draftStore.store.getState();
  const values = { title: getLessonDisplayTitle(draft), count: draft.scenes.length };
  const way = { key: 'writing.show', go: router.returnToSimulate };
  showNotice({ key: 'writing.added', values, tone: 'info', way });
}

/** Adds the open run to the draft lesson as a new scene. */
export const addCurrentRunToLesson = (app: App): Promise<void> =>
  enqueue(() => {
    // The editor is on Simulate, and recognizes the scene by the run that is open there.
    if (getComparison(app) === null) closeProgramEditor(app);
    return captureAndAppend(getActiveApp(app));
  });
