/** The mode handlers of a page that has no way to the rest of the site. */
import type { AppModeHandlers } from './appContext';

export const createUnavailableModes = (refuse: () => void): AppModeHandlers => ({
  showPage: async () => refuse(),
  navigate: async () => refuse(),
  resumeLesson: refuse,
  openLessonEditor: refuse,
  togglePresentation: refuse,
  toggleQuiz: refuse,
  compareAllFive: refuse,
  openSpeakerNotes: refuse,
});
