/** The link that carries results, achievements and places to another device: `#learn&progress=DATA.CHECKSUM`. */
import { toAchievementId } from '../../../lessons/formerStory';
import { hashText } from '../../../lib/rollingHash';
import { decodeEscapes } from '../../../scenario/links/repairLink';
import type { Material } from '../../../scenario/links/shortLinks';
import type { ShareLinkKind } from '../../../scenario/links/urlFragmentCodec';
import {
  compressToUrlFragment,
  decodeJsonFragment,
} from '../../../scenario/links/urlFragmentCodec';
import type { Activity } from '../catalog/syllabus.precomputed';
import type { Achievement } from '../catalog/achievements';
import {
  allAchievements,
  allActivities,
  isAchievedIn,
  isCompleted,
  markCompleted,
  recordAchievements,
} from '../catalog/achievements';
import { markAsLatest, readLatestActivity } from '../stores/latestActivity';
import type { LessonProgress } from '../stores/lessonProgress';
import { combinePlaces, lessonProgressStore, parseLessonProgress } from '../stores/lessonProgress';
import { practiceStore } from '../stores/practiceStore';
import type { QuestionResult, Results } from './questionResults';
import { questions, readResults, saveResults, selectNewerResults } from './questionResults';

const LINK: ShareLinkKind = { prefix: '#learn&progress=', of: 'progress' };

/** Conclave 0.6 wrote version 1, in which `completed` is an array and the optional keys are missing. */
interface Content {
  readonly v: 1 | 2;
  /** Oldest first. The hash is that of the question's key, and the seconds are since the previous result. */
  readonly results: readonly (readonly [hash: string, correct: 0 | 1, seconds: number])[];
  /** The hashes of the achievements other than `finished`, without separators. */
  readonly completed: string | readonly unknown[];
  /** Only unfinished lessons. */
  readonly places: readonly unknown[];
  /** The hashes of the lessons whose place is their end. */
  readonly finished?: unknown;
  readonly practice?: unknown;
  readonly latest?: unknown;
}

const isResultRow = (row: unknown): boolean =>
  Array.isArray(row) && Number.isInteger(row[2]) && row[2] >= 0 && row[2] < 2 ** 32;

function isContent(value: unknown): value is Content {
  const { v, results, completed, places } = (value ?? {}) as Readonly<Record<string, unknown>>;
  const hasResults = Array.isArray(results) && results.every(isResultRow);
  const hasCompleted =
    v === 1 ? Array.isArray(completed) : v === 2 && typeof completed === 'string';
  return hasResults && hasCompleted && Array.isArray(places);
}

export interface Progress {
  readonly results: Results;
  readonly completed: readonly Achievement[];
  readonly places: readonly LessonProgress[];
  /** The latest practice set, if it has unanswered questions. */
  readonly practice: readonly LessonProgress[];
  readonly latest: Material | undefined;
}

const formatChecksum = (text: string): string => hashText(text).toString(36);
const formatHash = (text: string): string => formatChecksum(text).slice(-5);
const splitHashes = (hashes: unknown): readonly unknown[] =>
  Array.isArray(hashes) ? hashes : (typeof hashes === 'string' && hashes.match(/.{5}/g)) || [];
const hashAchievement = ({ kind, id }: Achievement): string =>
  formatHash(`${kind} ${toAchievementId(id)}`);

const isStartedLesson = ({ id, at, of }: LessonProgress): boolean =>
  at > 0 && allActivities.some((one) => one.kind === 'lesson' && one.id === id && one.steps === of);

const isOpenPractice = ({ id, of, tried = {} }: LessonProgress): boolean =>
  Object.keys(tried).length < of &&
  allActivities.some((one) => one.kind === 'practice' && id.startsWith(`${one.id} `));

/** Hashes and time differences keep the progress of the whole course within a QR code. */
export function encodeProgressLink(): string {
  const results = [...readResults()].toSorted(([, a], [, b]) => a[1] - b[1]);
  const latest = readLatestActivity();
  const places = lessonProgressStore.read().places.filter(isStartedLesson);
  const finished = places
    .filter(({ at, of }) => at === of)
    .map(({ id, at, of }) => ({ id, at, of }));
  const completed = allAchievements.filter(
    (one) => isCompleted(one) && !isAchievedIn(finished, one),
  );
  const content: Content = {
    v: 2,
    results: results.map(([key, [isCorrect, time]], at) => [
      formatHash(key),
      isCorrect ? 1 : 0,
      time - (results[at - 1]?.[1][1] ?? 0),
    ]),
    completed: completed.map(hashAchievement).join(''),
    places: places
      .filter(({ at, of }) => at < of)
      .map(({ id, at, of, tried }) => ({ id, at, of, tried })),
    finished: finished.map(({ id }) => hashAchievement({ kind: 'lesson', id })).join(''),
    practice: practiceStore.read().slice(-1).filter(isOpenPractice),
    latest: latest && hashAchievement(latest),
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
  const findActivity = (hash: unknown): Activity | undefined =>
    allActivities.find((one) => hashAchievement(one) === hash);
  const completed = splitHashes(content.completed);
  const finished = splitHashes(content.finished)
    .flatMap((hash) => findActivity(hash) ?? [])
    .map(({ id, steps }) => ({ id, at: steps, of: steps }));
  const places = [...finished, ...parseLessonProgress(JSON.stringify(content.places))].filter(
    isStartedLesson,
  );
  return {
    results,
    completed: allAchievements.filter(
      (one) => completed.includes(hashAchievement(one)) || isAchievedIn(places, one),
    ),
    places,
    practice: parseLessonProgress(JSON.stringify(content.practice ?? [])).filter(isOpenPractice),
    latest: findActivity(content.latest),
  };
}

/** Counts what merging would add. */
export function countNewProgress(offered: Progress): Readonly<Record<string, number>> {
  const added = offered.completed.filter((one) => !isCompleted(one));
  const levels = added.filter(({ kind }) => kind === 'level').length;
  const selectLater = (own: readonly LessonProgress[], places: readonly LessonProgress[]) =>
    places.filter(({ id, at }) => at > (own.find((one) => one.id === id)?.at ?? -1));
  const places = selectLater(lessonProgressStore.read().places, offered.places);
  return {
    results: selectNewerResults(offered.results, readResults()).size,
    completed: added.length - levels,
    levels,
    places: places.filter(({ at, of }) => at < of).length,
    practice: selectLater(practiceStore.read(), offered.practice).length,
  };
}

/** Applies the rules that a restore takes from the stores' declarations. */
export function mergeProgress({ results, completed, places, practice, latest }: Progress): void {
  saveResults(results);
  for (const one of completed) markCompleted(one);
  recordAchievements(places);
  lessonProgressStore.save({ places: combinePlaces(lessonProgressStore.read().places, places) });
  practiceStore.save(combinePlaces(practiceStore.read(), practice));
  if (latest !== undefined && readLatestActivity() === null) markAsLatest(latest);
}
