/** Opens an assignment from a list, a link or a file. */
import { createStore } from 'zustand/vanilla';
import { ASSIGNMENT_IDS } from '../../../../assignments/assignmentCatalog';
import { readAssignmentText } from '../../../../assignments/readAssignment';
import type { ProgramLanguage } from '../../../../lib/programs/programLanguage';
import type { Problem } from '../../../../scenario/types';
import { reloadIfOutdated } from '../../../state/actions/updateActions';
import type { App } from '../../../state/context/appContext';
import type { BrowserHistoryMode } from '../../../state/context/runOpenSaveApiTypes';
import { readUploadedFile } from '../../../state/persistence/readUploadedFile';
import { linkedAssignmentStore } from '../../../state/programs/assignmentLink';
import { showNotice } from '../../../state/stores/noticeStore';
import {
  assignmentStore,
  canAdoptCode,
  isStarter,
  openAssignment,
  resolveAssignment,
  selectAssignment,
} from '../drafts/assignmentStore';
import type { AssignmentChoice } from '../drafts/assignmentStore';
import { showInstructions } from './codeLayoutStore';
import { draftStore } from '../drafts/draftStore';
import { runDraft } from './runDraft';

/** Why the last assignment file could not be opened. */
export const fileProblemsStore = createStore<readonly Problem[]>(() => []);

assignmentStore.subscribe(() => fileProblemsStore.setState([], true));

export function chooseAssignment(
  app: App,
  choice: AssignmentChoice,
  historyMode: BrowserHistoryMode = 'push',
  language?: ProgramLanguage,
): void {
  openAssignment(choice, language);
  // Only Conclave's own code runs without a click on Run. It shows the assignment's cluster.
  if (isStarter(choice, draftStore.getState().draft) && ASSIGNMENT_IDS.includes(choice.key))
    void runDraft(app, { historyMode });
}

/** Keeps a file or a shared program in the editor, so that it can be tested. */
export function switchAssignment(app: App, choice: AssignmentChoice | null): void {
  showInstructions('task');
  if (choice === null || canAdoptCode()) selectAssignment(choice);
  else chooseAssignment(app, choice);
}

const openUnlessOwnCode = (choice: AssignmentChoice): void =>
  (canAdoptCode() ? selectAssignment : openAssignment)(choice);

export function openLinkedAssignment(app: App): void {
  const { id, hasRun } = linkedAssignmentStore.getState();
  if (id === null) return;
  linkedAssignmentStore.setState({ id: null }, true);
  const choice = ASSIGNMENT_IDS.includes(id) ? resolveAssignment(id) : null;
  if (hasRun && choice !== null) {
    if (assignmentStore.getState().choice?.key !== id) openUnlessOwnCode(choice);
    return;
  }
  showInstructions('task');
  // The starter's run is not the user's work, so the URL keeps naming the assignment.
  if (choice !== null) return chooseAssignment(app, choice, 'keep');
  const values = { id: id.slice(0, 40), ids: ASSIGNMENT_IDS.join(', ') };
  showNotice({ key: 'assignment.unknown', values, tone: 'alert', way: null });
  void reloadIfOutdated();
}

/** Returns the file's problems, if any. */
async function loadAssignmentFile(file: File): Promise<readonly Problem[]> {
  const text = await readUploadedFile(file);
  if (!text.ok) return text.problems;
  const read = readAssignmentText(text.value);
  if (!read.ok) return read.problems;
  const choice = resolveAssignment(text.value);
  if (choice !== null) openUnlessOwnCode(choice);
  return [];
}

export async function openAssignmentFile(file: File): Promise<void> {
  const problems = await loadAssignmentFile(file).catch(({ message }: Error) => [
    { path: '', problem: message, hint: '' },
  ]);
  fileProblemsStore.setState(problems, true);
  showInstructions('task');
}
