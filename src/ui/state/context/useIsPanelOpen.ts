/**
 * Reports whether a panel is open to the right of the cluster view, so that the layout can make
 * space for it.
 */
import { useStore } from 'zustand';
import { useApp } from './appContext';
import { isLessonPanelOpen } from '../stores/lessonStore';
import { useIsQuizOpen } from '../stores/quizStore';

/** True while the details panel, a lesson or the quiz is open. */
export function useIsPanelOpen(): boolean {
  const { stores } = useApp();
  const panel = useStore(stores.view, (state) => state.panel !== null);
  const lesson = useStore(stores.lesson, isLessonPanelOpen);
  return useIsQuizOpen() || panel || lesson;
}
