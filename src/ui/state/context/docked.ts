/** Whether something stands at the right of the stage, so that the rest makes room for it. */
import { useStore } from 'zustand';
import { useApp } from './app';
import { hasPlace } from '../stores/lessonStore';

/** True while the details are open there, or a lesson. */
export function useDocked(): boolean {
  const { stores } = useApp();
  const panel = useStore(stores.view, (state) => state.panel !== null);
  const lesson = useStore(stores.lesson, hasPlace);
  return panel || lesson;
}
