/**
 * The assignment that the editor works on. Each assignment has its own draft, and opening that draft selects it. Other
 * drafts, such as examples and files, leave it selected, so that they can be tested too.
 */
import { createStore } from 'zustand/vanilla';
import { ASSIGNMENT_IDS, findAssignment } from '../../../assignments/assignmentCatalog';
import { readAssignmentText } from '../../../assignments/readAssignment';
import type { Assignment } from '../../../assignments/types';
import { PROGRAM_EXAMPLES } from '../../../programs/examples';
import type { Problem } from '../../../scenario/types';
import { readSessionStorage, writeSessionStorage } from '../../lib/browserStorage';
import type { Draft } from './draftStorage';
import { createDraft, draftStore, listDrafts, selectDraft, updateDraft } from './draftStore';

export interface AssignmentChoice {
  /** A built-in ID, or a file's title with a prefix, so that a revised file keeps its draft. */
  readonly key: string;
  /** What is stored: a built-in ID, or the text of a file. */
  readonly reference: string;
  readonly assignment: Assignment;
  /** Mistakes in the file that do not keep it from opening. */
  readonly warnings?: readonly Problem[];
}

export function resolveAssignment(reference: unknown): AssignmentChoice | null {
  if (typeof reference !== 'string' || reference === '') return null;
  const builtIn = findAssignment(reference);
  if (builtIn !== null) return { key: reference, reference, assignment: builtIn };
  const read = readAssignmentText(reference);
  if (!read.ok) return null;
  const { value: assignment, notes: warnings = [] } = read;
  return { key: `file:${assignment.title}`, reference, assignment, warnings };
}

/** The built-in assignments, and the files that have a draft in this browser. */
export function listAssignments(): readonly AssignmentChoice[] {
  const references = new Set([...ASSIGNMENT_IDS, ...listDrafts().map((draft) => draft.assignment)]);
  return [...references]
    .flatMap((reference) => resolveAssignment(reference) ?? [])
    .filter(({ key }, index, all) => all.findIndex((other) => other.key === key) === index);
}

export const assignmentStore = createStore<{ readonly choice: AssignmentChoice | null }>(() => ({
  choice: resolveAssignment(
    readSessionStorage('assignment') ?? draftStore.getState().draft.assignment,
  ),
}));

export function selectAssignment(choice: AssignmentChoice | null): void {
  writeSessionStorage('assignment', choice?.reference ?? '');
  assignmentStore.setState({ choice });
}

draftStore.subscribe(({ draft }, previous) => {
  if (draft.id === previous.draft.id) return;
  const isBugHunt = draft.source === PROGRAM_EXAMPLES['raft-with-bug'];
  const choice = resolveAssignment(draft.assignment ?? (isBugHunt ? 'raft-election' : ''));
  if (choice !== null) selectAssignment(choice);
});

/** Opens the starter as a new draft. Earlier drafts stay in the File menu. */
export function startFromStarter(choice: AssignmentChoice): void {
  const { key, reference, assignment } = choice;
  const name = key.replace(/^file:/, '').replaceAll(/[^\p{L}\p{N}]+/gu, '-');
  selectDraft(createDraft(`${name.toLowerCase()}.js`, assignment.starter.replaceAll('\r', '')));
  updateDraft({ assignment: reference });
  selectAssignment(choice);
}

/** True if the editor shows a user's code that was not started for an assignment, such as a file or a shared program. */
export function hasUnassignedCode(): boolean {
  const { assignment, source } = draftStore.getState().draft;
  return assignment === undefined && !Object.values<string>(PROGRAM_EXAMPLES).includes(source);
}

export const findAssignmentDraft = ({ key }: AssignmentChoice): Draft | undefined =>
  listDrafts().find((draft) => resolveAssignment(draft.assignment)?.key === key);

/** Continues the assignment's latest draft, if it has one. */
export function openAssignment(choice: AssignmentChoice): void {
  const draft = findAssignmentDraft(choice);
  if (draft === undefined) return startFromStarter(choice);
  selectDraft(draft);
  if (draft.assignment !== choice.reference) updateDraft({ assignment: choice.reference });
  selectAssignment(choice);
}
