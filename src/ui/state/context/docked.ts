/**
 * Reports whether a panel is open to the right of the cluster view, so that the layout can make
 * space for it.
 */
import { useStore } from 'zustand';
import { useApp } from './app';
import { hasPlace } from '../stores/lessonStore';

/** True while the details panel or a lesson is open. */
export function useDocked(): boolean {
  const { stores } = useApp();
  const panel = useStore(stores.view, (state) => state.panel !== null);
  const lesson = useStore(stores.lesson, hasPlace);
  return panel || lesson;
}
