/** Warns in the Share dialog that the link does not contain the code in the editor. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../../components/Button';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { pageStore } from '../../../state/stores/globalUiStore';
import { draftStore } from '../drafts/draftStore';
import { runDraft, runStore } from '../actions/runDraft';
import { openProgramEditor } from '../../../state/actions/editorActions';
import { useIsEditorOpen } from '../../../state/context/currentMode';

export function UnappliedCodeWarning(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  useSessionTick();
  const { program } = app.session.scenario;
  const { draft } = useStore(draftStore);
  const isEditorOpen = useIsEditorOpen();
  const isStarting = useStore(runStore, (state) => state.isStarting);
  // A closed editor's draft matters only if the running program came from it.
  if (draft.source === program || (!isEditorOpen && draft.ranSource !== program)) return null;
  const apply = async (): Promise<void> => {
    if (!(await runDraft(app))) {
      if (runStore.getState().failure !== null) openProgramEditor(app);
      return;
    }
    pageStore.setState({ dialog: 'share' });
  };
  return (
    <div className="editor__warning">
      <p>
        <strong>{t('editor.share.unapplied')}</strong>
      </p>
      <Button
        variant="primary"
        disabledReason={isStarting ? t('editor.running') : null}
        onPress={() => void apply()}
      >
        {t('editor.share.apply')}
      </Button>
    </div>
  );
}
