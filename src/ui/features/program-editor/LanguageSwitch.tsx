/** Chooses the language. Code is never translated or overwritten, so this opens the draft in the other language. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { LANGUAGE_NAMES, PROGRAM_LANGUAGES, recognizeLanguage } from '../../../lib/programLanguage';
import type { ProgramLanguage } from '../../../lib/programLanguage';
import { Segmented } from '../../components/Segmented';
import { writeLocalStorage } from '../../lib/browserStorage';
import { useApp } from '../../state/context/appContext';
import type { App } from '../../state/context/appContext';
import { showNotice } from '../../state/stores/noticeStore';
import { assignmentStore, isStarter } from './assignmentStore';
import { chooseAssignment } from './AssignmentTab';
import {
  draftStore,
  findExampleId,
  getDraftLanguage,
  listDrafts,
  nameForLanguage,
  openExample,
  selectDraft,
  updateDraft,
} from './draftStore';
import { useDraftLanguage } from './useDraftLanguage';

function switchLanguage(app: App, language: ProgramLanguage): void {
  const { draft } = draftStore.getState();
  const { choice } = assignmentStore.getState();
  // An unedited template is not stored, so it cannot tell the next visit.
  writeLocalStorage('programLanguage', language);
  if (getDraftLanguage(draft) === language) return;
  if (recognizeLanguage(draft.source) === null)
    return updateDraft({ name: nameForLanguage(draft.name, language) });
  const example = findExampleId(draft.source);
  const latest = listDrafts().find(
    (one) => one.assignment === undefined && getDraftLanguage(one) === language,
  );
  if (example !== undefined && example !== 'template') openExample(example, language);
  else if (choice !== null) chooseAssignment(app, choice, 'push', language);
  else if (latest === undefined) openExample('template', language);
  else selectDraft(latest);
  const isOwnWork = example === undefined && (choice === null || !isStarter(choice, draft));
  if (isOwnWork && listDrafts().some(({ id }) => id === draft.id))
    showNotice({ key: 'editor.keptDraft', values: { name: draft.name }, tone: 'info', way: null });
}

export function LanguageSwitch(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const current = useDraftLanguage();
  const only = useStore(assignmentStore).choice?.assignment.language;
  const reason =
    only === undefined ? null : t('editor.onlyLanguage', { language: LANGUAGE_NAMES[only] });
  return (
    <Segmented
      label={t('editor.language')}
      segments={PROGRAM_LANGUAGES.map((id) => ({
        id,
        label: LANGUAGE_NAMES[id],
        tip: t('editor.writeIn', { language: LANGUAGE_NAMES[id] }),
        disabledReason: id === only ? null : reason,
      }))}
      selected={current}
      onSelect={(language) => switchLanguage(app, language)}
    />
  );
}
