/** Shows the roster for which worksheets are printed, and lets the user choose its column of IDs. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Roster } from '../../../../grading/rosters/roster';
import { openRosterFile } from '../../../../grading/rosters/rosterFile';
import { MAX_ANSWERS_FILE_BYTES } from '../../../../lessons/limits';
import type { Result } from '../../../../scenario/types';
import { Button } from '../../../components/Button';
import { Select } from '../../../components/forms/Select';
import { failWithReadError } from '../../../features/lesson/control/readLessonFile';

export interface RosterFile {
  readonly name: string;
  readonly roster: Result<Roster>;
  /** Absent if the file could not be read as a roster. */
  readonly source?: Pick<Roster, 'idColumnChoices' | 'idColumn'> & { readonly bytes: Uint8Array };
}

export async function readRosterFile(file: File): Promise<RosterFile> {
  const { name } = file;
  let bytes: Uint8Array;
  try {
    bytes = new Uint8Array(await file.slice(0, MAX_ANSWERS_FILE_BYTES + 1).arrayBuffer());
  } catch (error) {
    return { name, roster: failWithReadError(error) };
  }
  const roster = await openRosterFile(bytes);
  return { name, roster, ...(roster.ok && { source: { ...roster.value, bytes } }) };
}

interface Props {
  readonly file: RosterFile;
  readonly onChange: (file: RosterFile | null) => void;
}

export function ChosenRoster({ file: { name, roster, source }, onChange }: Props): ReactNode {
  const { t } = useTranslation();
  return (
    <>
      <b>
        {roster.ok
          ? t('worksheet.roster', {
              count: roster.value.students.length,
              file: name,
              source: roster.value.idSource,
            })
          : name}
      </b>
      <Button label={t('worksheet.removeRoster')} icon={X} onPress={() => onChange(null)} />
      {source !== undefined && source.idColumnChoices.length > 1 && (
        <Select
          label={t('worksheet.idColumn')}
          layout="row"
          value={source.idColumn}
          options={source.idColumnChoices.map((value) => ({ value, label: value }))}
          onChange={(idColumn) =>
            void openRosterFile(source.bytes, idColumn).then((read) =>
              onChange({ name, roster: read, source: { ...source, idColumn } }),
            )
          }
        />
      )}
    </>
  );
}
