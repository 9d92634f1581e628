/** Tells a student why points were lost. */
import type { ClassGrades, StudentGrade } from '../gradeTypes';
import { describeChange } from './markChanges';

/** Returns a sentence for each question or task that lost points. */
export const listReasons = ({ columns }: ClassGrades, { scores }: StudentGrade): string[] =>
  scores.flatMap(({ reason, alternative }, x) =>
    reason === undefined ? [] : `“${alternative ?? columns[x]?.title}”: ${reason}`,
  );

/** An acceptance shows only its note, so that the student does not learn of a flag. */
export function listFeedback(grades: ClassGrades, student: StudentGrade): string[] {
  const { change } = student;
  const decision = change?.total === undefined ? [change?.note ?? ''] : describeChange(student);
  const sentences = decision
    .filter(Boolean)
    .map((text) => text.replace(/[\p{L}\p{N}]["”)]?$/u, '$&.'));
  const [first, ...others] = student.scores.map(({ reason }) => reason);
  const isOneReason =
    first !== undefined && others.length > 0 && others.every((one) => one === first);
  return [...sentences, ...(isOneReason ? [first] : listReasons(grades, student))];
}
