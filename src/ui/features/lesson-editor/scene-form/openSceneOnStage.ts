/**
 * Opens the scenes of a draft lesson in the cluster view, and sets their start and end times from
 * the playhead.
 */
import type { SceneBoundary } from '../../../../lessons';
import { loadSceneComparisonClusters } from '../../../../lessons';
import type { Scenario } from '../../../../scenario/types';
import type { App } from '../../../state/context/appContext';
import { simulateLessonScenePreview } from '../drafts/simulateScenePreview';
import {
  captureComparedScenarios,
  playheadToSceneBoundary,
  captureSceneScenario,
} from '../drafts/captureRunAsScene';
import type { DraftScene } from '../drafts/lessonDraft';
import { getSceneView } from '../../../../lessons/sceneSteps';
import { editDraftScene, findChain } from '../drafts/draftEdits';
import { getSceneRange } from '../drafts/stepEdits';
import { draftStore } from '../drafts/draftStoreInstance';

/** Maps each scenario to the key of the draft lesson scene that it belongs to. */
const sceneKeyByScenario = new WeakMap<Scenario, string>();

export function associateScenarioWithDraftScene(scenario: Scenario, key: string): void {
  sceneKeyByScenario.set(scenario, key);
}

/**
 * True if the open run belongs to the draft lesson scene with this key, even if the user has
 * modified the run.
 */
export function isDraftSceneOnStage({ session }: App, key: string): boolean {
  return sceneKeyByScenario.get(session.scenario) === key;
}

/** Opens a draft lesson scene's run in the cluster view, at the scene's start time. */
export async function openSceneOnStage(app: App, scene: DraftScene): Promise<void> {
  const range = getSceneRange(draftStore.store.getState().draft, scene);
  const [{ beside = [] } = scene] = range.continued;
  const view = getSceneView({ scene, continued: range.continued });
  const preview = await simulateLessonScenePreview(range);
  if (!('run' in preview)) return;
  const { scenario, from } = preview;
  const shown = { ...scenario, ...(view && { view }) };
  associateScenarioWithDraftScene(shown, scene.key);
  const first = { scenario, algorithm: preview.run.algorithm };
  const others = await loadSceneComparisonClusters(beside, first, 'beside', 'file');
  await app.runAccess.openAtPosition(shown, from, 'push', others.ok ? others.value : []);
}

/**
 * Sets a lesson scene's start or end time to the playhead, and saves the commands that the user has
 * added to its run.
 */
export async function moveSceneBoundaryToPlayhead(
  app: App,
  key: string,
  edge: 'from' | 'until',
): Promise<void> {
  const place: SceneBoundary = playheadToSceneBoundary(app.session.playhead) ?? { atMs: 0 };
  const scenario = await captureSceneScenario(app);
  const isStart = edge === 'from' && 'atMs' in place && place.atMs === 0;
  const beside = captureComparedScenarios(app);
  const move = editDraftScene(key, {
    scenario,
    [edge]: isStart ? undefined : place,
    // The author has now chosen the end time, so removing the question must not restore the old
    // one.
    ...(edge === 'until' && { previousEnd: undefined }),
  });
  draftStore.change((draft) =>
    editDraftScene(findChain(draft, key)[0]?.key ?? key, { beside })(move(draft)),
  );
}
