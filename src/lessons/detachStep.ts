/** Gives a scene that continues others a start of its own, so that it can be used without them. */
import { RUN_START } from '../measure/statusHistory';
import { createSession } from '../session/createSession';
import type { PlayableScene } from './readLesson';
import { toSceneBoundary } from './sceneBoundaries';
import { startSceneDryRun } from './sceneDryRun';
import { getSceneView } from './sceneSteps';
import type { LessonScene, SceneBoundary } from './types';

function findStart(playable: PlayableScene): SceneBoundary | undefined {
  const session = createSession(playable.scenario, playable.algorithm);
  const dryRun = startSceneDryRun(playable, session);
  while (dryRun.from === null && !dryRun.advance());
  const { from } = dryRun;
  return from === null ? playable.continued?.[0]?.from : toSceneBoundary(session, RUN_START, from);
}

export function detachStep(playable: PlayableScene): LessonScene {
  const { continues: _, ...scene } = playable.scene;
  const { continued = [] } = playable;
  if (continued[0] === undefined) return scene;
  const { beside } = continued[0];
  const show = getSceneView(playable);
  const from = findStart(playable);
  return { ...scene, ...(from && { from }), ...(beside && { beside }), ...(show && { show }) };
}
