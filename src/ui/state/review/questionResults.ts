/** Stores one result for each built-in lesson or practice question: the first try of its latest attempt. */
import type { Material } from '../../../scenario/links/shortLinks';
import { createStoredStore } from '../../lib/storedStore';
import type { Activity } from '../catalog/syllabus.precomputed';
import { topics } from '../catalog/syllabusProgress';
import { lessonProgressStore } from '../stores/lessonProgress';
import { practiceStore } from '../stores/practiceStore';

export interface Question {
  /** Names the question in storage and in links. It does not change when scenes move. */
  readonly key: string;
  readonly activity: Activity;
  /** Its `questionId` in the lesson or practice template. */
  readonly id: string;
  /** The index of its scene. */
  readonly at: number;
}

/** The time is in seconds since 1970, or 0 for an answer from a release that stored no times. */
export type QuestionResult = readonly [isCorrect: boolean, time: number];

/** By the question's key. */
export type Results = ReadonlyMap<string, QuestionResult>;

/** All questions, in the order of the syllabus. */
export const questions: readonly Question[] = topics
  .flatMap(({ activities }) => activities)
  .flatMap((activity) =>
    activity.questions.map(({ id, at }) => ({
      key: `${activity.kind} ${activity.id} ${id}`,
      activity,
      id,
      at,
    })),
  );

export const listQuestions = ({ kind, id }: Material): readonly Question[] =>
  questions.filter(({ activity }) => activity.kind === kind && activity.id === id);

function isResult(value: unknown): value is QuestionResult {
  return Array.isArray(value) && typeof value[0] === 'boolean' && Number.isSafeInteger(value[1]);
}

/** Version 0.4 stored first answers only with a lesson's position, or with a practice instance. */
function readEarlierResults(): Results {
  const instances = practiceStore.read();
  const attempts = [
    ...lessonProgressStore.getState().places.map((one) => ['lesson', one] as const),
    ...instances.map((one) => ['practice', { ...one, id: one.id.split(' ')[0]! }] as const),
  ];
  const results = new Map<string, QuestionResult>();
  for (const [kind, { id, of, tried = {} }] of attempts)
    for (const { key, at, activity } of listQuestions({ kind, id }))
      if (of === activity.steps && tried[at] !== undefined) results.set(key, [tried[at], 0]);
  return results;
}

/** Of two results with the same time, the miss counts, so that the order of merging does not matter. */
const isNewer = ([isCorrect, time]: QuestionResult, known: QuestionResult | undefined): boolean =>
  known === undefined || time > known[1] || (time === known[1] && known[0] && !isCorrect);

/** Returns those of `offered` that are newer than the known result of their question. */
export const selectNewerResults = (offered: Results, known: Results): Results =>
  new Map([...offered].filter(([key, result]) => isNewer(result, known.get(key))));

const mergeResults = (known: Results, offered: Results): Results =>
  new Map([...known, ...selectNewerResults(offered, known)]);

export const resultsStore = createStoredStore<Results>({
  key: 'results',
  lifetime: 'browser',
  initial: new Map(),
  format: { parse: JSON.parse, stringify: (all) => JSON.stringify(Object.fromEntries(all)) },
  // Keeps the results of unknown questions, which a newer version may have stored.
  parse: (stored) => new Map(Object.entries(stored as object).filter(([, one]) => isResult(one))),
  merge: mergeResults,
  isOnlyCopy: true,
  backup: { kind: 'progress' },
});

export const readResults = (): Results => mergeResults(resultsStore.read(), readEarlierResults());

/** Adds the results that are newer. It also stores those of version 0.4, which a new attempt would overwrite. */
export function saveResults(offered: Results = new Map()): void {
  const added = selectNewerResults(mergeResults(readResults(), offered), resultsStore.read());
  if (added.size > 0 || resultsStore.isHeld()) resultsStore.save(added);
}

export function recordResult(key: string, isCorrect: boolean): void {
  // The known result may come from a device whose clock is ahead.
  const time = Math.max(Math.floor(Date.now() / 1000), (readResults().get(key)?.[1] ?? 0) + 1);
  saveResults(new Map([[key, [isCorrect, time]]]));
}
