/** The instance that the author is looking at: whose it is, its answer, and its run in the cluster view. */
import i18next from 'i18next';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type {
  LessonQuestion,
  LoadedLessonScene,
  QuestionResponse,
  SceneDryRun,
} from '../../../../lessons';
import {
  finishSceneDryRun,
  formatResponse,
  getInstanceKey,
  instantiateScene,
} from '../../../../lessons';
import type { Result, Scenario } from '../../../../scenario/types';
import type { App } from '../../../state/context/appContext';
import type { DraftCheck } from './checkDraft';
import { findLoadedScene } from './checkDraft';

/** Paging counts through the student IDs 1, 2, 3 and so on. */
export const previewStudentStore = createStore<{ readonly studentId: string }>(() => ({
  studentId: '1',
}));

export function playInstance(scene: LoadedLessonScene, key: string): Result<SceneDryRun> {
  const drawn = instantiateScene(scene, key);
  return drawn.ok ? { ok: true, value: finishSceneDryRun(drawn.value) } : drawn;
}

/** Returns the previewed student's instance. Null if the scene does not vary or has a known problem. */
export function usePreviewInstance(
  check: DraftCheck | null,
  key: string,
): Result<SceneDryRun> | null {
  const { studentId } = useStore(previewStudentStore);
  return useMemo(() => {
    const scene = findLoadedScene(check, key);
    if (check === null || scene === null) return null;
    const [source = scene.scene] = scene.sharedBy ?? [];
    const sourceKey = check.draft.scenes.find((one) => one.key === key)?.sourceKey ?? key;
    if (source.vary === undefined || check.problems.some((one) => one.key === sourceKey))
      return null;
    return playInstance(scene, getInstanceKey(check.lesson, studentId));
  }, [check, key, studentId]);
}

const shownInstances = new WeakSet<Scenario>();

/** Opens an instance at its start. The browser's Back button returns to the run before the first instance. */
export async function showInstance(
  { session, runAccess }: App,
  { scene, from }: SceneDryRun,
): Promise<void> {
  const history = shownInstances.has(session.scenario) ? 'keep' : 'push';
  const { title, show } = scene.scene;
  const shown = { ...scene.scenario, name: title, ...(show && { view: show }) };
  shownInstances.add(shown);
  await runAccess.openAtPosition(shown, from ?? { event: 0, us: 0 }, history);
}

export function formatCorrectAnswer(answer: QuestionResponse | null, ask: LessonQuestion): string {
  if (answer === null) return i18next.t('writing.noAnswer');
  return (answer.type === 'choice' && ask.options?.[answer.value]?.text) || formatResponse(answer);
}
