/**
 * The assignment that the editor works on. Each assignment has its own draft in each language, and opening that draft selects it. Other
 * drafts, such as examples and files, leave it selected, so that they can be tested too.
 */
import { createStore } from 'zustand/vanilla';
import { ASSIGNMENT_IDS, findAssignment } from '../../../../assignments/assignmentCatalog';
import {
  chooseLanguage,
  findStarter,
  listLanguages,
} from '../../../../assignments/assignmentLanguages';
import { readAssignmentText } from '../../../../assignments/readAssignment';
import type { Assignment } from '../../../../assignments/types';
import { recognizeLanguage } from '../../../../lib/programs/programLanguage';
import type { ProgramLanguage } from '../../../../lib/programs/programLanguage';
import { EXAMPLES_BY_LANGUAGE } from '../../../../programs/examples';
import type { Problem } from '../../../../scenario/types';
import { createStoredStore, PLAIN_TEXT } from '../../../lib/storedStore';
import type { Draft } from '../../../state/programs/storedPrograms';
import {
  createDraft,
  draftStore,
  findExampleId,
  getDraftLanguage,
  hasExampleName,
  listDrafts,
  listDraftsByUse,
  nameForLanguage,
  openedDraftsStore,
  selectDraft,
  updateDraft,
} from './draftStore';
import { programLabs, selectedLabStore } from '../../../state/programs/assignmentLink';
import { markAsLatest } from '../../../state/stores/latestActivity';

export interface AssignmentChoice {
  /** A built-in ID, or a file's title with a prefix. */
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

const referenceStore = createStoredStore({ ...PLAIN_TEXT, key: 'assignment', lifetime: 'tab' });

export const assignmentStore = createStore<{ readonly choice: AssignmentChoice | null }>(() => ({
  choice: resolveAssignment(referenceStore.read() ?? draftStore.getState().draft.assignment),
}));

const getLab = (choice: AssignmentChoice | null): string | undefined =>
  choice?.key.replace(/^file:.*/s, '');

/** Call before the draft runs or is tested, so that a lab's code stays out of the address bar. */
export function recordLabOfDraft(): void {
  const { source, assignment } = draftStore.getState().draft;
  programLabs.set(
    source,
    getLab(assignmentStore.getState().choice ?? resolveAssignment(assignment)),
  );
}

export function selectAssignment(choice: AssignmentChoice | null): void {
  referenceStore.save(choice?.reference ?? '');
  assignmentStore.setState({ choice });
  const lab = getLab(choice);
  selectedLabStore.setState({ lab });
  if (lab) markAsLatest({ kind: 'assignment', id: lab });
}

draftStore.subscribe(({ draft }, previous) => {
  if (draft.id === previous.draft.id) return;
  const isBugHunt = findExampleId(draft.source) === 'raft-with-bug';
  const choice = resolveAssignment(draft.assignment ?? (isBugHunt ? 'raft-election' : ''));
  if (choice !== null) selectAssignment(choice);
});

/** The language of the code in the editor, if the assignment has a starter for it. */
const getStartLanguage = ({ assignment }: AssignmentChoice): ProgramLanguage =>
  chooseLanguage(assignment, getDraftLanguage(draftStore.getState().draft));

/** Opens the starter as a new draft, or the template if it has none in this language. Earlier drafts stay in the File menu. */
export function startFromStarter(
  choice: AssignmentChoice,
  language = getStartLanguage(choice),
): void {
  const { key, reference, assignment } = choice;
  const name = key.replace(/^file:/, '').replaceAll(/[^\p{L}\p{N}]+/gu, '-');
  const starter = findStarter(assignment, language) ?? EXAMPLES_BY_LANGUAGE[language].template;
  selectDraft(
    createDraft(nameForLanguage(name.toLowerCase(), language), starter.replaceAll('\r', '')),
  );
  updateDraft({ assignment: reference });
  selectAssignment(choice);
}

/** True if the editor shows a user's code that was not started for an assignment, such as a file or a shared program. */
export function hasUnassignedCode(): boolean {
  const { assignment, source } = draftStore.getState().draft;
  return assignment === undefined && findExampleId(source) === undefined;
}

/** True if choosing an assignment keeps the code in the editor, so that it can be tested and become the assignment's draft. */
export const canAdoptCode = (): boolean =>
  hasUnassignedCode() && !hasExampleName(draftStore.getState().draft);

export const isExample = ({ assignment, source }: Draft): boolean =>
  assignment === undefined && findExampleId(source) !== undefined;

export function isStarter({ assignment }: AssignmentChoice, draft: Draft): boolean {
  return draft.source === findStarter(assignment, getDraftLanguage(draft));
}

/** What a lab's draft can hold, in the order in which the lab reopens them. */
const CONTENTS = ['ownCode', 'otherText', 'starter'] as const;

/** Returns null for a draft that is never reopened: an empty one, or the starter of an earlier version of the assignment. */
function classifyDraft(choice: AssignmentChoice, draft: Draft): (typeof CONTENTS)[number] | null {
  const source = draft.source.trim();
  const startsWithIt = ({ assignment }: AssignmentChoice): boolean =>
    source === findStarter(assignment, getDraftLanguage(draft))?.replaceAll('\r', '').trim();
  if (startsWithIt(choice) || findExampleId(draft.source) === 'template') return 'starter';
  if (source === '' || startsWithIt(resolveAssignment(draft.assignment)!)) return null;
  return recognizeLanguage(source) === null || hasExampleName(draft) ? 'otherText' : 'ownCode';
}

/** A file has no ID. A revision keeps its title and its task or most of its tests' names, and a renamed file all but its title. */
function isSameLab({ key, assignment }: AssignmentChoice, other: AssignmentChoice | null): boolean {
  if (other === null) return false;
  const { description, tests, title } = other.assignment;
  if (key !== other.key) {
    const isBuiltIn = [key, other.key].some((one) => ASSIGNMENT_IDS.includes(one));
    return (
      !isBuiltIn && JSON.stringify({ ...assignment, title }) === JSON.stringify(other.assignment)
    );
  }
  const kept = tests.filter(({ name }) => assignment.tests.some((one) => one.name === name));
  return description === assignment.description || 2 * kept.length > tests.length;
}

/**
 * Returns the draft with the user's code that was last open in this tab, or else the latest one.
 * Without `language`, that may be in any language that is allowed.
 */
export function findAssignmentDraft(
  choice: AssignmentChoice,
  language?: ProgramLanguage,
): Draft | undefined {
  const drafts = listDraftsByUse().filter((draft) =>
    isSameLab(choice, resolveAssignment(draft.assignment)),
  );
  return CONTENTS.flatMap((content) => {
    const allowed =
      content === 'starter' ? [getStartLanguage(choice)] : listLanguages(choice.assignment);
    const languages = language === undefined ? allowed : [language];
    return drafts.filter(
      (draft) =>
        languages.includes(getDraftLanguage(draft)) && classifyDraft(choice, draft) === content,
    );
  })[0];
}

/** Continues the assignment's draft, if it has one. */
export function openAssignment(choice: AssignmentChoice, language?: ProgramLanguage): void {
  const draft = findAssignmentDraft(choice, language);
  if (draft === undefined) return startFromStarter(choice, language);
  selectDraft(draft);
  if (draft.assignment !== choice.reference) updateDraft({ assignment: choice.reference });
  selectAssignment(choice);
}

// A new tab starts with the latest draft of all, which may be a lab's starter.
if (openedDraftsStore.read().length === 0) {
  const { choice } = assignmentStore.getState();
  selectDraft((choice && findAssignmentDraft(choice)) ?? draftStore.getState().draft);
}
