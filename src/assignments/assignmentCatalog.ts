/** Looks up and validates the built-in assignments. */
import { findAssignmentDocument } from './builtInDocuments';
import { readAssignment } from './readAssignment';
import type { Assignment } from './types';

export { ASSIGNMENT_IDS, findAssignmentDocument } from './builtInDocuments';

export function findAssignment(id: string): Assignment | null {
  const document = findAssignmentDocument(id);
  if (document === undefined) return null;
  const read = readAssignment(document);
  if (!read.ok) throw new Error(`Invalid assignment '${id}': ${JSON.stringify(read.problems)}`);
  return read.value;
}
