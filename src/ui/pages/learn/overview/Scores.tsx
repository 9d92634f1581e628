/** Shows scores: a unit's as a bar, and an activity's with links to its missed questions. */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { PageLink } from '../../../components/PageLink';
import type { Activity } from '../../../state/catalog/syllabus.precomputed';
import { useApp } from '../../../state/context/appContext';
import type { Results } from '../../../state/review/questionResults';
import { readResults, resultsStore } from '../../../state/review/questionResults';
import { getReviewId } from '../../../state/review/reviewPlan';
import type { Score } from '../../../state/review/scores';
import { getScore } from '../../../state/review/scores';
import {
  achievementRevisionStore,
  isCompleted,
  listLevels,
} from '../../../state/catalog/achievements';
import { lessonProgressStore } from '../../../state/stores/lessonProgress';

/** Renders again whenever progress changes, in this tab or another. */
export function useResults(): Results {
  useStore(lessonProgressStore);
  useStore(resultsStore);
  useStore(achievementRevisionStore);
  return readResults();
}

/** Returns null until one of the lesson's levels is solved. */
export function describeSolvedLevels(t: TFunction, { id }: Activity): string | null {
  const levels = listLevels(id);
  const solved = levels.filter(isCompleted).length;
  return solved === 0 ? null : t('learn.solved', { solved, all: levels.length });
}

function ScoreText({ score }: { readonly score: Score }): ReactNode {
  const { t } = useTranslation();
  const { correct, answered, untried } = score;
  return (
    <span className="score">
      <b>{t('learn.score', { correct, all: answered + untried })}</b> {t('learn.correct')}
    </span>
  );
}

export function ScoreBar({ score }: { readonly score: Score }): ReactNode {
  const parts = { correct: score.correct, missed: score.missed.length, untried: score.untried };
  return (
    <>
      <span className="score-bar" aria-hidden>
        {Object.entries(parts).map(
          ([part, count]) =>
            count > 0 && <span key={part} data-part={part} style={{ flexGrow: count }} />,
        )}
      </span>
      <ScoreText score={score} />
    </>
  );
}

/** A lesson or practice topic has a score once it is answered or completed, or a level is solved. */
export const hasScore = (activity: Activity, results: Results): boolean =>
  listLevels(activity.id).some(isCompleted) ||
  (activity.questions.length > 0 &&
    (isCompleted(activity) || getScore([activity], results).answered > 0));

interface ActivityScoreProps {
  readonly activity: Activity;
  readonly results: Results;
}

export function ActivityScore({ activity, results }: ActivityScoreProps): ReactNode {
  const { t } = useTranslation();
  const { modes } = useApp();
  const score = getScore([activity], results);
  const solved = describeSolvedLevels(t, activity);
  if (score.answered === 0) return <span className="score">{solved ?? t('learn.completed')}</span>;
  return (
    <>
      {solved !== null && <span className="score">{solved} </span>}
      <ScoreText score={score} />{' '}
      <span className="score__missed">
        {score.missed.length > 0 && `${t('learn.missedList')} `}
        {score.missed.map((question, at) => (
          <Fragment key={question.key}>
            {at > 0 && '\u00A0· '}
            <PageLink to={{ kind: 'review', id: getReviewId(question) }} onFollow={modes.navigate}>
              {question.id}
            </PageLink>
          </Fragment>
        ))}
        {score.untried > 0 && score.missed.length > 0 && '\u00A0· '}
        {score.untried > 0 && t('learn.untried', { count: score.untried })}
      </span>
    </>
  );
}
