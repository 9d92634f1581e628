/** Saves the place in a lesson. The first load only reads places, so this loads with the lesson player. */
import type { FirstAnswerCorrectness, LessonProgress } from './lessonProgress';
import { isBuiltInLesson, lessonProgressStore } from './lessonProgress';

/** The answers that this tab last saved for each lesson, without those of other tabs. */
const ownAnswers = new Map<string, FirstAnswerCorrectness>();

/** Saves this tab's position and answers. Answers that another tab gave first are kept. */
export function saveLessonProgress(progress: LessonProgress): void {
  const { id, tried: own = {} } = progress;
  const known = lessonProgressStore.read().places;
  const stored = known.find((place) => place.id === id)?.tried ?? {};
  // An answer is missing from `own` only if this tab has started the lesson again.
  const isRestarted = Object.keys(ownAnswers.get(id) ?? stored).some((scene) => !(scene in own));
  const tried = isRestarted ? own : { ...own, ...stored };
  ownAnswers.set(id, own);
  // Only a built-in lesson has its answers in the scores too.
  const isOnlyCopy = !isBuiltInLesson(id) && Object.keys(own).length > 0;
  lessonProgressStore.save({ places: [{ ...progress, tried }] }, isOnlyCopy);
}
