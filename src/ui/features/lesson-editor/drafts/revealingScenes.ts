/** Finds what would show a student of homework an answer, and leaves it out. Students can open every scene before they submit. */
import * as z from 'zod/mini';
import { isAfter } from '../../../../measure/positions';
import { isRunAskedAbout } from '../../../../lessons/sceneSteps';
import { omitTexts } from '../../../../scenario/editing/scenarioKeys';
import type { Playhead, Session } from '../../../../session/types';
import { createStoredStore } from '../../../lib/storedStore';
import { EXERCISE_ANSWER } from './createScenesFromStops';
import { editDraftScene, findChain } from './draftEdits';
import type { DraftScene, LessonDraft } from './lessonDraft';
import { deleteDraftScene, listRunGroup } from './sceneGroupEdits';
import { createLessonSceneSession, locateScene } from './simulateScenePreview';
import { findOwnStart, getSceneRange } from './stepEdits';

export interface RevealingScene {
  readonly scene: DraftScene;
  /** The first question past whose picture the scene shows the run. */
  readonly question: DraftScene;
}

/** Nothing can check these, and a student reads both before submitting. */
export const LESSON_TEXTS = ['about', 'end'] as const;

interface Stretch {
  readonly scene: DraftScene;
  /** The same for scenes that show the same run. */
  readonly runId: string;
  readonly from: Playhead;
  /** The latest position that a student can see in the scene. An exercise's answer tells the whole run. */
  readonly last: Playhead;
}

/** A scene's run ends at a time, so a student who explores it can step through all events of its last instant. */
function findReach(run: Session, until: Playhead | null): Playhead {
  if (until === null) return { event: Infinity, us: Infinity };
  run.computeTo(until.us, Infinity);
  return { event: run.trace.countAt(until.us), us: until.us };
}

/** Skips scenes that cannot be played, which the editor reports by itself. */
async function listStretches(draft: LessonDraft): Promise<readonly Stretch[]> {
  const runs = new Map<string, Session>();
  const stretches: Stretch[] = [];
  for (const scene of draft.scenes.filter(({ textOnly }) => !textOnly)) {
    const [source = scene] = listRunGroup(draft, findChain(draft, scene.key)[0]!);
    const given = JSON.stringify(source.scenario);
    if (!runs.has(given)) {
      const loaded = await createLessonSceneSession(source.scenario);
      if (!loaded.ok) continue;
      runs.set(given, loaded.value);
    }
    const run = runs.get(given)!;
    const { from, until } = await locateScene(run, getSceneRange(draft, scene));
    if (from === null) continue;
    const parts = draft.scenes.filter(({ sourceKey }) => sourceKey === scene.key);
    stretches.push({
      scene,
      runId: source.vary ? source.key : JSON.stringify(omitTexts(run.scenario, 'view')),
      from,
      last: isRunAskedAbout(scene, parts)
        ? from
        : findReach(run, scene.origin === EXERCISE_ANSWER ? null : until),
    });
  }
  return stretches;
}

export async function findRevealingScenes(draft: LessonDraft): Promise<readonly RevealingScene[]> {
  const stretches = await listStretches(draft);
  const questions = stretches.filter(({ scene }) => scene.ask);
  return stretches.flatMap(({ scene, runId, last }) => {
    // A task lets the student play the run.
    if (scene.ask && scene.task) return { scene, question: scene };
    // No student gets two scenes of one pool.
    const isGivenToo = ({ key, pool }: DraftScene): boolean =>
      key !== scene.key && (pool === undefined || pool !== scene.pool);
    const shown = questions.find(
      (one) => one.runId === runId && isGivenToo(one.scene) && isAfter(last, one.from),
    );
    return shown ? { scene, question: shown.scene } : [];
  });
}

const MAX_REMEMBERED = 1000;

/** The keys of the revealing scenes that the author has chosen to keep. */
export const keptScenesStore = createStoredStore<readonly string[]>({
  key: 'keptScenes',
  lifetime: 'browser',
  initial: [],
  parse: z.array(z.string()).parse,
  merge: (known, added) => [...new Set([...known, ...added])].slice(-MAX_REMEMBERED),
});

/** Homework can get such scenes by an edit or from a file, and is not handed out until the author has decided. */
export const hasUncheckedScenes = (found: readonly RevealingScene[]): boolean =>
  found.some(({ scene }) => !keptScenesStore.read().includes(scene.key));

/** `leftOut` has the keys of scenes, and names from `LESSON_TEXTS`. Every other scene keeps its stretch of the run. */
export async function convertToHomework(
  lesson: LessonDraft,
  leftOut: ReadonlySet<string>,
): Promise<LessonDraft> {
  const kept = Object.entries(lesson).filter(([name]) => !leftOut.has(name));
  let draft: LessonDraft = { ...(Object.fromEntries(kept) as LessonDraft), mode: 'homework' };
  for (const [at, scene] of lesson.scenes.entries()) {
    const previous = lesson.scenes[at - 1];
    if (!scene.continues || !previous || leftOut.has(scene.key)) continue;
    if (previous.ask || leftOut.has(previous.key))
      draft = editDraftScene(scene.key, await findOwnStart(lesson, scene))(draft);
  }
  for (const key of [...leftOut].toReversed()) draft = deleteDraftScene(key)(draft);
  return draft;
}
