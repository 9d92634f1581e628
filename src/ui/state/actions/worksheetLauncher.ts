/** Opens the dialogs that print a lesson and export it as a question bank. They load on first use. */
import { createStore } from 'zustand/vanilla';
import type { Lesson } from '../../../lessons';
import { pageStore } from '../../state/stores/globalUiStore';

/** The lesson that the dialog was opened for. Null if it was opened from the menu. */
export const requestedLessonStore = createStore<Lesson | null>(() => null);

export function openWorksheetDialog(lesson: Lesson): void {
  requestedLessonStore.setState(lesson, true);
  pageStore.setState({ dialog: 'worksheet' });
}

export function openQuizExport(lesson: Lesson): void {
  requestedLessonStore.setState(lesson, true);
  pageStore.setState({ dialog: 'quiz' });
}
