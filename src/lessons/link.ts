/** Encodes a lesson as a URL fragment: `#l=` followed by the compressed lesson document. */
import type { LinkKind } from '../scenario/fragment';
import { fromFragment, toFragment } from '../scenario/fragment';
import type { Result } from '../scenario/types';
import type { LoadedLesson } from './read';
import { readLesson } from './read';
import type { Lesson } from './types';

const LESSON: LinkKind = { prefix: '#l=', of: 'lesson' };

/** Returns the URL fragment for a lesson. Fails if the lesson is too large for a link. */
export const lessonLink = (lesson: Lesson): Result<string> => toFragment(LESSON, lesson);

/** Loads a lesson from a URL fragment or a full URL. */
export async function readLessonLink(address: string): Promise<Result<LoadedLesson>> {
  const document = fromFragment(LESSON, address);
  return document.ok ? readLesson(document.value, 'link') : document;
}

/** True if `text` is meant as a lesson link rather than a file name or a document. */
export function looksLikeLessonLink(text: string): boolean {
  const [given = ''] = text.trimStart().split(/\s/, 1);
  const { prefix } = LESSON;
  return given.startsWith(prefix) || (/^[a-z]+:\/\//i.test(given) && given.includes(prefix));
}
