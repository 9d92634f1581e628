/** What a lecturer hands out: a lesson, a homework, a practice topic or a programming assignment. */
import type { LoadedLesson } from '../lessons';
import { readLessonText } from '../lessons';
import { requireAuthorsFile } from '../lessons/studentsCopy';
import { looksLikeAssignment } from '../scenario/parsing/detectDocument';
import type { Result } from '../scenario/types';
import { readAssignmentText } from './readAssignment';
import type { Assignment } from './types';

export type Activity =
  | { readonly kind: 'lesson' | 'homework' | 'practice'; readonly loaded: LoadedLesson }
  | { readonly kind: 'assignment'; readonly assignment: Assignment };

export const toLessonActivity = (loaded: LoadedLesson): Activity => ({
  kind: loaded.lesson.mode === 'homework' ? 'homework' : 'lesson',
  loaded,
});

/** What the activity's file contains. */
export type ActivityDocument = LoadedLesson['lesson'] | Assignment;

export const getActivityDocument = (activity: Activity): ActivityDocument =>
  activity.kind === 'assignment' ? activity.assignment : activity.loaded.lesson;

/** The ID in SCORM packages and in grading from 0.6. Without a seed, it changes with the title and need not be unique. */
export const getReleasedId = (
  document: Pick<LoadedLesson['lesson'], 'title' | 'seed' | 'mode'>,
  kind: Activity['kind'] = 'tests' in document ? 'assignment' : (document.mode ?? 'lesson'),
): string => `${kind} ${document.seed || document.title}`;

/** Reads a lesson file or an assignment file. */
export async function readActivityText(text: string): Promise<Result<Activity>> {
  if (looksLikeAssignment(text)) {
    const read = readAssignmentText(text);
    return read.ok ? { ...read, value: { kind: 'assignment', assignment: read.value } } : read;
  }
  const read = requireAuthorsFile(await readLessonText(text));
  return read.ok ? { ...read, value: toLessonActivity(read.value) } : read;
}
