/** A file cannot always say whether it was renamed or copied, so the lecturer can choose the grading that it continues. */
import type { ReactNode } from 'react';
import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Select } from '../../../components/forms/Select';
import { useAsyncValue } from '../../../lib/useAsyncValue';
import { listDraftNames } from './activityChoices';
import { isSameVersion, nameGrading, splitGradingId } from './gradedVersions';
import { chooseActivity, gradingStore, listSubmitted, readSurroundings } from './gradingStore';
import { listGradingChoices } from './findGrading';

export function GradingChoice(): ReactNode {
  const { t } = useTranslation();
  const activity = useStore(gradingStore, (state) => state.activity);
  const version = useStore(gradingStore, (state) => state.version);
  const isEmpty = useStore(gradingStore, (state) => listSubmitted(state).length === 0);
  const options = useAsyncValue(
    useCallback(async () => {
      if (version === null) return null;
      const around = await readSurroundings();
      const { ownId, otherIds } = listGradingChoices(version, around);
      const others = around.graded.filter((one) => !isSameVersion(one, version));
      const drafts = listDraftNames();
      const continued = otherIds.map((value) => ({
        value,
        label: t('grading.continues', { title: nameGrading(value, others, drafts) }),
      }));
      return [{ value: ownId, label: t('grading.separate') }, ...continued];
    }, [t, version]),
    true,
  );
  if (!activity || !version || !options || options.length < 2) return null;
  const hasNamesake = options
    .slice(1)
    .some(
      ({ value }) =>
        value !== version.id && splitGradingId(value).releasedId === version.releasedId,
    );
  return (
    <>
      <Select
        label={t('grading.choice')}
        value={version.id}
        options={options}
        onChange={(id) => void chooseActivity(activity, id)}
      />
      {isEmpty && hasNamesake && (
        <p role="status" className="callout">
          {t('grading.namesake')}
        </p>
      )}
    </>
  );
}
