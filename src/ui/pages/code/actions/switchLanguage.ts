/** Chooses the language. Code is never translated or overwritten, so this opens the draft in the other language. */
import { recognizeLanguage } from '../../../../lib/programs/programLanguage';
import type { ProgramLanguage } from '../../../../lib/programs/programLanguage';
import type { App } from '../../../state/context/appContext';
import { showNotice } from '../../../state/stores/noticeStore';
import { assignmentStore, isStarter } from '../drafts/assignmentStore';
import { chooseAssignment } from './chooseAssignment';
import {
  draftStore,
  findExampleId,
  getDraftLanguage,
  languageStore,
  listDrafts,
  nameForLanguage,
  openExample,
  selectDraft,
  updateDraft,
} from '../drafts/draftStore';

export function switchLanguage(app: App, language: ProgramLanguage): void {
  const { draft } = draftStore.getState();
  const { choice } = assignmentStore.getState();
  // An unedited template is not stored, so it cannot tell the next visit.
  languageStore.save(language);
  if (getDraftLanguage(draft) === language) return;
  // In a lab, the renamed draft would hide the user's code in that language.
  if (choice === null && recognizeLanguage(draft.source) === null)
    return updateDraft({ name: nameForLanguage(draft.name, language) });
  const example = findExampleId(draft.source);
  const isOwnWork =
    example === undefined &&
    draft.source.trim() !== '' &&
    (choice === null || !isStarter(choice, draft));
  // A file or a shared program is not stored until it is changed or run.
  if (isOwnWork && !listDrafts().some(({ id }) => id === draft.id)) updateDraft({});
  const latest = listDrafts().find(
    (one) => one.assignment === undefined && getDraftLanguage(one) === language,
  );
  if (example !== undefined && example !== 'template') openExample(example, language);
  else if (choice !== null) chooseAssignment(app, choice, 'push', language);
  else if (latest === undefined) openExample('template', language);
  else selectDraft(latest);
  if (isOwnWork)
    showNotice({ key: 'editor.keptDraft', values: { name: draft.name }, tone: 'info', way: null });
}
