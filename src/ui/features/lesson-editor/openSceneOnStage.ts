/** Opens draft scenes on the stage, and sets their start and end from the playhead. */
import type { SceneBoundary } from '../../../lessons';
import { loadSceneComparisonClusters } from '../../../lessons';
import type { Scenario } from '../../../scenario/types';
import type { App } from '../../state/context/appContext';
import { computeScenePreview } from './scenePreview';
import {
  captureComparedScenarios,
  playheadToSceneBoundary,
  captureSceneScenario,
} from './captureScene';
import type { DraftScene } from './lessonDraft';
import { updateDraftScene } from './draftStoreInstance';

/** Maps a scenario to the scene that was captured from it or opened as it. */
const sceneKeyByScenario = new WeakMap<Scenario, string>();

export function linkScenarioToScene(scenario: Scenario, key: string): void {
  sceneKeyByScenario.set(scenario, key);
}

/** True if the stage shows this scene's run, even if the user has modified the run. */
export function isDraftSceneOnStage({ session }: App, key: string): boolean {
  return sceneKeyByScenario.get(session.scenario) === key;
}

/** Opens a scene's run on the stage at the scene's start. */
export async function openSceneOnStage(app: App, { key, ...scene }: DraftScene): Promise<void> {
  const preview = await computeScenePreview(scene);
  if (!('run' in preview)) return;
  const { scenario, from } = preview;
  const shown = { ...scenario, ...(scene.show && { view: scene.show }) };
  linkScenarioToScene(shown, key);
  const first = { scenario, algorithm: preview.run.algorithm };
  const others = await loadSceneComparisonClusters(scene.beside ?? [], first, 'beside', 'file');
  await app.runAccess.openAtPosition(shown, from, 'push', others.ok ? others.value : []);
}

/**
 * Moves the scene's start or end to the playhead, and saves the commands that the user has added to
 * the run.
 */
export async function moveSceneBoundary(
  app: App,
  key: string,
  edge: 'from' | 'until',
): Promise<void> {
  const place: SceneBoundary = playheadToSceneBoundary(app.session.playhead) ?? { atMs: 0 };
  const scenario = await captureSceneScenario(app);
  const isStart = edge === 'from' && 'atMs' in place && place.atMs === 0;
  updateDraftScene(key, {
    scenario,
    beside: captureComparedScenarios(),
    [edge]: isStart ? undefined : place,
    // An end that the author chose stays when the question is removed.
    ...(edge === 'until' && { previousEnd: undefined }),
  });
}
