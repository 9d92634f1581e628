/** The ready lectures, which present the scenes of built-in lessons. */
import { formatShortLink } from '../scenario/links/shortLinks';
import { loadBuiltInLesson } from './lessonCatalog';
import type { LoadedLesson, LoadedLessonScene } from './readLesson';

export interface Lecture {
  readonly id: string;
  readonly title: string;
  /** The IDs of the lessons whose scenes are presented, in order. */
  readonly lessons: readonly string[];
  /** Presents only the first part of each lesson, and then the whole last lesson with its recap. */
  readonly isOverview?: true;
}

export const LECTURES: readonly Lecture[] = [
  { id: '1', title: 'Why elect a leader?', lessons: ['course/1-start-here'] },
  { id: '2', title: 'Rings and Bully', lessons: ['ring', 'franklin', 'bully'] },
  { id: '3', title: 'Raft', lessons: ['raft', 'course/7-why-every-rule-matters'] },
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

/** Makes the lesson, or its first part, one section under the lesson's title. */
function toSection({ lesson, scenes }: LoadedLesson, isWhole: boolean): LoadedLessonScene[] {
  const second = scenes.findIndex(({ scene }, at) => at > 0 && scene.part !== undefined);
  return scenes.slice(0, isWhole || second < 0 ? undefined : second).map((one, at) => {
    const { part: _, ...scene } = one.scene;
    return { ...one, scene: at === 0 ? { ...scene, part: lesson.title } : scene };
  });
}

/** Loads a lecture as one lesson. A lecture of a single lesson keeps that lesson's sections. */
export async function loadLectureScenes({
  title,
  lessons,
  isOverview,
}: Lecture): Promise<LoadedLesson> {
  const parts = await Promise.all(lessons.map(loadBuiltInLesson));
  const last = parts.at(-1)!;
  const scenes =
    parts.length === 1
      ? last.scenes
      : parts.flatMap((one) => toSection(one, !isOverview || one === last));
  const end = isOverview && last.lesson.end;
  return {
    lesson: { v: 1, title, scenes: scenes.map(({ scene }) => scene), ...(end && { end }) },
    scenes,
  };
}
