/** Opens the dialog that exports a SCORM package, with a lesson already chosen. */
import { createStore } from 'zustand/vanilla';
import type { LoadedLesson } from '../../../lessons';
import { pageStore } from '../stores/globalUiStore';

export const scormRequestStore = createStore<LoadedLesson | null>(() => null);

export function openScormExport(lesson: LoadedLesson): void {
  scormRequestStore.setState(lesson, true);
  pageStore.setState({ dialog: 'scorm' });
}
