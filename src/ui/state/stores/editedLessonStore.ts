/** The draft that the editor shows. The menu items that print and export apply to it. */
import { createStore } from 'zustand/vanilla';
import type { Lesson } from '../../../lessons';

interface EditedLesson {
  readonly build: () => Promise<Lesson>;
}

export const editedLessonStore = createStore<EditedLesson | null>(() => null);
