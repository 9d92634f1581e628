/**
 * Decides which stored grading belongs to a lesson, homework or lab. A file need not have an ID, so
 * each grading remembers the versions that were graded with it, and a new version is compared with them.
 */
import type { ActivityDocument } from '../../../../assignments/activity';
import { getReleasedId } from '../../../../assignments/activity';
import {
  ASSIGNMENT_IDS,
  findAssignment,
  findAssignmentDocument,
} from '../../../../assignments/assignmentCatalog';
import { hashText } from '../../../../lib/rollingHash';
import { omitTexts } from '../../../../scenario/editing/scenarioKeys';
import { stringifySorted } from '../../../../scenario/schema/canonicalKeyOrder';
import { isRandomId } from '../../../lib/randomId';
import type { GradedVersion, MaterialVersion } from './gradedVersions';
import { isSameVersion, splitGradingId } from './gradedVersions';

/** What this browser has, besides the version in question. */
export interface Surroundings {
  /** Oldest first. */
  readonly graded: readonly GradedVersion[];
  /** The IDs of all grading. Grading from 0.6 has no version until it is opened. */
  readonly storedIds: readonly string[];
}

/** Has what is asked, without the wording, points and answer key that a correction changes. Stored versions depend on this. */
function listParts(document: ActivityDocument): readonly unknown[] {
  if ('tests' in document) {
    const { scenario, properties, faults, tests } = document;
    const checks = tests.map(({ name: _name, about: _about, points: _points, ...test }) => test);
    return [{ scenario, properties, faults }, ...checks];
  }
  return document.scenes
    .filter(({ ask, task }) => ask ?? task)
    .map(({ scenario, vary, from, until, formerUntil = until, ask, task }) => ({
      run: typeof scenario === 'object' ? omitTexts(scenario, 'view') : scenario,
      vary,
      range: [from, formerUntil],
      goal: task?.goal,
      answer: ask?.answer && { ...ask.answer, tolerance: undefined },
      // Only its texts say what a multiple-choice question asks.
      choice: ask?.options && [ask.text, ask.options.map(({ text }) => text).toSorted()],
    }));
}

export function findBuiltInLab(title: string): ActivityDocument | null {
  const hasTitle = (id: string): boolean =>
    (findAssignmentDocument(id) as ActivityDocument).title === title;
  return findAssignment(ASSIGNMENT_IDS.find(hasTitle) ?? '');
}

export const describeVersion = (document: ActivityDocument): MaterialVersion => ({
  releasedId: getReleasedId(document),
  title: document.title,
  isUnique:
    'tests' in document
      ? stringifySorted(findBuiltInLab(document.title)) === stringifySorted(document)
      : isRandomId(document.seed ?? ''),
  parts: [...new Set(listParts(document).map((part) => hashText(stringifySorted(part))))].toSorted(
    (a, b) => a - b,
  ),
});

const getKind = (id: string): string => splitGradingId(id).kind;

const isNamedByTitle = ({ releasedId, title }: MaterialVersion): boolean =>
  splitGradingId(releasedId).seedOrTitle === title;

/** From 0 to 1. */
function measureOverlap({ parts }: MaterialVersion, other: MaterialVersion): number {
  const shared = parts.filter((part) => other.parts.includes(part)).length;
  return (2 * shared) / (parts.length + other.parts.length);
}

export function isSameMaterial(a: MaterialVersion, b: MaterialVersion): boolean {
  if (a.releasedId === b.releasedId)
    return a.isUnique || b.isUnique ? a.isUnique === b.isUnique : measureOverlap(a, b) >= 0.5;
  // New material often starts as a copy, so a file with another title must be otherwise unchanged.
  const isSameKind = getKind(a.releasedId) === getKind(b.releasedId);
  return isSameKind && isNamedByTitle(a) && isNamedByTitle(b) && measureOverlap(a, b) === 1;
}

/** Prefers the ID that 0.6 and other browsers use, so that their backups join this grading. */
export function createGradingId(
  version: MaterialVersion,
  { graded, storedIds }: Surroundings,
): string {
  const taken = new Set([...storedIds, ...graded.map(({ id }) => id)]);
  let id = version.releasedId;
  while (taken.has(id))
    id = `${version.releasedId}\n${hashText([id, version.title, version.parts].join())}`;
  return id;
}

export const isUnclaimed = (id: string, { graded, storedIds }: Surroundings): boolean =>
  storedIds.includes(id) && !graded.some((one) => one.id === id);

export function findGradingId(version: MaterialVersion, around: Surroundings): string {
  const { graded } = around;
  const related = graded.filter((one) => isSameMaterial(one, version));
  return (
    graded.find((one) => isSameVersion(one, version))?.id ??
    related.findLast(({ title }) => title === version.title)?.id ??
    (isUnclaimed(version.releasedId, around) ? version.releasedId : undefined) ??
    related.at(-1)?.id ??
    createGradingId(version, around)
  );
}

/** Returns the ID of a grading for this version alone, and the IDs of those that it might continue instead. */
export function listGradingChoices(
  version: GradedVersion,
  around: Surroundings,
): { readonly ownId: string; readonly otherIds: readonly string[] } {
  const { id, releasedId, title, isUnique } = version;
  const isInDoubt = (one: GradedVersion): boolean =>
    !isSameVersion(one, version) && !(isUnique && one.isUnique && one.title === title);
  const isOwn =
    splitGradingId(id).releasedId === releasedId &&
    !around.graded.some((one) => one.id === id && isInDoubt(one));
  const mayBelong = (other: string): boolean => {
    const theirs = splitGradingId(other);
    if (other === id) return !isOwn;
    if (theirs.releasedId === releasedId) return true;
    return !isUnique && !isRandomId(theirs.seedOrTitle) && theirs.kind === getKind(releasedId);
  };
  return {
    ownId: isOwn ? id : createGradingId(version, around),
    otherIds: around.storedIds.filter(mayBelong),
  };
}
