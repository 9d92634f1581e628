/**
 * Chooses the page layout during a lesson: `focused` shows only the controls that the lesson needs,
 * and `exploring` shows all controls.
 */
import { useStore } from 'zustand';
import { useApp } from './appContext';
import type { App } from './appContext';
import { pageStore } from '../stores/globalUiStore';
import { getLessonStore } from '../stores/lessonStore';

export type LessonLayout = 'focused' | 'exploring';

/**
 * Returns the lesson's page layout, or undefined outside a lesson and in presentation mode. The
 * layout is `exploring` if the user has opened the inspector or What if?.
 */
function getLessonLayout(app: App): LessonLayout | undefined {
  const { active, isExploring } = getLessonStore(app).getState();
  if (active === null || app.guide.getState().isProjected) return undefined;
  const { panel } = app.stores.view.getState();
  const isCovered = panel !== null || pageStore.getState().dialog === 'whatIf';
  return isExploring || isCovered ? 'exploring' : 'focused';
}

export function useLessonLayout(): LessonLayout | undefined {
  const app = useApp();
  const select = (): LessonLayout | undefined => getLessonLayout(app);
  useStore(app.stores.view, select);
  useStore(pageStore, select);
  return useStore(app.guide, select);
}
