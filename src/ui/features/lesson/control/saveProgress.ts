/** Stores the place and the answers of the open lesson. */
import { markCompleted } from '../../../state/stores/completedActivities';
import { markAsLatest } from '../../../state/stores/latestActivity';
import { isBuiltInLesson, saveLessonProgress } from '../../../state/stores/lessonProgress';
import type { ActiveLesson } from '../../../state/stores/lessonStore';

export type OpenedLesson = Pick<ActiveLesson, 'loaded' | 'instance' | 'id' | 'tried' | 'responses'>;

export function saveProgress(
  { loaded, instance, id, tried, responses }: OpenedLesson,
  at: number,
): void {
  if (isBuiltInLesson(id))
    markAsLatest({ kind: instance?.purpose === 'practice' ? 'practice' : 'lesson', id });
  if (instance?.purpose === 'practice') {
    const isAnswered = loaded.lesson.scenes.every(({ ask }, index) => !ask || index in tried);
    if (isAnswered) markCompleted({ kind: 'practice', id });
  }
  if (instance?.purpose === 'practice' || instance?.key === null) return;
  const key = instance?.purpose === 'lesson' ? { key: instance.key } : {};
  if (at >= loaded.scenes.length && isBuiltInLesson(id)) markCompleted({ kind: 'lesson', id });
  saveLessonProgress({ id, at, of: loaded.scenes.length, tried, responses, ...key });
}
