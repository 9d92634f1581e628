/** Chooses the questions of a review and of a mixed test. */
import { RandomStream } from '../../../lib/seededRandomStream';
import type { Unit } from '../catalog/syllabus.precomputed';
import { units } from '../catalog/syllabus.precomputed';
import type { Question, Results } from './questionResults';
import { listQuestions } from './questionResults';
import { getScore, isUnitStarted, listActivities } from './scores';

/** The most questions in a review, and the number in a test. */
export const REVIEW_LENGTH = 10;

/** Names one question in the route of a review. */
export const getReviewId = ({ activity, at }: Question): string =>
  `${activity.kind}/${activity.id}/${at + 1}`;

export interface MissedQuestion extends Question {
  readonly unit: Unit;
}

/** Starts with the unit that has the lowest share of correct answers. */
export function listMissedQuestions(results: Results): readonly MissedQuestion[] {
  return units
    .map((unit) => ({ unit, ...getScore(listActivities(unit), results) }))
    .filter(({ missed }) => missed.length > 0)
    .toSorted((a, b) => a.correct / a.answered - b.correct / b.answered)
    .flatMap(({ unit, missed }) => missed.map((question) => ({ ...question, unit })));
}

const listPracticeQuestions = (unit: Unit): readonly Question[] =>
  listActivities(unit)
    .filter(({ kind }) => kind === 'practice')
    .flatMap(listQuestions);

const practicedUnits = units.filter((unit) => listPracticeQuestions(unit).length > 0);

/** Lists the started units that have practice questions. */
export const listTestedUnits = (results: Results): readonly Unit[] =>
  practicedUnits.filter((unit) => isUnitStarted(unit, results));

/**
 * Takes a question from each tested unit in turn, or without any, from the first part of the course.
 * A unit repeats a question only after all its others.
 */
export function drawTestQuestions(results: Results, seed: string): readonly Question[] {
  const random = new RandomStream(seed);
  const shuffle = <T>(items: readonly T[]): readonly T[] =>
    items
      .map((item) => ({ item, rank: random.draw() }))
      .toSorted((a, b) => a.rank - b.rank)
      .map(({ item }) => item);
  const tested = listTestedUnits(results);
  const chosen =
    tested.length > 0 ? tested : practicedUnits.filter(({ part }) => part === units[0]!.part);
  const queues = shuffle(chosen).map((unit) => shuffle(listPracticeQuestions(unit)));
  return Array.from({ length: REVIEW_LENGTH }, (_, at) => {
    const queue = queues[at % queues.length]!;
    return queue[Math.floor(at / queues.length) % queue.length]!;
  });
}
