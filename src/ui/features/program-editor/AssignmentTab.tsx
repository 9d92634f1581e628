/** The editor's Assignment tab: choose an assignment or open one from a file, and read its description. */
import type { ReactNode } from 'react';
import { useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { ASSIGNMENT_IDS } from '../../../assignments/assignmentCatalog';
import { readAssignmentText } from '../../../assignments/readAssignment';
import type { Problem } from '../../../scenario/types';
import { Button } from '../../components/Button';
import { Markdown } from '../../components/Markdown';
import { getUrlWithFragment } from '../../lib/clipboard';
import { useApp } from '../../state/context/appContext';
import type { App } from '../../state/context/appContext';
import { readUploadedFile } from '../../state/persistence/readUploadedFile';
import { showNotice } from '../../state/stores/noticeStore';
import {
  assignmentStore,
  listAssignments,
  openAssignment,
  resolveAssignment,
  selectAssignment,
  startFromStarter,
} from './assignmentStore';
import type { AssignmentChoice } from './assignmentStore';
import { draftStore } from './draftStore';
import { runDraft } from './runDraft';

const MAX_PROBLEMS = 5;

export function chooseAssignment(app: App, choice: AssignmentChoice): void {
  openAssignment(choice);
  // Only Conclave's own code runs without a click on Run. It shows the assignment's cluster.
  const isStarter = draftStore.getState().draft.source === choice.assignment.starter;
  if (isStarter && ASSIGNMENT_IDS.includes(choice.key)) void runDraft(app);
}

/** Returns the file's problems, if any. */
async function openAssignmentFile(file: File): Promise<readonly Problem[]> {
  const text = await readUploadedFile(file);
  if (!text.ok) return text.problems;
  const read = readAssignmentText(text.value);
  if (!read.ok) return read.problems;
  const choice = resolveAssignment(text.value);
  if (choice !== null) openAssignment(choice);
  return [];
}

function Description({ choice }: { readonly choice: AssignmentChoice }): ReactNode {
  const { t } = useTranslation();
  const { name, source } = useStore(draftStore).draft;
  const restart = (): void => {
    startFromStarter(choice);
    showNotice({ key: 'assignment.restarted', values: { name }, tone: 'info', way: null });
  };
  return (
    <>
      <Markdown text={choice.assignment.description} />
      {ASSIGNMENT_IDS.includes(choice.key) && (
        <p>
          {t('assignment.link')} <code>{getUrlWithFragment(`#assignment=${choice.key}`)}</code>
        </p>
      )}
      <Button
        className="button--outlined"
        label={t('assignment.restart')}
        disabledReason={source === choice.assignment.starter ? t('assignment.isStarter') : null}
        onPress={restart}
      >
        {t('assignment.restart')}
      </Button>
    </>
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
  const picker = useRef<HTMLInputElement>(null);
  return (
    <div className="assignment">
      <div className="assignment__row">
        <select
          className="field"
          aria-label={t('editor.tab.assignment')}
          value={choice?.key ?? ''}
          onChange={({ target }) => {
            const chosen = choices.find(({ key }) => key === target.value);
            setProblems([]);
            if (chosen === undefined) selectAssignment(null);
            else chooseAssignment(app, chosen);
          }}
        >
          <option value="">{t('assignment.none')}</option>
          {choices.map(({ key, assignment: { title } }) => (
            <option key={key} value={key}>
              {ASSIGNMENT_IDS.includes(key) ? title : t('assignment.fromFile', { title })}
            </option>
          ))}
        </select>
        <Button
          className="button--outlined"
          label={t('assignment.open')}
          onPress={() => picker.current?.click()}
        >
          {t('assignment.open')}
        </Button>
        <input
          ref={picker}
          type="file"
          accept=".json,.jsonc"
          hidden
          onChange={({ target }) => {
            const file = target.files?.[0];
            if (file !== undefined)
              openAssignmentFile(file).then(setProblems, (error: Error) =>
                setProblems([{ path: '', problem: error.message, hint: '' }]),
              );
            target.value = '';
          }}
        />
      </div>
      {problems.length > 0 && (
        <div className="assignment__problems" role="alert">
          <b>{t('assignment.fileFailed')}</b>
          {problems.slice(0, MAX_PROBLEMS).map(({ path, problem, hint }, index) => (
            <p key={index}>
              {path !== '' && <code>{path}:</code>} {problem} {hint}
            </p>
          ))}
        </div>
      )}
      {choice === null ? <p>{t('assignment.intro')}</p> : <Description choice={choice} />}
    </div>
  );
}
