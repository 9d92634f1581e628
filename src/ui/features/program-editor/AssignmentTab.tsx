/** The editor's Assignment tab: choose an assignment or open one from a file, and read its description. */
import type { KeyboardEvent, ReactNode } from 'react';
import { useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { ASSIGNMENT_IDS } from '../../../assignments/assignmentCatalog';
import { readAssignmentText } from '../../../assignments/readAssignment';
import { translateApiNames } from '../../../lib/programApiNames';
import type { ProgramLanguage } from '../../../lib/programLanguage';
import type { Problem } from '../../../scenario/types';
import { Button } from '../../components/Button';
import { FileButton } from '../../components/FileInput';
import { Markdown } from '../../components/Markdown';
import { getUrlWithFragment } from '../../lib/pageUrl';
import { useApp } from '../../state/context/appContext';
import type { App } from '../../state/context/appContext';
import { readUploadedFile } from '../../state/persistence/readUploadedFile';
import { showNotice } from '../../state/stores/noticeStore';
import {
  assignmentStore,
  findAssignmentDraft,
  hasUnassignedCode,
  isStarter,
  listAssignments,
  openAssignment,
  resolveAssignment,
  selectAssignment,
  startFromStarter,
} from './assignmentStore';
import type { AssignmentChoice } from './assignmentStore';
import { draftStore, getDraftLanguage } from './draftStore';
import { selectEditorTab } from './editorTabStore';
import { runDraft } from './runDraft';
import type { BrowserHistoryMode } from '../../state/context/runOpenSaveApiTypes';

const MAX_PROBLEMS = 5;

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

/** Returns the file's problems, if any. */
async function openAssignmentFile(file: File): Promise<readonly Problem[]> {
  const text = await readUploadedFile(file);
  if (!text.ok) return text.problems;
  const read = readAssignmentText(text.value);
  if (!read.ok) return read.problems;
  const choice = resolveAssignment(text.value);
  if (choice !== null) (hasUnassignedCode() ? selectAssignment : openAssignment)(choice);
  return [];
}

export async function openDroppedAssignment(file: File): Promise<void> {
  selectEditorTab('assignment');
  const [first] = await openAssignmentFile(file);
  if (first === undefined) return;
  const why = `${first.path === '' ? '' : `${first.path}: `}${first.problem} ${first.hint}`;
  const values = { name: file.name, why };
  showNotice({ key: 'editor.fileFailed', values, tone: 'alert', way: null });
}

/** Says that choosing the assignment kept the code in the editor, and offers the assignment's own draft. */
function KeptCodeNote({ choice }: { readonly choice: AssignmentChoice }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { name } = useStore(draftStore).draft;
  const own = useMemo(() => findAssignmentDraft(choice), [choice]);
  if (!hasUnassignedCode()) return null;
  const label =
    own === undefined ? t('assignment.openStarter') : t('assignment.openDraft', { name: own.name });
  return (
    <div className="editor__warning">
      <p>{t('assignment.keptCode', { name })}</p>
      <Button variant="outlined" onPress={() => chooseAssignment(app, choice)}>
        {label}
      </Button>
    </div>
  );
}

function Description({ choice }: { readonly choice: AssignmentChoice }): ReactNode {
  const { t } = useTranslation();
  const { draft } = useStore(draftStore);
  const { name } = draft;
  const restart = (): void => {
    startFromStarter(choice);
    showNotice({ key: 'assignment.restarted', values: { name }, tone: 'info', way: null });
  };
  return (
    <>
      <KeptCodeNote choice={choice} />
      <Markdown text={translateApiNames(choice.assignment.description, getDraftLanguage(draft))} />
      {ASSIGNMENT_IDS.includes(choice.key) && (
        <p>
          {t('assignment.link')} <code>{getUrlWithFragment(`#assignment=${choice.key}`)}</code>
        </p>
      )}
      <Button
        variant="outlined"
        disabledReason={isStarter(choice, draft) ? t('assignment.isStarter') : null}
        onPress={restart}
      >
        {t('assignment.restart')}
      </Button>
    </>
  );
}

interface FileProblemsProps {
  readonly heading: string;
  readonly problems: readonly Problem[];
}

function FileProblems({ heading, problems }: FileProblemsProps): ReactNode {
  if (problems.length === 0) return null;
  return (
    <div className="assignment__problems" role="alert">
      <b>{heading}</b>
      {problems.slice(0, MAX_PROBLEMS).map(({ path, problem, hint }, index) => (
        <p key={index}>
          {path !== '' && <code>{path}:</code>} {problem} {hint}
        </p>
      ))}
    </div>
  );
}

export function AssignmentTab(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { choice } = useStore(assignmentStore);
  const choices = useMemo(() => {
    const listed = listAssignments();
    return choice === null || listed.some(({ key }) => key === choice.key)
      ? listed
      : [...listed, choice];
  }, [choice]);
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  const content = useRef<HTMLDivElement>(null);
  /** The arrow keys change a closed list's value at each step, so they must keep the focus. */
  const isBrowsing = useRef(false);
  const focusContent = (): void => content.current?.focus({ preventScroll: true });
  const handleListKey = (event: KeyboardEvent): void => {
    isBrowsing.current = event.key.startsWith('Arrow') && !event.altKey;
    if (!event.key.startsWith('Page')) return;
    event.preventDefault();
    focusContent();
  };
  return (
    <div ref={content} className="assignment" tabIndex={-1} data-scrolls>
      <div className="assignment__row">
        <select
          className="field"
          aria-label={t('editor.tab.assignment')}
          value={choice?.key ?? ''}
          onKeyDown={handleListKey}
          onKeyUp={() => (isBrowsing.current = false)}
          onChange={({ target }) => {
            const chosen = choices.find(({ key }) => key === target.value);
            setProblems([]);
            if (chosen === undefined) selectAssignment(null);
            else if (hasUnassignedCode()) selectAssignment(chosen);
            else chooseAssignment(app, chosen);
            if (!isBrowsing.current) focusContent();
          }}
        >
          <option value="">{t('assignment.none')}</option>
          {choices.map(({ key, assignment: { title } }) => (
            <option key={key} value={key}>
              {ASSIGNMENT_IDS.includes(key) ? title : t('assignment.fromFile', { title })}
            </option>
          ))}
        </select>
        <FileButton
          label={t('assignment.open')}
          accept=".json,.jsonc"
          onChoose={([file]) =>
            void openAssignmentFile(file).then(setProblems, (error: Error) =>
              setProblems([{ path: '', problem: error.message, hint: '' }]),
            )
          }
        />
      </div>
      <FileProblems heading={t('assignment.fileFailed')} problems={problems} />
      <FileProblems heading={t('assignment.fileWarnings')} problems={choice?.warnings ?? []} />
      {choice === null ? <p>{t('assignment.intro')}</p> : <Description choice={choice} />}
    </div>
  );
}
