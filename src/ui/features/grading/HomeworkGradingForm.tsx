/** Collects the submissions and the roster of a homework, and grades them whenever a file is added. */
import { FilePlus, Users, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { LoadedLesson } from '../../../lessons';
import { readRoster } from '../../../lessons/homework/roster';
import type { InputFile } from '../../../lessons/homework/submissionFiles';
import { Button } from '../../components/Button';
import { FileButton, handleFileDrop } from '../../components/FileInput';
import { Select } from '../../components/Select';
import { TextField } from '../../components/TextField';
import { ProgressBar } from '../../components/ProgressBar';
import { formatProblems } from '../../lib/labels/formatProblems';
import { HomeworkResults, formatGradesSummary } from './HomeworkResults';
import type { HomeworkInputs } from './homeworkGradingStore';
import {
  gradeHomeworkInputs,
  homeworkGradingStore,
  setHomeworkInputs,
} from './homeworkGradingStore';
import type { ChosenFile } from './readChosenFiles';
import { listChosenFiles, listDroppedFiles, readChosenFiles } from './readChosenFiles';

const MAX_FILES_NAMED = 2;

export function HomeworkGradingForm({ lesson }: { readonly lesson: LoadedLesson }): ReactNode {
  const { t } = useTranslation();
  const { files, text, roster, progress, result } = useStore(homeworkGradingStore);
  const [fileError, setFileError] = useState('');
  useEffect(() => {
    if (homeworkGradingStore.getState().lesson !== lesson) void gradeHomeworkInputs(lesson);
  }, [lesson]);

  const update = (change: Partial<HomeworkInputs>): void => {
    setFileError('');
    setHomeworkInputs(change);
    void gradeHomeworkInputs(lesson);
  };
  const read = (chosen: Promise<ChosenFile[]>, use: (files: InputFile[]) => void): void => {
    chosen.then(readChosenFiles).then(use, (error: unknown) => {
      const reason = error instanceof Error ? error.message : String(error);
      setFileError(t('answers.filesUnreadable', { reason }));
    });
  };
  const addFiles = (added: readonly InputFile[]): void =>
    update({ files: [...homeworkGradingStore.getState().files, ...added] });
  const chooseFiles = (chosen: readonly File[]): void =>
    read(Promise.resolve(listChosenFiles(chosen)), addFiles);
  const setRoster = (file?: InputFile, idColumn?: string): void =>
    update({ roster: file ? { file, read: readRoster(file.content, idColumn) } : null });
  const drop = handleFileDrop((_, all) => read(listDroppedFiles(all), addFiles));

  return (
    <div className="stack answers homework-grading" onDrop={drop}>
      <div className="homework-grading__inputs">
        <fieldset className="stack answers">
          <legend>{t('answers.submissions')}</legend>
          <p className="note answers__more">{t('answers.submissionsHelp')}</p>
          <div className="row">
            <FileButton
              label={t('answers.addFiles')}
              icon={FilePlus}
              picks="files"
              onChoose={chooseFiles}
            />
            <FileButton label={t('answers.addFolder')} picks="folder" onChoose={chooseFiles} />
            {files.length > 0 && (
              <p className="row row--nowrap homework-grading__file">
                {files.length > MAX_FILES_NAMED
                  ? t('answers.fileCount', { count: files.length })
                  : files.map(({ path }) => path).join(', ')}
                <Button
                  label={t('answers.removeFiles')}
                  icon={X}
                  onPress={() => update({ files: [] })}
                />
              </p>
            )}
          </div>
          <div className="row row--nowrap homework-grading__paste">
            <TextField
              label={t('answers.paste')}
              hideLabel
              multiline
              placeholder={t('answers.paste')}
              spellCheck={false}
              value={text}
              onChange={(next) => setHomeworkInputs({ text: next })}
            />
            <Button
              variant={progress === null ? 'primary' : 'outlined'}
              disabledReason={
                files.length === 0 && text.trim() === '' ? t('answers.noInput') : null
              }
              onPress={() => (progress === null ? update({}) : setHomeworkInputs({}))}
            >
              {t(progress === null ? 'answers.grade' : 'answers.stop')}
            </Button>
          </div>
        </fieldset>
        <fieldset className="stack answers">
          <legend>{t('answers.roster')}</legend>
          <p className="note answers__more">{t('answers.rosterHelp')}</p>
          <div className="row">
            <FileButton
              label={t('answers.openRoster')}
              icon={Users}
              onChoose={(chosen) =>
                read(Promise.resolve(listChosenFiles(chosen)), ([file]) => setRoster(file))
              }
            />
            {roster !== null && (
              <p className="row row--nowrap homework-grading__file">
                {roster.read.ok
                  ? t('answers.rosterCount', {
                      name: roster.file.path,
                      count: roster.read.value.students.length,
                      source: roster.read.value.idSource,
                    })
                  : roster.file.path}
                <Button label={t('answers.removeRoster')} icon={X} onPress={() => setRoster()} />
              </p>
            )}
          </div>
          {roster?.read.ok && roster.read.value.idColumnChoices.length > 1 && (
            <Select
              label={t('answers.idColumn')}
              layout="row"
              value={roster.read.value.idColumn}
              options={roster.read.value.idColumnChoices.map((value) => ({ value, label: value }))}
              onChange={(column) => setRoster(roster.file, column)}
            />
          )}
          {roster !== null && (!roster.read.ok || roster.read.notes !== undefined) && (
            <p role="alert" className="homework-grading__roster-notes" tabIndex={0}>
              {formatProblems(roster.read.ok ? roster.read.notes : roster.read.problems)}
            </p>
          )}
        </fieldset>
      </div>
      {fileError !== '' && <p role="alert">{fileError}</p>}
      {progress !== null && (
        <ProgressBar
          label={t('answers.grading')}
          value={progress.all === null ? null : progress.done / Math.max(1, progress.all)}
        />
      )}
      <p role="status" className="strong">
        {result &&
          (result.ok ? formatGradesSummary(t, result.value) : formatProblems(result.problems))}
      </p>
      {result?.ok && <HomeworkResults grades={result.value} />}
    </div>
  );
}
