/** The row below the editor's toolbar. It keeps the tests within reach while the tabs are hidden. */
import { ListChecks, Square } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { ASSIGNMENT_IDS } from '../../../assignments/assignmentCatalog';
import { assignmentTexts } from '../../../i18n/en/assignment';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { Button } from '../../components/Button';
import { TextWithCode } from '../../components/TextWithCode';
import { formatShortcut } from '../../lib/keyboardShortcuts';
import { useApp } from '../../state/context/appContext';
import { linkedAssignmentStore } from '../../state/programs/assignmentLink';
import { showNotice } from '../../state/stores/noticeStore';
import { assignmentStore, resolveAssignment } from './assignmentStore';
import { chooseAssignment } from './AssignmentTab';
import { draftStore } from './draftStore';
import { selectEditorTab } from './editorTabStore';
import { findDraftId } from './runDraft';
import { startTests } from './startTests';
import { stopTests } from './testRunStore';
import { useTestRun } from './useTestRun';
import './assignment.css';

registerUiTranslations(assignmentTexts);

const TEST_SHORTCUT = formatShortcut({ keys: ['$mod+Shift+Enter'] });

function useAssignmentLink(): void {
  const app = useApp();
  const linked = useStore(linkedAssignmentStore);
  useEffect(() => {
    const { id } = linkedAssignmentStore.getState();
    if (id === null) return;
    linkedAssignmentStore.setState({ id: null });
    selectEditorTab('assignment');
    const choice = ASSIGNMENT_IDS.includes(id) ? resolveAssignment(id) : null;
    // The starter's run is not the user's work, so the URL keeps naming the assignment.
    if (choice !== null) return chooseAssignment(app, choice, 'keep');
    const values = { id: id.slice(0, 40), ids: ASSIGNMENT_IDS.join(', ') };
    showNotice({ key: 'assignment.unknown', values, tone: 'alert', way: null });
  }, [app, linked]);
}

/** `onExpand` shows the code and the tabs on a phone. */
export function AssignmentBar({ onExpand }: { readonly onExpand: () => void }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  const isOwnRun = useStore(draftStore).draft.id === findDraftId(session.scenario.program);
  const { choice } = useStore(assignmentStore);
  const { run, finished, summary } = useTestRun();
  useAssignmentLink();
  if (choice === null) return null;
  const showTests = (): void => {
    // The inspector takes the place of the tabs.
    stores.view.setState({ panel: null });
    selectEditorTab('tests');
    onExpand();
  };
  const start = (): void => {
    startTests(app);
    onExpand();
  };
  const lacksTopology =
    isOwnRun &&
    choice.assignment.properties.includes('neighborsOnly') &&
    session.algorithm.presentation.layout !== 'ring';
  const isRunning = run?.isRunning === true;
  const label = t(isRunning ? 'assignment.cancel' : 'assignment.runTests');
  return (
    <>
      <div className="assignment-bar">
        <Button
          variant="outlined"
          icon={isRunning ? Square : ListChecks}
          iconSize={16}
          {...(!isRunning && { shortcut: TEST_SHORTCUT })}
          onPress={isRunning ? stopTests : start}
        >
          {label}
        </Button>
        <button type="button" className="assignment-bar__summary" onClick={showTests}>
          <b>{choice.assignment.title}:</b> {summary}
        </button>
        {isRunning && (
          <progress
            aria-label={t('assignment.progress')}
            value={finished}
            max={run.results.length}
          />
        )}
      </div>
      {lacksTopology && (
        <p className="editor__warning">
          <TextWithCode text={t(`assignment.noTopology.${session.algorithm.programLanguage}`)} />
        </p>
      )}
    </>
  );
}
