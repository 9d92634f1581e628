/**
 * Chooses the page layout during a lesson: `focused` shows only the controls that the lesson needs,
 * and `exploring` shows all controls.
 */
import { useStore } from 'zustand';
import { pageStore } from '../stores/globalUiStore';
import type { RunStores } from '../stores/createRunStores';
import { useApp } from './appContext';

export type LessonLayout = 'focused' | 'exploring';

/**
 * Returns the lesson's page layout, or undefined outside a lesson and in presentation mode. The
 * layout is `exploring` if the user has opened the inspector.
 */
export function getLessonLayout({ lesson, view }: RunStores): LessonLayout | undefined {
  const { active, isExploring } = lesson.getState();
  if (active === null || pageStore.getState().present) return undefined;
  const { panel } = view.getState();
  return isExploring || panel !== null ? 'exploring' : 'focused';
}

export function useLessonLayout(): LessonLayout | undefined {
  const { stores } = useApp();
  const select = (): LessonLayout | undefined => getLessonLayout(stores);
  useStore(pageStore, select);
  useStore(stores.view, select);
  return useStore(stores.lesson, select);
}
