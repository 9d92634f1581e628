/** Detects a student whose wrong answers are the correct answers of another student's instance. */
import { groupBy } from '../../lib/collections/groupBy';
import { findAnswer } from './scoreSubmission';
import type { StudentInstance } from './studentInstance';
import { isCorrectFor } from './studentInstance';
import type { HomeworkSubmission } from '../../lessons/submission';

/** The highest accepted chance that an honest student's mistakes match anyone in the class. */
const MAX_CHANCE = 0.01;

/**
 * Returns the `instances` for which every answer is correct, or none if that could be a coincidence.
 * There are several if students share their draws. The chance of a wrong answer is estimated by how often it
 * is correct in the class. Questions about one run are not independent, so they count as one.
 */
export function findCopiedAnswers(
  submission: HomeworkSubmission,
  own: StudentInstance,
  instances: readonly StudentInstance[],
): readonly StudentInstance[] {
  const answered = own.flatMap((scene, at) => {
    const response = findAnswer(submission, scene)?.response;
    if (response === undefined || scene.correct === null) return [];
    const fits = ({ [at]: other }: StudentInstance): boolean =>
      other !== undefined && isCorrectFor(other, response);
    return { scene, fits };
  });
  const wrong = answered.filter(({ fits }) => !fits(own));
  const runs = [...groupBy(wrong, ({ scene }) => JSON.stringify(scene.scenario)).values()];
  if (runs.length < 2) return [];
  const matches = (instance: StudentInstance, answers: typeof answered): boolean =>
    answers.every(({ fits }) => fits(instance));
  const sources = instances.filter((instance) => matches(instance, answered));
  if (sources.length === 0) return [];
  const chance = runs
    .map((run) => (instances.filter((one) => matches(one, run)).length + 1) / instances.length)
    .reduce((product, share) => product * share, instances.length);
  return chance <= MAX_CHANCE ? sources : [];
}
