/**
 * Remembers which homework this browser's user wrote, so that only they are offered its answers.
 * This keeps the answer key out of a student's way, and is no access control.
 */
import type { Lesson } from '../../../lessons';
import { createStoredStore } from '../../lib/storedStore';
import type { ActiveLesson } from './lessonStore';

const MAX_REMEMBERED = 200;

type Homework = Pick<Lesson, 'seed' | 'title'>;

export const getHomeworkIdentity = ({ seed, title }: Homework): string => seed ?? title;

export const ownHomeworkStore = createStoredStore<readonly string[]>({
  key: 'ownHomework',
  lifetime: 'browser',
  initial: [],
  format: { parse: String, stringify: (identities) => identities.join('\n') },
  parse: (text) => (text as string).split('\n'),
  merge: (known, added) => [...new Set([...known, ...added])].slice(-MAX_REMEMBERED),
  backup: { kind: 'lessons' },
});

export const isOwnHomework = (lesson: Homework): boolean =>
  ownHomeworkStore.read().includes(getHomeworkIdentity(lesson));

export function markOwnHomework(lesson: Homework): void {
  if (!isOwnHomework(lesson)) ownHomeworkStore.save([getHomeworkIdentity(lesson)]);
}

/** True if the open lesson is someone else's homework or a students' copy, which must not be printed or graded. */
export const isKeyWithheld = ({ instance }: ActiveLesson): boolean =>
  instance?.purpose === 'homework' &&
  (instance.template.lesson.forStudents === true || !isOwnHomework(instance.template.lesson));
