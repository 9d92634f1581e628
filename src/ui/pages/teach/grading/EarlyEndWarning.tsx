/** Offers to correct the questions whose range ends early, and grades again. */
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { toLessonActivity } from '../../../../assignments/activity';
import type { LoadedLesson } from '../../../../lessons';
import { correctEarlyEnds, listEarlyEnds } from '../../../../lessons/earlyEnds';
import { Button } from '../../../components/Button';
import { requireValue } from '../../../lib/labels/formatProblems';
import { chooseActivity } from './gradingStore';
import { showGradingError } from './startGrading';

export function EarlyEndWarning({ loaded }: { readonly loaded: LoadedLesson }): ReactNode {
  const { t } = useTranslation();
  const titles = useMemo(() => listEarlyEnds(loaded).map((title) => `“${title}”`), [loaded]);
  if (titles.length === 0) return null;
  const correct = async (): Promise<void> =>
    chooseActivity(toLessonActivity(requireValue(await correctEarlyEnds(loaded))));
  return (
    <div className="callout stack stack--tight">
      <p role="alert">{t('grading.earlyEnds', { titles: titles.join(', ') })}</p>
      <div className="row">
        <Button variant="outlined" onPress={() => void correct().catch(showGradingError)}>
          {t('grading.correctEnds')}
        </Button>
      </div>
    </div>
  );
}
