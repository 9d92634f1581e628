/** Starts the open task again. */
import type { App } from '../../../state/context/appContext';
import { saveWork } from '../../../state/stores/homeworkStore';
import { goToLessonScene } from './lessonController';
import { isHomework } from './sceneDisplayRules';

export function retryTask(app: App): void {
  const { active } = app.stores.lesson.getState();
  const scene = active?.loaded.scenes[active.at];
  if (active === null || scene === undefined) return;
  // Homework would reopen with the saved actions.
  if (isHomework(active)) saveWork(scene, { attempt: undefined });
  goToLessonScene(app, active.at, active.questionIndex);
}
