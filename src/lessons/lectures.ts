/** The ready lectures, which present the scenes of built-in lessons. */
import { formatShortLink } from '../scenario/links/shortLinks';
import { loadBuiltInLesson } from './lessonCatalog';
import type { LoadedLesson, LoadedLessonScene } from './readLesson';

export interface Lecture {
  readonly id: string;
  readonly title: string;
  /** The IDs of the lessons whose scenes are presented, in order. */
  readonly lessons: readonly string[];
  /** By lesson, the titles of the first and last scene to present, if not all of them fit the lecture. */
  readonly excerpts?: { readonly [lesson: string]: readonly [first: string, last: string] };
  /** Presents only the first part of each lesson, and then the whole last lesson with its recap. */
  readonly isOverview?: true;
}

export const LECTURES: readonly Lecture[] = [
  { id: '1', title: 'Why elect a leader?', lessons: ['course/1-start-here'] },
  { id: '2', title: 'Rings and Bully', lessons: ['ring', 'franklin', 'bully'] },
  {
    id: '3',
    title: 'Raft',
    lessons: ['raft', 'course/7-why-every-rule-matters'],
    // The class has just seen a correct election, and does not know Paxos or ZooKeeper yet.
    excerpts: {
      'course/7-why-every-rule-matters': ['Vote once per term', 'Bully: do not wait forever'],
    },
  },
  {
    id: '4',
    title: 'Leases in practice',
    lessons: ['course/2-leases-and-clocks', 'zookeeper', 'course/3-the-herd'],
  },
  {
    id: 'five-ways',
    title: 'Five ways to elect a leader',
    lessons: [
      'bully',
      'ring-highest-id',
      'successor-watch',
      'chubby-voting',
      'raft',
      'course/compare-all-five',
    ],
    isOverview: true,
  },
];

export const getLectureProgressId = (id: string): string =>
  `file ${formatShortLink('lecture', id)}`;

/** Returns the scenes of one of its lessons that a lecture presents. */
export async function loadExcerpt(
  { lessons, excerpts, isOverview }: Lecture,
  id: string,
): Promise<LoadedLesson> {
  const { lesson, scenes } = await loadBuiltInLesson(id);
  const [first = 0, last = Infinity] = (excerpts?.[id] ?? []).map((title) => {
    const at = scenes.findIndex(({ scene }) => scene.title === title);
    if (at < 0) throw new Error(`The lesson ${id} has no scene “${title}”`);
    return at;
  });
  const second = scenes.findIndex(({ scene }, at) => at > first && scene.part !== undefined);
  const isFirstPart = isOverview && id !== lessons.at(-1) && second >= 0;
  return { lesson, scenes: scenes.slice(first, isFirstPart ? second : last + 1) };
}

/** Makes the scenes one section under the lesson's title. */
function toSection({ lesson, scenes }: LoadedLesson): LoadedLessonScene[] {
  return scenes.map((one, at) => {
    const { part: _, ...scene } = one.scene;
    return { ...one, scene: at === 0 ? { ...scene, part: lesson.title } : scene };
  });
}

/** Loads a lecture as one lesson. A lecture of a single lesson keeps that lesson's sections. */
export async function loadLectureScenes(lecture: Lecture): Promise<LoadedLesson> {
  const { title, lessons, isOverview } = lecture;
  const parts = await Promise.all(lessons.map((id) => loadExcerpt(lecture, id)));
  const last = parts.at(-1)!;
  const scenes = parts.length === 1 ? last.scenes : parts.flatMap(toSection);
  const end = isOverview && last.lesson.end;
  return {
    lesson: { v: 1, title, scenes: scenes.map(({ scene }) => scene), ...(end && { end }) },
    scenes,
  };
}
