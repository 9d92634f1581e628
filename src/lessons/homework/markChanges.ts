/** Applies a lecturer's decisions to computed grades, also after the class has been graded again with other files. */
import { sumPoints } from '../sumPoints';
import { normalizeStudentId } from '../templates/instanceIdentity';
import type { Flag, MarkChange, StudentGrade } from './gradeTypes';
import { findParticipantNumber } from './worksheetColumns';

/** In the order in which they decide. Which of them are known depends on the files and the roster. */
const IDENTIFIERS = ['account', 'email', 'id', 'file'] as const;

type StudentIdentity = { readonly [kind in (typeof IDENTIFIERS)[number]]: string };

export interface SavedChange extends MarkChange {
  readonly student: StudentIdentity;
  readonly name: string;
  /** A hash of the submission that the lecturer saw. */
  readonly submission: number;
}

export const identifyStudent = ({
  lmsId,
  roster,
  email,
  id,
  source,
}: StudentGrade): StudentIdentity => ({
  account: lmsId?.value ?? findParticipantNumber(roster ?? {}) ?? '',
  email: email.toLowerCase(),
  id: normalizeStudentId(id),
  file: source,
});

function isSameStudent(a: StudentIdentity, b: StudentIdentity): boolean {
  const kind = IDENTIFIERS.find((one) => a[one] !== '' && b[one] !== '');
  return kind !== undefined && a[kind] === b[kind];
}

/** Returns the latest change for each student, by index. A change that fits several students applies to none. */
export function matchChanges(
  students: readonly StudentGrade[],
  changes: readonly SavedChange[],
): ReadonlyMap<number, SavedChange> {
  const identities = [...students.map(identifyStudent).entries()];
  const matches = new Map<number, SavedChange>();
  for (const change of changes) {
    const similar = identities.filter(([, one]) => isSameStudent(one, change.student));
    const equal = similar.filter(([, one]) =>
      IDENTIFIERS.every((kind) => one[kind] === change.student[kind]),
    );
    const [first, second] = equal.length > 0 ? equal : similar;
    if (first !== undefined && second === undefined) matches.set(first[0], change);
  }
  return matches;
}

/** `now` has the hash of what the student has submitted, and the points that can be earned. */
export function applyChange(
  student: StudentGrade,
  { total: given, note, submission }: SavedChange,
  now: { readonly submission: number; readonly maxTotal: number },
): StudentGrade {
  const accepted = given === undefined ? student.scoresIfAccepted : undefined;
  const total = accepted
    ? sumPoints(accepted.map(({ points }) => points))
    : (given ?? student.total);
  const flags = [
    submission !== now.submission &&
      'Your decision still applies, but the submission has changed since you made it.',
    (given ?? 0) > now.maxTotal &&
      `Your mark of ${given} exceeds the maximum, which is now ${now.maxTotal}.`,
  ].flatMap((message): Flag[] => (message ? [{ kind: 'outdatedChange', message }] : []));
  return {
    ...student,
    status: total === null ? student.status : 'graded',
    total,
    scores: accepted ?? student.scores,
    flags: [...student.flags, ...flags],
    change: { ...(given !== undefined && { total: given }), note, computedTotal: student.total },
  };
}

/** Returns the sentences on a change for the lecturer's records, or none. */
export function describeChange({ change }: StudentGrade): string[] {
  if (change === undefined) return [];
  const { total, computedTotal, note } = change;
  const from = computedTotal === null ? '' : ` from ${computedTotal}`;
  const decision =
    total === undefined
      ? 'Accepted by the lecturer.'
      : `The lecturer changed the points${from} to ${total}.`;
  return [decision, note].filter(Boolean);
}
