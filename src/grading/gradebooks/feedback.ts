/** Tells a student why points were lost. */
import type { ClassGrades, Score, StudentGrade } from '../gradeTypes';
import { describeChange } from './markChanges';

/** Returns a sentence for each question or task that lost points. */
export const listReasons = (
  { columns }: ClassGrades,
  { scores }: Pick<StudentGrade, 'scores'>,
): string[] =>
  scores.flatMap(({ reason, alternative }, x) =>
    reason === undefined ? [] : `“${alternative ?? columns[x]?.title}”: ${reason}`,
  );

const omitAnswer = (score: Score): Score =>
  score.feedback === undefined ? score : { ...score, reason: score.feedback };

/** An acceptance shows only its note, so that the student does not learn of a flag. */
export function listFeedback(
  grades: ClassGrades,
  student: StudentGrade,
  tellsAnswers: boolean,
): string[] {
  const { change } = student;
  const scores = tellsAnswers ? student.scores : student.scores.map(omitAnswer);
  const decision = change?.total === undefined ? [change?.note ?? ''] : describeChange(student);
  const sentences = decision
    .filter(Boolean)
    .map((text) => text.replace(/[\p{L}\p{N}]["”)]?$/u, '$&.'));
  const [first, ...others] = scores.map(({ reason }) => reason);
  const isOneReason =
    first !== undefined && others.length > 0 && others.every((one) => one === first);
  return [...sentences, ...(isOneReason ? [first] : listReasons(grades, { scores }))];
}
