/** Applies a lecturer's decisions to computed grades, also after the class has been graded again with other files. */
import { groupBy } from '../../lib/collections/groupBy';
import { roundDecimal } from '../../lib/roundDecimal';
import { sumPoints } from '../../lessons/sumPoints';
import { normalizeStudentId } from '../../lessons/templates/instanceIdentity';
import type { Flag, MarkChange, StudentGrade } from '../gradeTypes';
import { findParticipantNumber } from './worksheetColumns';

/** In the order in which they decide. Which of them are known depends on the files and the roster. */
const IDENTIFIERS = ['account', 'email', 'id', 'file'] as const;

type StudentIdentity = { readonly [kind in (typeof IDENTIFIERS)[number]]: string };

/** What a decision is about, besides the student's row. */
export interface MarkContext {
  /** A hash of what the student submitted. */
  readonly submission: number;
  readonly maxTotal: number;
}

/** A decision, with what the lecturer saw when making it. */
export interface SavedChange extends MarkChange, MarkContext {
  readonly student: StudentIdentity;
  readonly name: string;
  readonly computedTotal: number | null;
  readonly flags: readonly Flag['kind'][];
}

const identifyStudent = ({ lmsId, roster, email, id, source }: StudentGrade): StudentIdentity => ({
  account: lmsId?.value ?? findParticipantNumber(roster ?? {}) ?? '',
  email: email.toLowerCase(),
  id: normalizeStudentId(id),
  file: source,
});

const computeTotal = (
  { total, scoresIfAccepted }: StudentGrade,
  { isAccepted }: MarkChange,
): number | null =>
  isAccepted && scoresIfAccepted ? sumPoints(scoresIfAccepted.map(({ points }) => points)) : total;

export const recordChange = (
  row: StudentGrade,
  change: MarkChange,
  context: MarkContext,
): SavedChange => ({
  ...change,
  ...context,
  student: identifyStudent(row),
  name: row.name || row.id || row.source,
  computedTotal: computeTotal(row, change),
  flags: row.flags.map(({ kind }) => kind),
});

function isSameStudent(a: StudentIdentity, b: StudentIdentity): boolean {
  const kind = IDENTIFIERS.find((one) => a[one] !== '' && b[one] !== '');
  return kind !== undefined && a[kind] === b[kind];
}

type ChangeMatcher = (change: SavedChange) => number | undefined;

export const createChangeMatcher = (students: readonly StudentGrade[]): ChangeMatcher =>
  createIdentityMatcher(students.map(identifyStudent));

/** Returns a function that finds the index of a change's student. A change that fits several students applies to none. */
export function createIdentityMatcher(students: readonly StudentIdentity[]): ChangeMatcher {
  const identities = [...students.entries()];
  const indexes = IDENTIFIERS.map((kind) => ({
    kind,
    rows: groupBy(identities, ([, one]) => one[kind]),
  }));
  return ({ student }) => {
    const candidates = indexes.flatMap(({ kind, rows }) =>
      student[kind] === '' ? [] : (rows.get(student[kind]) ?? []),
    );
    const similar = [...new Set(candidates)].filter(([, one]) => isSameStudent(one, student));
    const equal = similar.filter(([, one]) =>
      IDENTIFIERS.every((kind) => one[kind] === student[kind]),
    );
    const [first, second] = equal.length > 0 ? equal : similar;
    return second === undefined ? first?.[0] : undefined;
  };
}

/** A note alone settles nothing. */
export const isDecision = (change?: MarkChange): boolean =>
  change !== undefined && (change.isAccepted || change.total !== undefined);

function findWhatChanged(row: StudentGrade, saved: SavedChange, now: MarkContext): string | null {
  const computed = computeTotal(row, saved);
  if (saved.total !== undefined && saved.maxTotal !== now.maxTotal)
    return `Your mark of ${saved.total} of ${saved.maxTotal} was scaled to the new maximum.${saved.computedTotal === computed ? '' : ` The computed points are now ${computed ?? 0}.`}`;
  if (saved.submission !== now.submission) return 'The submission has changed since your decision.';
  if (saved.computedTotal !== computed)
    return 'The computed points have changed since your decision.';
  return row.flags.every(({ kind }) => saved.flags.includes(kind))
    ? null
    : 'There is a new flag since your decision.';
}

export function applyChange(
  student: StudentGrade,
  saved: SavedChange,
  now: MarkContext,
): StudentGrade {
  const { note, isAccepted } = saved;
  // The worksheet scales the mark again, and rounds it to two places.
  const given = saved.total && roundDecimal((saved.total * now.maxTotal) / saved.maxTotal, 4);
  const accepted = isAccepted ? student.scoresIfAccepted : undefined;
  const computedTotal = computeTotal(student, saved);
  const total = given ?? computedTotal;
  const news = isDecision(saved) ? findWhatChanged(student, saved, now) : null;
  const flags: Flag[] =
    news === null
      ? []
      : [
          {
            kind: 'outdatedChange',
            message: `${news} Your decision still applies: accept it again, or remove it.`,
          },
        ];
  return {
    ...student,
    status: total === null ? student.status : 'graded',
    total,
    scores: accepted ?? student.scores,
    flags: [...student.flags, ...flags],
    change: { total: given, isAccepted, note, computedTotal },
  };
}

/** Returns the sentences on a change for the lecturer's records, or none. */
export function describeChange({ change, flags }: StudentGrade): string[] {
  if (change === undefined) return [];
  const { total, computedTotal, note } = change;
  // The lecturer has seen neither the new computed points nor a scaled mark.
  if (total !== undefined && flags.some(({ kind }) => kind === 'outdatedChange'))
    return [`The lecturer's mark counts as ${total}.`, note].filter(Boolean);
  const verb =
    computedTotal === null || computedTotal === total
      ? 'set the points'
      : `changed the points from ${computedTotal}`;
  const decision =
    total === undefined ? 'Accepted by the lecturer.' : `The lecturer ${verb} to ${total}.`;
  return [isDecision(change) ? decision : '', note].filter(Boolean);
}
