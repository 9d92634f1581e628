/** Grading keeps the version that was chosen. This says so if the lecturer's draft differs from it. */
import type { ReactNode } from 'react';
import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import type { Activity } from '../../../../assignments/activity';
import type { LoadedLesson } from '../../../../lessons';
import { correctEarlyEnds } from '../../../../lessons/earlyEnds';
import { Button } from '../../../components/Button';
import { requireValue } from '../../../lib/labels/formatProblems';
import { useAsyncValue } from '../../../lib/useAsyncValue';
import { listActivityChoices } from './activityChoices';
import { describeVersion, findGradingId } from './findGrading';
import { chooseActivity, readSurroundings } from './gradingStore';

/** A draft also has the recorded variants of its earlier versions, which say nothing about this one. Early ends have their own warning. */
async function toText({ loaded }: { readonly loaded: LoadedLesson }): Promise<string> {
  const { lesson } = requireValue(await correctEarlyEnds(loaded));
  return JSON.stringify({ ...lesson, variants: undefined });
}

/** Returns the latest draft of this activity, if it differs. An unfinished draft cannot be graded, so it does not count. */
async function findOtherVersion(activity: Activity): Promise<Activity | null> {
  if (activity.kind === 'assignment') return null;
  const around = await readSurroundings();
  const version = describeVersion(activity.loaded.lesson);
  const id = findGradingId(version, around);
  // A version is not remembered until it has submissions.
  const withThis = { ...around, graded: [...around.graded, { ...version, id }] };
  const own = listActivityChoices(true).filter(({ group }) => group === 'own');
  const drafts = (await Promise.allSettled(own.map(({ load }) => load())))
    .flatMap((one) => (one.status === 'fulfilled' ? one.value : []))
    .filter((draft) => 'loaded' in draft)
    .filter((draft) => findGradingId(describeVersion(draft.loaded.lesson), withThis) === id);
  const texts = await Promise.all(drafts.map(toText));
  return texts.includes(await toText(activity)) ? null : (drafts[0] ?? null);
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
