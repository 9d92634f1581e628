/**
 * A template's pool of accepted draws. Each slot of the pool has its own sequence of draws, and the
 * lesson records the number of the first one that was accepted. A student's key selects a slot, so a
 * recorded variant needs no simulation. An unrecorded one is found by judging the draws of its slot alone.
 */
import { hashText } from '../../lib/rollingHash';
import { RandomStream } from '../../lib/seededRandomStream';
import { customSchema } from '../../scenario/schema/schemaCombinators';
import type { FieldSchema } from '../../scenario/schema/schemaCombinators';
import type { Scenario } from '../../scenario/types';
import { formatValueForErrorMessage } from '../../scenario/validation/validationProblems';
import type { Lesson, LessonScene, RecordedVariants } from '../types';
import { hashInstance } from './instanceIdentity';

/** Part of the lesson format. It leaves room for the largest question bank. */
export const DRAW_POOL_SIZE = 256;

export interface DrawPool {
  /** The pool's key in the lesson's `variants`. */
  readonly id: string;
  readonly seed: string;
  /** The number of each slot's accepted draw, or null if the lesson does not record them. */
  readonly accepted: readonly number[] | null;
}

const RECORD = new RegExp(`^(\\d|\\(\\d{2,3}\\)){${DRAW_POOL_SIZE}}$`);

/** Most numbers have one digit and most digits are 0, so the text compresses well in a link. */
export const formatAcceptedDraws = (accepted: readonly number[]): string =>
  accepted.map((number) => (number < 10 ? number : `(${number})`)).join('');

const parseAcceptedDraws = (text: string): readonly number[] =>
  [...text.matchAll(/\((\d+)\)|\d/g)].map(([digit, number = digit]) => Number(number));

export const isDrawRecord = (value: unknown): value is string =>
  typeof value === 'string' && RECORD.test(value);

export const recordedVariantsSchema: FieldSchema<RecordedVariants> = customSchema(
  (value, report) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      return report('Expected an object.', 'Use {} in new homework.');
    const damaged = Object.entries(value).find(([, record]) => !isDrawRecord(record));
    if (damaged === undefined) return value as RecordedVariants;
    return report(
      `The recorded variants ${formatValueForErrorMessage(damaged[0])} are damaged.`,
      'Use the lesson as it was handed out, or remove this entry and record the variants again.',
    );
  },
);

/** Covers what decides whether a draw is accepted, but nothing that an author may correct after handing it out. */
function describeJudgedParts(scene: LessonScene, scenario: Scenario): string {
  const { from, formerUntil: until = scene.until, ask, task, show } = scene;
  const conditions = (ask?.options ?? []).flatMap(({ right }) =>
    typeof right === 'object' ? JSON.stringify(right) : [],
  );
  const instance = hashInstance({ ...scene, title: '' }, scenario);
  return JSON.stringify([
    instance,
    from,
    until,
    task?.goal,
    show?.select,
    hashUnordered(conditions),
  ]);
}

const hashUnordered = (texts: readonly string[]): readonly number[] =>
  texts.map(hashText).sort((a, b) => a - b);

/** `scenes` share one run, and start with its template. Returns null if they are not drawn from a pool. */
export function findDrawPool(
  lesson: Lesson,
  scenes: readonly LessonScene[],
  scenario: Scenario,
): DrawPool | null {
  const { variants, seed = lesson.title } = lesson;
  const { vary, title, pool = title } = scenes[0] as LessonScene;
  if (variants === undefined || vary === undefined) return null;
  const judged = hashUnordered(scenes.map((scene) => describeJudgedParts(scene, scenario)));
  const id = hashText(JSON.stringify([seed, pool, vary, judged])).toString(36);
  const record = variants[id];
  return { id, seed, accepted: record === undefined ? null : parseAcceptedDraws(record) };
}

/** Each question has its own choice, so students who share one variant rarely share another. */
export const chooseSlot = (key: string, question: string): number =>
  new RandomStream(`${key}/${question}/slot`).between(0, DRAW_POOL_SIZE - 1);

export const getSlotKey = ({ seed }: DrawPool, slot: number): string =>
  JSON.stringify([seed, slot]);
