/**
 * Grades answers to single tasks: the teacher pastes any text that contains learners' answer links, and a table
 * shows the result of each run.
 */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { findLessonByTitle } from '../../../lessons/findByCurrentOrFormerTitle';
import { findLessonTitleInAnswers } from '../../../lessons/grading';
import { MAX_ANSWERS_FILE_BYTES } from '../../../lessons/limits';
import { decodeAnswersFile } from '../../../lessons/submissions/decodeAnswersFile';
import { Button } from '../../components/Button';
import { GradedAnswersTable } from './GradedAnswersTable';
import type { GradingState, GradingResult, GradableLesson } from './gradingStore';
import {
  gradingStore,
  gradePastedAnswers,
  stopGrading,
  setLessonToGrade,
  setPastedAnswersText,
} from './gradingStore';
import { FileButton, handleFileDrop } from '../../components/FileInput';
import { TextField } from '../../components/TextField';
import { formatProblems } from '../../lib/labels/formatProblems';
import { failWithReadError } from '../lesson-file/readLessonFile';

interface Props {
  readonly lessons: readonly GradableLesson[];
  /** The lesson that is selected in the dialog. */
  readonly shown: GradableLesson | undefined;
}

export function TaskAnswersForm({ lessons, shown }: Props): ReactNode {
  const { t } = useTranslation();
  const { text, isPicked, progress, checked } = useStore(gradingStore);
  const [isFailed, setFailed] = useState(false);
  const [fileNote, setFileNote] = useState('');
  const startGrading = (): void => {
    const title = isPicked ? null : findLessonTitleInAnswers(gradingStore.getState().text);
    const lesson = findLessonByTitle(lessons, title) ?? shown;
    if (lesson === undefined) return;
    setLessonToGrade(lesson, isPicked);
    setFailed(false);
    lesson.load().then(gradePastedAnswers, () => setFailed(true));
  };
  const openFile = async (file: File): Promise<void> => {
    const decoded = await file
      .slice(0, MAX_ANSWERS_FILE_BYTES + 1)
      .arrayBuffer()
      .then((bytes) => decodeAnswersFile(new Uint8Array(bytes)), failWithReadError);
    if (!decoded.ok) {
      const reason = formatProblems(decoded.problems);
      return setFileNote(t('answers.unreadable', { name: file.name, reason }));
    }
    setFileNote(formatProblems(decoded.notes));
    setPastedAnswersText(decoded.value);
    startGrading();
  };
  const dropFile = handleFileDrop((file) => void openFile(file));
  return (
    <div className="stack answers" onDrop={dropFile}>
      <TextField
        label={t('answers.text')}
        layout="cells"
        multiline
        autoFocus
        spellCheck={false}
        placeholder={t('answers.hint')}
        value={text}
        onChange={(next) => {
          setFileNote('');
          setPastedAnswersText(next);
        }}
      />
      <div className="row">
        {progress === null ? (
          <Button
            variant="primary"
            disabledReason={shown === undefined ? t('panel.loading') : null}
            onPress={startGrading}
          >
            {t('answers.check')}
          </Button>
        ) : (
          <Button variant="outlined" onPress={stopGrading}>
            {t('answers.stop')}
          </Button>
        )}
        <FileButton label={t('answers.file')} onChoose={([file]) => void openFile(file)} />
        {progress !== null && <p>{formatProgress(t, progress)}</p>}
        <p role="status">{checked !== null && formatSummary(t, checked)}</p>
      </div>
      {fileNote !== '' && <p role="alert">{fileNote}</p>}
      {isFailed && <p role="alert">{t('answers.failed')}</p>}
      {checked !== null && checked.answers.length > 0 && <GradedAnswersTable checked={checked} />}
      {checked !== null && checked.skippedLines.length > 0 && (
        <details className="disclosure">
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
