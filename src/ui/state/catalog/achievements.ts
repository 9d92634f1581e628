/**
 * The record of what the user has achieved: completed built-in material and solved levels. Each
 * achievement is a flag that is never cleared, so any two records merge into their union.
 */
import { createStore } from 'zustand/vanilla';
import { toAchievementId } from '../../../lessons/formerStory';
import type { Material } from '../../../scenario/links/shortLinks';
import type { StoredFamily, StoredStore } from '../../lib/storedStore';
import { createStoredFamily } from '../../lib/storedStore';
import type { Activity } from './syllabus.precomputed';
import { story, units } from './syllabus.precomputed';
import type { LessonProgress } from '../stores/lessonProgress';
import { lessonProgressStore } from '../stores/lessonProgress';

/** A built-in lesson's puzzle that has a task. */
export interface Level {
  readonly kind: 'level';
  /** The lesson's ID and the scene's title, so it does not change when scenes move. */
  readonly id: string;
  readonly lesson: Activity;
  /** The index of its scene. */
  readonly at: number;
}

export type Achievement = Material | Level;

export const allActivities: readonly Activity[] = [
  story,
  ...units.flatMap(({ topics }) => topics).flatMap(({ activities }) => activities),
];

const allLevels: readonly Level[] = allActivities.flatMap((lesson) =>
  (lesson.levels ?? []).map(({ title, at }): Level => ({
    kind: 'level',
    id: `${lesson.id} ${title}`,
    lesson,
    at,
  })),
);

export const allAchievements: readonly Achievement[] = [...allActivities, ...allLevels];

export const listLevels = (lessonId: string): readonly Level[] =>
  allLevels.filter(({ lesson }) => lesson.id === lessonId);

const declareFlags = (key: 'completed.' | 'passed.'): StoredFamily<boolean> =>
  createStoredFamily<boolean>({
    key,
    lifetime: 'browser',
    initial: false,
    parse: (stored) => stored === true,
    merge: (known, changed) => known || changed,
    isOnlyCopy: true,
    backup: { kind: 'progress' },
  });

export const completedFlags = declareFlags('completed.');
export const passedFlags = declareFlags('passed.');

const getFlag = ({ kind, id }: Achievement): StoredStore<boolean> =>
  kind === 'assignment' ? passedFlags.at(id) : completedFlags.at(`${kind}.${toAchievementId(id)}`);

/** Changes whenever an achievement arrives, in this tab or another. */
export const achievementRevisionStore = createStore<number>(() => 0);
for (const one of allAchievements)
  getFlag(one).subscribe(() => achievementRevisionStore.setState((revision) => revision + 1));

/** A place shows what its attempt achieved. Earlier versions, their backups and their links have no other record of it. */
export const isAchievedIn = (places: readonly LessonProgress[], one: Achievement): boolean =>
  places.some(({ id, at, of, tried = {} }) =>
    one.kind === 'level'
      ? id === one.lesson.id && of === one.lesson.steps && tried[one.at] === true
      : one.kind === 'lesson' && id === one.id && at >= of,
  );

export const isCompleted = (one: Achievement): boolean =>
  getFlag(one).read() || isAchievedIn(lessonProgressStore.getState().places, one);

export function markCompleted(one: Achievement): void {
  if (!getFlag(one).readShared()) getFlag(one).save(true);
}

/** Records what the stored places and `changed` show, and what storage refused earlier. Call it before a place is replaced. */
export function recordAchievements(changed: readonly LessonProgress[]): void {
  const places = [...lessonProgressStore.read().places, ...changed];
  for (const one of allAchievements)
    if (getFlag(one).isHeld() || isAchievedIn(places, one)) markCompleted(one);
}

export const hasAchievementsAtRisk = (): boolean =>
  allAchievements.some((one) => getFlag(one).isAtRisk());
