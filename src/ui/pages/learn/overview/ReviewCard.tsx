/** The card that starts a review of the missed questions, or a mixed test. */
import type { LucideIcon } from 'lucide-react';
import { ArrowRight, RotateCcw, Shuffle } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { PageLink } from '../../../components/PageLink';
import { useApp } from '../../../state/context/appContext';
import type { Results } from '../../../state/review/questionResults';
import {
  listMissedQuestions,
  listTestedUnits,
  REVIEW_LENGTH,
} from '../../../state/review/reviewPlan';

interface Props {
  readonly results: Results;
  readonly isPrimary: boolean;
}

export function ReviewCard({ results, isPrimary }: Props): ReactNode {
  const { t } = useTranslation();
  const { modes } = useApp();
  const missed = listMissedQuestions(results);
  const asked = missed.slice(0, REVIEW_LENGTH);
  const weakest = missed[0]?.unit;
  const count = asked.filter(({ unit }) => unit === weakest).length;
  const aboutKey = count === asked.length ? 'review.allAbout' : 'review.someAbout';
  const testKey = listTestedUnits(results).length > 0 ? 'review.started' : 'review.main';
  const renderStep = (Icon: LucideIcon, title: string, text: string): ReactNode => (
    <li>
      <Icon size={20} aria-hidden />
      <b>{title}</b> <span>{text}</span>
    </li>
  );
  return (
    <section className="card learn__review" aria-labelledby="learn-review">
      <h2 id="learn-review">{t('review.title')}</h2>
      <ol>
        {weakest &&
          renderStep(
            RotateCcw,
            missed.length > asked.length
              ? t('review.someMissed', { asked: asked.length, all: missed.length })
              : t('review.missed', { count: missed.length }),
            t(aboutKey, { count, unit: weakest.title }),
          )}
        {renderStep(
          Shuffle,
          t(weakest ? 'review.thenTest' : 'review.test'),
          t(testKey, { length: REVIEW_LENGTH }),
        )}
      </ol>
      <PageLink
        to={{ kind: 'review', id: weakest ? '' : 'test' }}
        className={`button button--${isPrimary ? 'primary' : 'outlined'}`}
        onFollow={modes.navigate}
      >
        {t(weakest ? 'review.start' : 'review.startTest')}
        <ArrowRight size={18} aria-hidden />
      </PageLink>
      {weakest && (
        <PageLink to={{ kind: 'review', id: 'test' }} onFollow={modes.navigate}>
          {t('review.skip')}
        </PageLink>
      )}
    </section>
  );
}
