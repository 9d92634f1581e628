/** Chooses between Python and JavaScript. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { LANGUAGE_NAMES, PROGRAM_LANGUAGES } from '../../../../lib/programs/programLanguage';
import { Segmented } from '../../../components/forms/Segmented';
import { useApp } from '../../../state/context/appContext';
import { switchLanguage } from '../actions/switchLanguage';
import { assignmentStore } from '../drafts/assignmentStore';
import { useDraftLanguage } from '../drafts/useDraftLanguage';

export function LanguageSwitch(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const language = useDraftLanguage();
  const only = useStore(assignmentStore).choice?.assignment.language;
  return (
    <div className="language-switch">
      <Segmented
        label={t('editor.language')}
        segments={PROGRAM_LANGUAGES.toReversed().map((id) => ({
          id,
          label: LANGUAGE_NAMES[id],
          disabledReason:
            only === undefined || only === id
              ? null
              : t('editor.onlyLanguage', { name: LANGUAGE_NAMES[only] }),
        }))}
        selected={language}
        onSelect={(id) => switchLanguage(app, id)}
      />
    </div>
  );
}
