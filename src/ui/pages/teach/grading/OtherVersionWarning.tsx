/** Grading keeps the version that was chosen. This says so if the lecturer's draft differs from it. */
import type { ReactNode } from 'react';
import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import type { Activity } from '../../../../assignments/activity';
import { getActivityDocument, getActivityId } from '../../../../assignments/activity';
import { Button } from '../../../components/Button';
import { useAsyncValue } from '../../../lib/useAsyncValue';
import { listActivityChoices } from './activityChoices';
import { chooseActivity } from './gradingStore';

/** A draft also has the recorded variants of its earlier versions, which say nothing about this one. */
const toText = (activity: Activity): string =>
  JSON.stringify({ ...getActivityDocument(activity), variants: undefined });

/** Returns the latest draft of this activity, if it differs. An unfinished draft cannot be graded, so it does not count. */
async function findOtherVersion(activity: Activity): Promise<Activity | null> {
  if (activity.kind === 'assignment') return null;
  const own = listActivityChoices(true).filter(({ group }) => group === 'own');
  const drafts = (await Promise.allSettled(own.map(({ load }) => load())))
    .flatMap((one) => (one.status === 'fulfilled' ? one.value : []))
    .filter((draft) => getActivityId(draft) === getActivityId(activity));
  return drafts.some((draft) => toText(draft) === toText(activity)) ? null : (drafts[0] ?? null);
}

export function OtherVersionWarning({ activity }: { readonly activity: Activity }): ReactNode {
  const { t } = useTranslation();
  const other = useAsyncValue(useCallback(() => findOtherVersion(activity), [activity]));
  if (other === null) return null;
  return (
    <div className="callout row row--spread">
      <p role="alert">{t('grading.otherVersion')}</p>
      <Button variant="outlined" onPress={() => void chooseActivity(other)}>
        {t('grading.useDraft')}
      </Button>
    </div>
  );
}
