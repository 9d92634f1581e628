/** The link that carries results and lesson positions to another device: `#learn&progress=DATA.CHECKSUM`. */
import { hashText } from '../../../lib/rollingHash';
import { decodeEscapes } from '../../../scenario/links/repairLink';
import type { ShareLinkKind } from '../../../scenario/links/urlFragmentCodec';
import {
  compressToUrlFragment,
  decodeJsonFragment,
} from '../../../scenario/links/urlFragmentCodec';
import type { Activity } from '../catalog/syllabus.precomputed';
import { topics } from '../catalog/syllabusProgress';
import { isCompleted, markCompleted } from '../stores/completedActivities';
import type { LessonProgress } from '../stores/lessonProgress';
import {
  lessonProgressStore,
  parseLessonProgress,
  saveLessonProgress,
} from '../stores/lessonProgress';
import type { QuestionResult, Results } from './questionResults';
import { questions, readResults, saveResults, selectNewerResults } from './questionResults';

const LINK: ShareLinkKind = { prefix: '#learn&progress=', of: 'progress' };

interface Content {
  readonly v: 1;
  /** Oldest first. The hash is that of the question's key, and the seconds are since the previous result. */
  readonly results: readonly (readonly [hash: string, correct: 0 | 1, seconds: number])[];
  readonly completed: readonly string[];
  readonly places: readonly unknown[];
}

const isResultRow = (row: unknown): boolean =>
  Array.isArray(row) && Number.isInteger(row[2]) && row[2] >= 0 && row[2] < 2 ** 32;

function isContent(value: unknown): value is Content {
  const { v, results, completed, places } = (value ?? {}) as Readonly<Record<string, unknown>>;
  const hasResults = Array.isArray(results) && results.every(isResultRow);
  return v === 1 && hasResults && Array.isArray(completed) && Array.isArray(places);
}

export interface Progress {
  readonly results: Results;
  readonly completed: readonly Activity[];
  /** Only unfinished lessons. */
  readonly places: readonly LessonProgress[];
}

/** A lab stays with its code. */
const activities = topics
  .flatMap((topic) => topic.activities)
  .filter(({ kind }) => kind !== 'assignment');

const formatChecksum = (text: string): string => hashText(text).toString(36);
const formatHash = (text: string): string => formatChecksum(text).slice(-5);
const hashActivity = ({ kind, id }: Activity): string => formatHash(`${kind} ${id}`);

const isOpenLesson = ({ id, at, of }: LessonProgress): boolean =>
  at > 0 && at < of && topics.some(({ lesson }) => lesson.id === id && lesson.steps === of);

/** Hashes and time differences keep the progress of the whole course within a QR code. */
export function encodeProgressLink(): string {
  const results = [...readResults()].toSorted(([, a], [, b]) => a[1] - b[1]);
  const content: Content = {
    v: 1,
    results: results.map(([key, [isCorrect, time]], at) => [
      formatHash(key),
      isCorrect ? 1 : 0,
      time - (results[at - 1]?.[1][1] ?? 0),
    ]),
    completed: activities.filter(isCompleted).map(hashActivity),
    places: lessonProgressStore
      .getState()
      .places.filter(isOpenLesson)
      .map(({ id, at, of, tried }) => ({ id, at, of, tried })),
  };
  const fragment = compressToUrlFragment(LINK, JSON.stringify(content));
  // Deflate has no checksum, so a changed character could otherwise change a result.
  return `${fragment}.${formatChecksum(fragment)}`;
}

/** Returns null if the link is damaged. Leaves out what this version does not have. */
export function decodeProgressLink(link: string): Progress | null {
  const [fragment = '', checksum] = decodeEscapes(link)
    .replaceAll(/\s/g, '')
    .split(/\.|&(?!progress=)/);
  if (checksum !== formatChecksum(fragment)) return null;
  const json = decodeJsonFragment(LINK, fragment);
  const content: unknown = json.ok ? json.value : null;
  if (!isContent(content)) return null;
  const keys = new Map(questions.map(({ key }) => [formatHash(key), key]));
  const results = new Map<string, QuestionResult>();
  let time = 0;
  for (const [hash, correct, seconds] of content.results) {
    time += seconds;
    const key = keys.get(hash);
    if (key !== undefined) results.set(key, [correct === 1, time]);
  }
  return {
    results,
    completed: activities.filter((one) => content.completed.includes(hashActivity(one))),
    places: parseLessonProgress(JSON.stringify(content.places)).filter(isOpenLesson),
  };
}

const findOwnPlace = (id: string): LessonProgress | undefined =>
  lessonProgressStore.getState().places.find((one) => one.id === id);

/** Returns what merging would add: newer results, other completed activities, and later positions. */
export function selectNewProgress({ results, completed, places }: Progress): Progress {
  return {
    results: selectNewerResults(results, readResults()),
    completed: completed.filter((one) => !isCompleted(one)),
    places: places.filter(({ id, at }) => at > (findOwnPlace(id)?.at ?? 0)),
  };
}

export function mergeProgress(offered: Progress): void {
  const { results, completed, places } = selectNewProgress(offered);
  saveResults(results);
  for (const activity of completed) markCompleted(activity);
  for (const { id, at, of, tried } of places) {
    const own = findOwnPlace(id);
    saveLessonProgress({ ...own, id, at, of, tried: { ...tried, ...own?.tried } });
  }
}
