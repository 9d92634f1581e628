/** The panel in which users write their own algorithm: a toolbar, the code, its error, and tabs for output and help. */
import { Play, X } from 'lucide-react';
import type { KeyboardEvent, ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { programEditorTexts } from '../../../i18n/en/programEditor';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { PROGRAM_EXTENSION } from '../../../lib/programLanguage';
import { getProgramHandlers } from '../../../session/programEventDetails';
import { Button } from '../../components/Button';
import { TabList, TabPanel, Tabs } from '../../components/Tabs';
import { formatShortcut } from '../../lib/keyboardShortcuts';
import { isSmallPage } from '../../lib/pageWidth';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { preloadSandbox } from '../../state/programs/tryProgram';
import { showNotice } from '../../state/stores/noticeStore';
import { ApiReference } from './ApiReference';
import { AssignmentBar } from './AssignmentBar';
import { AssignmentTab, openDroppedAssignment } from './AssignmentTab';
import { CodeEditor, syntaxStore } from './CodeEditor';
import type { CodeEditorHandle } from './CodeEditor';
import { draftStore, updateDraft } from './draftStore';
import type { LineMark } from './editorExtensions';
import { editorTabStore, selectEditorTab } from './editorTabStore';
import { ErrorReport } from './ErrorReport';
import { FileMenu } from './FileMenu';
import { LanguageSwitch } from './LanguageSwitch';
import { ProgramConsole } from './ProgramConsole';
import { downloadDraft, openProgram } from './programFiles';
import { findDraftId, followProgram, runDraft, runStore } from './runDraft';
import type { RunError } from './runDraft';
import { startTests } from './startTests';
import { TestsTab } from './TestsTab';
import { TutorialTab } from './TutorialTab';
import { useDraftLanguage } from './useDraftLanguage';
import { WarningList, useWarnings } from './WarningList';
import { closeProgramEditor } from '../../state/actions/editorActions';
import './programEditor.css';

export { UnappliedCodeWarning } from './UnappliedCodeWarning';

registerUiTranslations(programEditorTexts);

/** Opens source text, a program file or an assignment file, and runs nothing. */
export const openInEditor = (content: File | string): Promise<void> =>
  typeof content === 'string' || PROGRAM_EXTENSION.test(content.name)
    ? openProgram(content)
    : openDroppedAssignment(content);

/** The tabs below the code. Each needs the text `editor.tab.<id>`. */
const TABS = {
  console: ProgramConsole,
  api: ApiReference,
  tutorial: TutorialTab,
  assignment: AssignmentTab,
  tests: TestsTab,
} as const;

const RUN_SHORTCUT = formatShortcut({ keys: ['$mod+Enter'] });

function EditorTabs({ onShowCluster }: { readonly onShowCluster: () => void }): ReactNode {
  const { t } = useTranslation();
  const selected = useStore(editorTabStore).tab;
  const tabs = Object.keys(TABS).map((id) => ({ id, label: t(`editor.tab.${id}`) }));
  const Content = TABS[selected];
  return (
    <div className="editor__tabs" data-tab={selected}>
      <Tabs selected={selected} onSelect={selectEditorTab}>
        <TabList label={t('editor.tools')} tabs={tabs} />
        <TabPanel id={selected} className="editor__tab">
          <Content onShowCluster={onShowCluster} />
        </TabPanel>
      </Tabs>
    </div>
  );
}

/** Returns the error to show. `isStale` means that the code has been edited since, so its line may have moved. */
function useError(source: string): { error: RunError | null; isStale: boolean } {
  const { session } = useApp();
  const syntax = useStore(syntaxStore);
  const failure = useStore(runStore, (state) => state.failure);
  const draftId = useStore(draftStore, ({ draft }) => draft.id);
  if (failure?.source === source) return { error: failure.error, isStale: false };
  // Showing the last result until the next check keeps the layout still while the user types.
  if (syntax.error !== null) return { error: syntax.error, isStale: syntax.source !== source };
  const { program } = session.scenario;
  const isOwn = program === source || findDraftId(program) === draftId;
  return { error: (isOwn && session.ended?.programError) || null, isStale: program !== source };
}

export function ProgramEditor(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  useSessionTick();
  const { program, name } = session.scenario;
  const { draft, isSaved } = useStore(draftStore);
  const language = useDraftLanguage();
  const isStarting = useStore(runStore, (state) => state.isStarting);
  const isPlaying = useStore(stores.player, (state) => state.playing);
  const { error, isStale } = useError(draft.source);
  const { warnings, isStale: areWarningsStale } = useWarnings(draft.source);
  /** On a phone, the code covers the cluster unless it is collapsed. */
  const [isCollapsed, setCollapsed] = useState(false);
  const code = useRef<CodeEditorHandle>(null);

  useEffect(() => followProgram(program, name), [program, name]);
  useEffect(() => preloadSandbox(language), [language]);
  useEffect(() => {
    // On a phone, focusing the code would open the keyboard.
    if (!isSmallPage()) code.current?.focus();
  }, []);

  const closeEditor = (): void => {
    closeProgramEditor(app);
    closeDialogAndFocusCaption();
  };
  const run = async (): Promise<void> => {
    const hasStarted = await runDraft(app);
    if (hasStarted && session.ended?.programError === undefined) setCollapsed(true);
  };
  const handleKey = (event: KeyboardEvent): void => {
    if (!(event.ctrlKey || event.metaKey) || !['Enter', 's'].includes(event.key)) return;
    event.preventDefault();
    if (event.key === 'Enter' && event.shiftKey) {
      startTests(app);
      setCollapsed(false);
    } else if (event.key === 'Enter') void run();
    else if (isSaved) showNotice({ key: 'editor.autosaved', values: {}, tone: 'info', way: null });
    else downloadDraft();
  };
  const goToLine = (line: number, column?: number): void => {
    flushSync(() => setCollapsed(false));
    code.current?.focus(line, column);
  };

  const isCurrent = program === draft.source;
  const { event } = session.playhead;
  const handlers = isCurrent && event > 0 ? getProgramHandlers(session, event - 1) : [];
  const marks: LineMark[] = [
    ...warnings.flatMap(({ line }): LineMark[] =>
      line === undefined || areWarningsStale ? [] : [{ kind: 'warning', from: line, to: line }],
    ),
    ...handlers.flatMap(({ sourceLines }): LineMark[] =>
      sourceLines === undefined ? [] : [{ kind: 'handler', ...sourceLines }],
    ),
  ];
  if (error?.line !== undefined && !isStale)
    marks.push({ kind: 'error', from: error.line, to: error.line });
  const status = isCurrent ? 'current' : findDraftId(program) === draft.id ? 'changed' : 'other';
  const toggleLabel = t(isCollapsed ? 'editor.showCode' : 'editor.showCluster');
  return (
    <aside
      className="editor"
      aria-label={t('editor.title')}
      data-collapsed={isCollapsed}
      onKeyDownCapture={handleKey}
    >
      <h2 className="visually-hidden">{t('editor.title')}</h2>
      <div className="editor__toolbar">
        <Button
          variant="primary"
          label={t('editor.runTip')}
          icon={Play}
          iconSize={16}
          shortcut={RUN_SHORTCUT}
          onPress={() => void run()}
        >
          {t('editor.run')}
        </Button>
        <FileMenu />
        <LanguageSwitch />
        <input
          className="field editor__name"
          aria-label={t('editor.name')}
          value={draft.name}
          maxLength={80}
          spellCheck={false}
          onChange={({ target }) => updateDraft({ name: target.value })}
        />
        <p className="editor__status">
          {t(isStarting ? 'editor.running' : `editor.status.${status}`)}
        </p>
        <Button
          variant="outlined"
          className="editor__toggle"
          onPress={() => setCollapsed(!isCollapsed)}
        >
          {toggleLabel}
        </Button>
        <Button label={t('editor.close')} icon={X} iconSize={18} onPress={closeEditor} />
      </div>
      <AssignmentBar onExpand={() => setCollapsed(false)} />
      {!isSaved && (
        <div className="editor__error">
          <p>{t('editor.notSaved')}</p>
          <Button variant="outlined" onPress={downloadDraft}>
            {t('editor.download')}
          </Button>
        </div>
      )}
      <CodeEditor ref={code} marks={marks} revealsMarks={!isPlaying} />
      <p className="editor__keys">{t('editor.keys')}</p>
      {error !== null && <ErrorReport error={error} onGoToLine={goToLine} />}
      <WarningList warnings={warnings} onGoToLine={goToLine} />
      <EditorTabs onShowCluster={() => setCollapsed(true)} />
    </aside>
  );
}
