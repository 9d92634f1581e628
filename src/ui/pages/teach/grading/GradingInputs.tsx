/** The fields for the submissions and the roster. Adding or removing a file grades again. */
import { FilePlus, Users, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { mayHoldProgram } from '../../../../grading/programs/chooseProgram';
import { openRosterFile } from '../../../../grading/rosters/rosterFile';
import { Button } from '../../../components/Button';
import { FileButton, handleFileDrop } from '../../../components/forms/FileInput';
import { Select } from '../../../components/forms/Select';
import { TextField } from '../../../components/forms/TextField';
import { formatProblems } from '../../../lib/labels/formatProblems';
import { useAsyncValue } from '../../../lib/useAsyncValue';
import type { GradingInputs } from './gradingStorage';
import { joinUploads } from './gradingStorage';
import { gradingStore, setInputs } from './gradingStore';
import type { ChosenFile } from './readChosenFiles';
import { listChosenFiles, readChosenFiles } from './readChosenFiles';
import { showGradingError, startGrading } from './startGrading';

function update(change: Partial<GradingInputs>): void {
  setInputs(change);
  startGrading().catch(showGradingError);
}

export function addSubmissions(chosen: readonly ChosenFile[]): void {
  const isPrograms = gradingStore.getState().activity?.kind === 'assignment';
  readChosenFiles(chosen, isPrograms ? mayHoldProgram : undefined).then(
    (upload) => update({ uploads: joinUploads(gradingStore.getState().uploads, [upload]) }),
    showGradingError,
  );
}

function openRoster(chosen: File): void {
  readChosenFiles(listChosenFiles([chosen])).then(
    ({ files: [file] }) => update({ roster: file ? { file } : null }),
    showGradingError,
  );
}

function ChosenInput({
  name,
  onRemove,
}: {
  readonly name: string;
  readonly onRemove: () => void;
}): ReactNode {
  const { t } = useTranslation();
  return (
    <p className="row row--spread grading__file">
      <bdi>{name}</bdi>
      <Button label={t('grading.remove', { name })} icon={X} iconSize={16} onPress={onRemove} />
    </p>
  );
}

export function SubmissionsField(): ReactNode {
  const { t } = useTranslation();
  const { activity, uploads, text } = useStore(gradingStore);
  const kind = activity?.kind ?? 'any';
  const add = (files: readonly File[]): void => addSubmissions(listChosenFiles(files));
  return (
    <fieldset className="card stack">
      <legend>{t('grading.submissions')}</legend>
      <p className="note">{t(`grading.submissionsHelp.${kind}`)}</p>
      <div className="row">
        <FileButton label={t('grading.addFiles')} icon={FilePlus} picks="files" onChoose={add} />
        <FileButton label={t('grading.addFolder')} picks="folder" onChoose={add} />
      </div>
      {uploads.map(({ names }, at) => (
        <ChosenInput
          key={at}
          name={
            names.length > 2 ? t('grading.fileCount', { count: names.length }) : names.join(', ')
          }
          onRemove={() => update({ uploads: uploads.toSpliced(at, 1) })}
        />
      ))}
      {kind !== 'assignment' && (
        <TextField
          label={t('grading.paste')}
          hideLabel
          multiline
          placeholder={t('grading.paste')}
          spellCheck={false}
          value={text}
          onChange={(next) => setInputs({ text: next })}
        />
      )}
    </fieldset>
  );
}

export function RosterField(): ReactNode {
  const { t } = useTranslation();
  const roster = useStore(gradingStore, (state) => state.roster);
  const read = useAsyncValue(
    useCallback(
      async () => roster && openRosterFile(roster.file.content, roster.idColumn),
      [roster],
    ),
    true,
  );
  const notes = formatProblems(read?.ok === false ? read.problems : read?.notes);
  return (
    <fieldset className="card stack" onDrop={handleFileDrop(openRoster)}>
      <legend>{t('grading.roster')}</legend>
      <p className="note">
        {read?.ok
          ? t('grading.rosterCount', {
              count: read.value.students.length,
              source: read.value.idSource,
            })
          : t('grading.rosterHelp')}
      </p>
      <div className="row">
        <FileButton
          label={t('grading.openRoster')}
          icon={Users}
          onChoose={([file]) => openRoster(file)}
        />
        {roster && read?.ok && read.value.idColumnChoices.length > 1 && (
          <Select
            label={t('grading.idColumn')}
            layout="row"
            value={read.value.idColumn}
            options={read.value.idColumnChoices.map((value) => ({ value, label: value }))}
            onChange={(idColumn) => update({ roster: { ...roster, idColumn } })}
          />
        )}
      </div>
      {roster && <ChosenInput name={roster.file.path} onRemove={() => update({ roster: null })} />}
      {notes !== '' && (
        <p role="alert" className="grading__roster-notes" tabIndex={0}>
          {notes}
        </p>
      )}
    </fieldset>
  );
}
