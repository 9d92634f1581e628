/** Reads a lesson file that the lecturer has chosen to edit, print or grade. */
import type { LoadedLesson } from '../../../../lessons';
import { readLessonText } from '../../../../lessons';
import { requireAuthorsFile } from '../../../../lessons/studentsCopy';
import type { Result } from '../../../../scenario/types';
import { failWithProblem } from '../../../../scenario/validation/validationProblems';
import { readUploadedFile } from '../../../state/persistence/readUploadedFile';
import { looksLikeLessonLink, readLessonLink } from '../../../../lessons/lessonLinkEncoding';

/** Reading can fail if, for example, the path is a folder or the file was deleted. */
export const failWithReadError = (error: unknown): Result<never> =>
  failWithProblem('', error instanceof Error ? error.message : String(error), '');

export function readLessonFile(file: File): Promise<Result<LoadedLesson>> {
  return readUploadedFile(file)
    .then((text) =>
      text.ok
        ? (looksLikeLessonLink(text.value) ? readLessonLink : readLessonText)(text.value)
        : text,
    )
    .then(requireAuthorsFile)
    .catch(failWithReadError);
}
