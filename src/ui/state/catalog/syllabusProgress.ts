/** Where the user is in the syllabus, and what comes next. */
import type { Material } from '../../../scenario/links/shortLinks';
import { isCompleted } from './achievements';
import { readLatestActivity } from '../stores/latestActivity';
import { lessonProgressStore } from '../stores/lessonProgress';
import type { Activity, Topic } from './syllabus.precomputed';
import { story, units } from './syllabus.precomputed';

export const topics: readonly Topic[] = units.flatMap((unit) => unit.topics);

/** Returns the kind by which lists name an activity. */
export const getListedKind = ({ kind, hasOnlyPuzzles }: Activity): Activity['kind'] | 'puzzles' =>
  hasOnlyPuzzles ? 'puzzles' : kind;

/** The first activity of each kind. A topic is complete without the others. */
export const listMainActivities = ({ activities }: Topic): readonly Activity[] =>
  activities.filter(({ kind }, at) => kind !== activities[at - 1]?.kind);

/**
 * Returns the lesson that the user last left unfinished, or else the first one that
 * is not complete. Undefined once all lessons are complete.
 */
export function findLessonToContinue(): Activity | undefined {
  const open = topics.filter(({ lesson }) => !isCompleted(lesson));
  const started = lessonProgressStore
    .getState()
    .places.flatMap(({ id }) => open.filter(({ lesson }) => lesson.id === id));
  return (started.at(-1) ?? open[0])?.activities[0];
}

/**
 * Returns what to offer after an activity: the incomplete activities that follow in its topic, and the next
 * incomplete lesson. After the last lesson, that is an earlier one.
 */
export function listNextActivities({ kind, id }: Material): readonly Activity[] {
  const isSame = (one: Activity): boolean => one.kind === kind && one.id === id;
  const isOpen = (one: Activity): boolean => !isSame(one) && !isCompleted(one);
  const at = topics.findIndex(({ activities }) => activities.some(isSame));
  if (at < 0) return [];
  const main = listMainActivities(topics[at]!);
  const later = main.slice(main.findIndex((one) => one.kind === kind) + 1);
  const lessons = [...topics.slice(at + 1), ...topics.slice(0, at + 1)].map(
    ({ activities }) => activities[0]!,
  );
  return [...later.filter(isOpen), ...lessons.filter(isOpen).slice(0, 1)];
}

/** Returns the puzzles that a lesson prepares for, unless they are completed. */
export function findPuzzlesAfter({ kind, id }: Material): Activity | undefined {
  const puzzles = topics.find(({ lesson }) => kind === 'lesson' && lesson.id === id)?.puzzles;
  return topics.find(({ lesson }) => lesson.id === puzzles && !isCompleted(lesson))?.lesson;
}

/** Returns the index of the scene at which a lesson was left. Undefined for anything but an unfinished lesson. */
export function findOpenScene({ kind, id }: Material): number | undefined {
  if (isCompleted({ kind, id })) return undefined;
  const { places } = lessonProgressStore.getState();
  return places.find((place) => kind === 'lesson' && place.id === id && place.at < place.of)?.at;
}

/**
 * Returns the latest activity if it is unfinished, or else its topic's lesson if that was left midway,
 * or else what follows the activity. A visitor without progress gets the story. Undefined at the end of the course.
 */
export function findActivityToContinue(): Activity | undefined {
  const activities = topics.flatMap((topic) => topic.activities);
  // Earlier versions stored only the order of the lessons.
  const lessons = lessonProgressStore.getState().places.map(({ id }) => ({ kind: 'lesson', id }));
  const visited = [...lessons, readLatestActivity()];
  if (!isCompleted(story) && visited.every((one) => one === null || one.id === story.id))
    return story;
  const latest = visited
    .flatMap((one) => activities.filter(({ kind, id }) => kind === one?.kind && id === one.id))
    .at(-1);
  if (latest === undefined) return findLessonToContinue();
  if (!isCompleted(latest)) return latest;
  const topic = topics.find((one) => one.activities.includes(latest))!;
  const openLesson = topic.activities.find((one) => (findOpenScene(one) ?? 0) > 0);
  return openLesson ?? listNextActivities(latest)[0];
}
