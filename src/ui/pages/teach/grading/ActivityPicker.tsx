/** Chooses the lecturer's own material, built-in material or a file. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Activity } from '../../../../assignments/activity';
import { getActivityDocument, readActivityText } from '../../../../assignments/activity';
import { teachTexts } from '../../../../i18n/en/teach/teach';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { FileButton } from '../../../components/forms/FileInput';
import { Select } from '../../../components/forms/Select';
import { requireValue } from '../../../lib/labels/formatProblems';
import { readUploadedFile } from '../../../state/persistence/readUploadedFile';
import { listActivityChoices } from './activityChoices';

registerUiTranslations(teachTexts);

async function readActivityFile(file: File): Promise<Activity> {
  return requireValue(await readActivityText(requireValue(await readUploadedFile(file))));
}

interface Props {
  readonly activity: Activity | null;
  /** Lists only the activities for which students hand something in. */
  readonly needsSubmissions?: boolean;
  readonly onChoose: (activity: Activity) => void;
}

export function ActivityPicker({ activity, needsSubmissions, onChoose }: Props): ReactNode {
  const { t } = useTranslation();
  const [choices] = useState(() =>
    listActivityChoices(needsSubmissions).filter((one) => one.hasSubmissions || !needsSubmissions),
  );
  const [error, setError] = useState('');
  const choose = (name: string, loading: Promise<Activity>): void => {
    setError('');
    loading.then(onChoose, ({ message: reason }: Error) =>
      setError(t('activity.unreadable', { name, reason })),
    );
  };
  return (
    <div className="stack">
      <Select
        label={t('activity.label')}
        hideLabel
        // A file or an earlier version of a draft is none of the options.
        value={undefined}
        placeholder={activity === null ? t('activity.choose') : getActivityDocument(activity).title}
        options={choices.map(({ title, group }, value) => ({
          value,
          label: title,
          group: t(`activity.group.${group}`),
        }))}
        onChange={(at) => choose(choices[at]!.title, choices[at]!.load())}
      />
      <div className="row">
        <FileButton
          label={t('activity.openFile')}
          onChoose={([file]) => choose(file.name, readActivityFile(file))}
        />
      </div>
      {error !== '' && (
        <p role="alert" className="error-text">
          {error}
        </p>
      )}
    </div>
  );
}
