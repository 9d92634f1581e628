/** The ready lectures, which present the scenes of built-in lessons. */
import { formatShortLink } from '../scenario/links/shortLinks';
import { FIVE_WAYS_LECTURE } from './fiveWaysLecture';
import { loadBuiltInLesson } from './lessonCatalog';
import type { LoadedLesson, LoadedLessonScene } from './readLesson';
import { readLesson } from './readLesson';
import type { LessonScene } from './types';

type TextSlide = Pick<LessonScene, 'title' | 'titleSlide' | 'table' | 'say' | 'notes'>;

/** A lesson with slides of the lecture's own around it, and its rules beside its picture. */
interface LectureSection {
  readonly opening: TextSlide;
  /** The title of a question that replaces everything after the lesson's first part. */
  readonly prediction?: string;
  readonly closing?: TextSlide;
}

export interface Lecture {
  readonly id: string;
  readonly title: string;
  /** The IDs of the lessons whose scenes are presented, in order. */
  readonly lessons: readonly string[];
  /** By lesson, the titles of the first and last scene to present, if not all of them fit the lecture. */
  readonly excerpts?: { readonly [lesson: string]: readonly [first: string, last: string] };
  readonly sections?: { readonly [lesson: string]: LectureSection };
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
  FIVE_WAYS_LECTURE,
];

export const getLectureProgressId = (id: string): string =>
  `file ${formatShortLink('lecture', id)}`;

function findScene({ lesson }: LoadedLesson, title: string): number {
  const at = lesson.scenes.findIndex((scene) => scene.title === title);
  if (at < 0) throw new Error(`The lesson “${lesson.title}” has no scene “${title}”`);
  return at;
}

async function loadTextSlide(slide: TextSlide): Promise<LoadedLessonScene> {
  const scenes = [{ ...slide, textOnly: true }];
  const read = await readLesson({ v: 1, title: slide.title, scenes }, 'link');
  if (read.ok) return read.value.scenes[0]!;
  throw new Error(`The slide “${slide.title}” is invalid: ${read.problems[0]?.problem}`);
}

async function arrangeSection(
  loaded: LoadedLesson,
  { opening, prediction, closing }: LectureSection,
): Promise<readonly LoadedLessonScene[]> {
  const { scenes } = loaded;
  const secondPart = scenes.findIndex(({ scene }, at) => at > 0 && scene.part !== undefined);
  const selected =
    prediction === undefined
      ? scenes
      : [...scenes.slice(0, secondPart), scenes[findScene(loaded, prediction)]!];
  return [
    await loadTextSlide({ ...opening, titleSlide: true }),
    ...selected.map((one): LoadedLessonScene =>
      one.scene.rules ? { ...one, scene: { ...one.scene, keepsPicture: true } } : one,
    ),
    ...(closing ? [await loadTextSlide(closing)] : []),
  ];
}

/** Returns the scenes that a lecture presents for one of its lessons. */
export async function loadExcerpt(
  { excerpts, sections }: Lecture,
  id: string,
): Promise<LoadedLesson> {
  const loaded = await loadBuiltInLesson(id);
  const section = sections?.[id];
  if (section) return { ...loaded, scenes: await arrangeSection(loaded, section) };
  const [first = 0, last = Infinity] = excerpts?.[id]?.map((one) => findScene(loaded, one)) ?? [];
  return { ...loaded, scenes: loaded.scenes.slice(first, last + 1) };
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
  const { title, lessons } = lecture;
  const parts = await Promise.all(lessons.map((id) => loadExcerpt(lecture, id)));
  const scenes = parts.length === 1 ? parts[0]!.scenes : parts.flatMap(toSection);
  return { lesson: { v: 1, title, scenes: scenes.map(({ scene }) => scene) }, scenes };
}
