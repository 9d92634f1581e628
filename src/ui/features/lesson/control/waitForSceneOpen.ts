/** Waits for a lesson's scene after a reload. */
import type { App } from '../../../state/context/appContext';
import { isStudentHomework } from './sceneDisplayRules';
import { getLessonStore } from '../../../state/stores/lessonStore';

/**
 * Resolves once the lesson scene has opened. Until then the page holds the previous run, which
 * could give away the answer to a question.
 */
export function waitForSceneOpen(app: App): Promise<void> {
  const isSceneOpen = (): boolean => {
    const { active } = getLessonStore(app).getState();
    return active?.phase !== 'opens' || isStudentHomework(active);
  };
  if (isSceneOpen()) return Promise.resolve();
  return new Promise((resolve) => {
    const unsubscribe = getLessonStore(app).subscribe(() => {
      if (!isSceneOpen()) return;
      unsubscribe();
      resolve();
    });
  });
}
