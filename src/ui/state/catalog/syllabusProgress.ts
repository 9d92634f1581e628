/** Where the user is in the syllabus, and what comes next. */
import type { Material } from '../../../scenario/links/shortLinks';
import { isCompleted } from '../stores/completedActivities';
import { lessonProgressStore } from '../stores/lessonProgress';
import type { Activity, Topic } from './syllabus.precomputed';
import { units } from './syllabus.precomputed';

export const topics: readonly Topic[] = units.flatMap((unit) => unit.topics);

/** The first activity of each kind. A topic is complete without the others. */
export const listMainActivities = ({ activities }: Topic): readonly Activity[] =>
  activities.filter(({ kind }, at) => kind !== activities[at - 1]?.kind);

/**
 * Returns the topic whose lesson the user last left unfinished, or else the first one whose lesson
 * is not complete. Undefined once all lessons are complete.
 */
export function findTopicToContinue(): Topic | undefined {
  const open = topics.filter(({ lesson }) => !isCompleted(lesson));
  const started = lessonProgressStore
    .getState()
    .places.flatMap(({ id }) => open.filter(({ lesson }) => lesson.id === id));
  return started.at(-1) ?? open[0];
}

/**
 * Returns what to offer after an activity: the next incomplete activity of its topic, its lab, and the next
 * incomplete lesson. After the last lesson, that is an earlier one.
 */
export function listNextActivities({ kind, id }: Material): readonly Activity[] {
  const isSame = (one: Activity): boolean => one.kind === kind && one.id === id;
  const isOpen = (one: Activity): boolean => !isSame(one) && !isCompleted(one);
  const at = topics.findIndex(({ activities }) => activities.some(isSame));
  if (at < 0) return [];
  const main = listMainActivities(topics[at]!);
  const later = main.slice(main.findIndex((one) => one.kind === kind) + 1);
  const lessons = [...topics.slice(at + 1), ...topics.slice(0, at + 1)].map(({ lesson }) => lesson);
  const lab = later.find((one) => one.kind === 'assignment' && isOpen(one));
  return [...new Set([later.find(isOpen), lab, lessons.find(isOpen)])].filter(
    (one) => one !== undefined,
  );
}
