/** Sums up the results of the questions for an activity or a unit. */
import type { Activity, Unit } from '../catalog/syllabus.precomputed';
import { findOpenScene } from '../catalog/syllabusProgress';
import { isCompleted, listLevels } from '../catalog/achievements';
import type { Question, Results } from './questionResults';
import { listQuestions } from './questionResults';

export interface Score {
  readonly correct: number;
  readonly missed: readonly Question[];
  readonly answered: number;
  readonly untried: number;
}

export const listActivities = ({ topics }: Unit): readonly Activity[] =>
  topics.flatMap(({ activities }) => activities);

export function getScore(activities: readonly Activity[], results: Results): Score {
  const asked = activities.flatMap((activity) => {
    const own = listQuestions(activity);
    // Its answers may have been lost before scores were stored, so its questions are not known to be untried.
    return isCompleted(activity) && !own.some(({ key }) => results.has(key)) ? [] : own;
  });
  const answered = asked.filter(({ key }) => results.has(key));
  const missed = answered.filter(({ key }) => !results.get(key)![0]);
  return {
    correct: answered.length - missed.length,
    missed,
    answered: answered.length,
    untried: asked.length - answered.length,
  };
}

export const isActivityStarted = (activity: Activity, results: Results): boolean =>
  getScore([activity], results).answered > 0 ||
  [activity, ...listLevels(activity.id)].some(isCompleted) ||
  (findOpenScene(activity) ?? 0) > 0;
