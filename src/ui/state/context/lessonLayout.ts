/** Decides whether a lesson has the page to itself or shares it with the full set of controls. */
import { useStore } from 'zustand';
import { pageStore } from '../stores/pageStore';
import type { RunStores } from '../stores/createRunStores';
import { useApp } from './appContext';

export type LessonLayout = 'focused' | 'exploring';

/**
 * Returns undefined outside a lesson and in presentation mode, which has its own layout. Opening
 * the inspector or the timeline with a shortcut counts as exploring.
 */
export function getLessonLayout({ lesson, view }: RunStores): LessonLayout | undefined {
  const { active, isExploring } = lesson.getState();
  if (active === null || pageStore.getState().present) return undefined;
  const { panel, timeline } = view.getState();
  return isExploring || panel !== null || timeline ? 'exploring' : 'focused';
}

export function useLessonLayout(): LessonLayout | undefined {
  const { stores } = useApp();
  const select = (): LessonLayout | undefined => getLessonLayout(stores);
  useStore(pageStore, select);
  useStore(stores.view, select);
  return useStore(stores.lesson, select);
}
