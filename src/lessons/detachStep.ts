/** Gives a scene that continues others a start of its own, so that it can be used without them. */
import type { Goal } from '../scenario/types';
import { createSession } from '../session/createSession';
import { evaluateGoal, isDurationGoal } from '../session/goals/goalEvaluation';
import type { PlayableScene } from './readLesson';
import { startSceneDryRun } from './sceneDryRun';
import { getSceneView } from './sceneSteps';
import type { LessonScene, SceneBoundary } from './types';

function listEventConditions(goal: SceneBoundary): readonly Goal[] {
  if ('all' in goal) return goal.all.flatMap(listEventConditions);
  if ('any' in goal) return goal.any.flatMap(listEventConditions);
  if ('then' in goal) return goal.then.flatMap(listEventConditions);
  return 'when' in goal && !isDurationGoal(goal) ? [goal] : [];
}

/** A time includes all events of its instant, so a start between two of them is named by its event. */
function findStart(playable: PlayableScene): SceneBoundary | undefined {
  const { scenario, algorithm, continued = [] } = playable;
  const session = createSession(scenario, algorithm);
  const dryRun = startSceneDryRun(playable, session);
  while (dryRun.from === null && !dryRun.advance());
  const { from } = dryRun;
  if (from === null) return continued[0]?.from;
  session.computeTo(from.us, Infinity);
  const time = { atMs: from.us / 1000 };
  if (from.event === (from.us === 0 ? 0 : session.trace.countAt(from.us))) return time;
  const boundaries = continued.flatMap((one) => [one.from ?? time, one.until ?? time]);
  for (const condition of boundaries.flatMap(listEventConditions).toReversed()) {
    for (let nth = 1; ; nth++) {
      const counted = { ...condition, nth };
      const { at } = evaluateGoal(session, counted, { event: 0, us: 0 }, from);
      if (at === null) break;
      if (at.event === from.event) return counted;
    }
  }
  return time;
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
