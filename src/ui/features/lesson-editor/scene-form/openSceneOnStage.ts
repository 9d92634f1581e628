/** Shows the scenes of a draft in the cluster view, and sets their start and end from the playhead. */
import { loadSceneComparisonClusters } from '../../../../lessons';
import { toSceneBoundary } from '../../../../lessons/sceneBoundaries';
import { getSceneView, isNarratedStep } from '../../../../lessons/sceneSteps';
import { isPuzzle } from '../../../../lessons/taskActionKinds';
import type { Playhead } from '../../../../session/types';
import type { App } from '../../../state/context/appContext';
import { getComparison } from '../../../state/context/currentMode';
import { advanceToTimeOf } from '../../../state/player/seekToStart';
import { applyScenarioViewSettings } from '../../../state/stores/scenarioViewSettings';
import { captureSceneStart } from '../drafts/captureRunAsScene';
import { draftStore, updateDraftScene } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { listRunGroup } from '../drafts/sceneGroupEdits';
import { simulateLessonScenePreview } from '../drafts/simulateScenePreview';
import { getSceneRange } from '../drafts/stepEdits';
import { findStagedScene, hasSameRun, saveStagedFaults, stageRun } from './stagedRun';

let latestRequest = 0;

/** Declares that Simulate already shows the scene's run. */
export function markSceneAsShown({ router }: App, key: string): void {
  const { simulate } = router.apps;
  stageRun(simulate, key, (other) => {
    draftStore.openScene(other);
    void openSceneOnStage(simulate, other);
  });
}

/** Shows what students see beside the scene's text: the end of a narrated step, and the start of any other scene. */
export async function openSceneOnStage({ router }: App, key: string): Promise<void> {
  const app = router.apps.simulate;
  const request = ++latestRequest;
  const shown = await findStagedScene();
  const { draft } = draftStore.store.getState();
  const { scenes } = draft;
  const at = scenes.findIndex((one) => one.key === key);
  const scene = scenes[at];
  if (scene === undefined) return;
  const range = getSceneRange({ title: '', scenes }, scene);
  const [{ beside = [] } = scene] = range.continued;
  const view = getSceneView({ scene, continued: range.continued });
  const preview = await simulateLessonScenePreview(range);
  // The scene's form says why it cannot be shown.
  if (!('run' in preview)) return;
  const { scenario, run, from, until } = preview;
  const position = (isNarratedStep(scenes, at) && until) || from;
  const first = { scenario, algorithm: run.algorithm };
  const others = await loadSceneComparisonClusters(beside, first, 'beside', 'file');
  if (request !== latestRequest) return;
  // Staying in the run keeps its undo history.
  if (shown !== undefined && hasSameRun(scene, shown) && getComparison(app) === null) {
    applyScenarioViewSettings(app.stores, view);
    app.controls.seekEvent(position.event);
    advanceToTimeOf(app.session, position);
  } else {
    const opened = await app.runAccess.openAtPosition(
      { ...scenario, ...(view && { view }) },
      position,
      shown === undefined ? 'push' : 'keep',
      others.ok ? others.value : [],
    );
    if (opened === null) return;
  }
  markSceneAsShown(app, key);
}

/** Expands a scene's form, and shows the scene. The form of a template shows a student's variant by itself. */
export async function chooseScene(app: App, key: string): Promise<void> {
  draftStore.openScene(key);
  const { draft } = draftStore.store.getState();
  const scene = draft.scenes.find((one) => one.key === key);
  if (scene && !scene.textOnly && !listRunGroup(draft, scene)[0]?.vary)
    await openSceneOnStage(app, key);
}

/** Setting the start also makes the faults of an attempt at the task part of the scene. */
export async function startSceneAtPlayhead({ session }: App, scene: DraftScene): Promise<void> {
  // A puzzle starts after all commands of its instant.
  const { us } = session.playhead;
  const time = us > 0 ? { atMs: us / 1000 } : undefined;
  const from = isPuzzle(scene) ? time : captureSceneStart(session);
  await saveStagedFaults();
  updateDraftScene(scene.key, { from, stop: undefined });
}

export async function endSceneAtPlayhead(
  { session }: App,
  key: string,
  from: Playhead,
): Promise<void> {
  const until = toSceneBoundary(session, from, session.playhead);
  await findStagedScene();
  // The author has now chosen the end, so removing the question must not restore the old one.
  updateDraftScene(key, { until, stop: undefined, previousEnd: undefined });
}
