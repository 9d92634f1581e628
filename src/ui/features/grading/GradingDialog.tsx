/**
 * The grading dialog: the teacher pastes any text that contains learners' answer links, and a table
 * shows the result of each run.
 */
import type { TFunction } from 'i18next';
import { FolderOpen } from 'lucide-react';
import type { DragEvent, ReactNode } from 'react';
import { useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { LessonCatalogEntry } from '../../../lessons';
import { findLessonByTitle } from '../../../lessons/findByCurrentOrFormerTitle';
import { findLessonTitleInAnswers } from '../../../lessons/grading';
import { MAX_ANSWERS_FILE_BYTES } from '../../../lessons/limits';
import { decodeAnswersFile } from '../../../lessons/submissions/decodeAnswersFile';
import type { Problem } from '../../../scenario/types';
import { useApp } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import { answerGradingTexts } from '../../../i18n/en/answerGrading';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { useLessonCatalog } from '../lesson/openCatalogOrFileLesson';
import { GradedAnswersTable } from './GradedAnswersTable';
import type { GradingState, GradingResult, GradableLesson } from './gradingStore';
import {
  gradingStore,
  gradePastedAnswers,
  stopGrading,
  setLessonToGrade,
  setPastedAnswersText,
} from './gradingStore';
import './answers.css';

registerUiTranslations(answerGradingTexts);

const formatProblems = (problems: readonly Problem[] = []): string =>
  problems.map(({ problem, hint }) => `${problem} ${hint}`).join(' ');

const hasTask = ({ scenes }: LessonCatalogEntry): boolean =>
  scenes.some(({ task }) => task !== undefined);

/**
 * Returns the open lesson, the built-in lessons that have a task, and the lesson of the current
 * results.
 */
function useGradableLessons(): readonly GradableLesson[] {
  const { stores } = useApp();
  const standing = useStore(stores.lesson, (state) => state.active);
  const chosen = useStore(gradingStore, (state) => state.lesson);
  const catalog = useLessonCatalog();
  const open = standing && {
    id: standing.id,
    title: standing.loaded.lesson.title,
    load: () => Promise.resolve(standing.loaded),
  };
  const others = Array.isArray(catalog) ? catalog.filter(hasTask) : [];
  const all = [open, ...others, chosen].filter((one) => one !== null);
  return all.filter(({ id }, at) => all.findIndex((one) => one.id === id) === at);
}

export function GradingDialog(): ReactNode {
  const { t } = useTranslation();
  const id = useId();
  const lessons = useGradableLessons();
  const { text, lesson: known, isPicked, progress, checked } = useStore(gradingStore);
  const shown = lessons.find((one) => one.id === known?.id) ?? lessons[0];
  const [isFailed, setFailed] = useState(false);
  const [fileNote, setFileNote] = useState('');
  const picker = useRef<HTMLInputElement>(null);
  const startGrading = (): void => {
    const title = isPicked ? null : findLessonTitleInAnswers(gradingStore.getState().text);
    const lesson = findLessonByTitle(lessons, title) ?? shown;
    if (lesson === undefined) return;
    setLessonToGrade(lesson, isPicked);
    setFailed(false);
    lesson.load().then(gradePastedAnswers, () => setFailed(true));
  };
  const openFile = async (file: File): Promise<void> => {
    const showFileError = (reason: string): void =>
      setFileNote(t('answers.unreadable', { name: file.name, reason }));
    let bytes: ArrayBuffer;
    try {
      bytes = await file.slice(0, MAX_ANSWERS_FILE_BYTES + 1).arrayBuffer();
    } catch (error) {
      return showFileError(error instanceof Error ? error.message : String(error));
    }
    const decoded = decodeAnswersFile(new Uint8Array(bytes));
    if (!decoded.ok) return showFileError(formatProblems(decoded.problems));
    setFileNote(formatProblems(decoded.notes));
    setPastedAnswersText(decoded.value);
    startGrading();
  };
  const dropFile = (event: DragEvent): void => {
    const file = event.dataTransfer.files[0];
    if (file === undefined) return;
    // Stop the event here, or the page would try to open the dropped file as a scenario.
    event.stopPropagation();
    event.preventDefault();
    void openFile(file);
  };
  return (
    <div className="answers" onDrop={dropFile}>
      <p className="dialog__intro">{t('answers.intro')}</p>
      <label htmlFor={`${id}-lesson`}>{t('answers.lesson')}</label>
      <select
        id={`${id}-lesson`}
        className="field"
        value={shown?.id ?? ''}
        onChange={({ target }) =>
          setLessonToGrade(lessons.find((one) => one.id === target.value) ?? null, true)
        }
      >
        {lessons.map((one) => (
          <option key={one.id} value={one.id}>
            {one.title}
          </option>
        ))}
      </select>
      <label htmlFor={`${id}-text`}>{t('answers.text')}</label>
      <textarea
        id={`${id}-text`}
        className="field answers__text"
        autoFocus
        spellCheck={false}
        placeholder={t('answers.hint')}
        value={text}
        onChange={(event) => {
          setFileNote('');
          setPastedAnswersText(event.target.value);
        }}
      />
      <div className="answers__ways">
        {progress === null ? (
          <Button
            className="button--strong"
            label={t('answers.check')}
            disabledReason={shown === undefined ? t('panel.loading') : null}
            onPress={startGrading}
          >
            {t('answers.check')}
          </Button>
        ) : (
          <Button className="button--outlined" label={t('answers.stop')} onPress={stopGrading}>
            {t('answers.stop')}
          </Button>
        )}
        <Button
          className="button--outlined"
          label={t('answers.file')}
          icon={FolderOpen}
          iconSize={18}
          onPress={() => picker.current?.click()}
        >
          {t('answers.file')}
        </Button>
        <input
          ref={picker}
          hidden
          type="file"
          onChange={({ target }) => {
            const file = target.files?.[0];
            target.value = '';
            if (file !== undefined) void openFile(file);
          }}
        />
        {progress !== null && <p>{formatProgress(t, progress)}</p>}
        <p role="status">{checked !== null && formatSummary(t, checked)}</p>
      </div>
      {fileNote !== '' && <p role="alert">{fileNote}</p>}
      {isFailed && <p role="alert">{t('answers.failed')}</p>}
      {checked !== null && checked.answers.length > 0 && <GradedAnswersTable checked={checked} />}
      {checked !== null && checked.skippedLines.length > 0 && (
        <details>
          <summary>{t('answers.skipped')}</summary>
          <p className="answers__skipped">{checked.skippedLines.join('\n')}</p>
        </details>
      )}
    </div>
  );
}

/** Progress is shown outside the live region, because it changes many times per second. */
function formatProgress(
  t: TFunction,
  { done, all }: NonNullable<GradingState['progress']>,
): string {
  return all === null ? t('answers.reading') : t('answers.progress', { done, all });
}

function formatSummary(
  t: TFunction,
  { answers, skippedLines, isCut, isStopped }: GradingResult,
): string {
  if (answers.length === 0 && !isStopped) return t('answers.none');
  const solved = answers.filter((one) => one.solved).length;
  const missing = answers.filter(({ link }) => link === '').length;
  return [
    t('answers.sum', { solved, count: answers.length - missing }),
    missing > 0 && t('answers.missing', { count: missing }),
    skippedLines.length > 0 && t('answers.without', { count: skippedLines.length }),
    isCut && t('answers.cut'),
    isStopped && t('answers.stopped'),
  ]
    .filter(Boolean)
    .join('. ');
}
