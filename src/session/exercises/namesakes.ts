/** Solves an exercise with the other variants that books call by the same name, as with "the ring algorithm". */
import { restoreAlgorithmVariants } from '../../engine/algorithmVariants';
import type { Algorithm } from '../../engine/protocol';
import { findDefinition, listVariantOptions } from '../../scenario/exercise/definitions';
import { switchExerciseVariant } from '../../scenario/exercise/editExercise';
import { getEntryOf } from '../../scenario/library/algorithmEntries';
import type { Scenario } from '../../scenario/types';
import { runForAnswer } from '../runForAnswer';
import { formatElectionCost, formatLeaderCount } from './describeAnswer';
import type { ExerciseAnswer } from './exerciseAnswer';
import { computeExerciseAnswer } from './exerciseAnswer';

type Outcome = Pick<ExerciseAnswer, 'winner' | 'result'>;

export interface NamesakeAnswer extends Outcome {
  readonly variant: string;
  readonly name: string;
  readonly total: number;
  readonly duration: number;
}

/** Leaves out a variant that cannot run the exercise, or does not finish it. */
export function listNamesakeAnswers(
  scenario: Scenario,
  algorithm: Algorithm,
): readonly NamesakeAnswer[] {
  const own = findDefinition(scenario)?.namesake;
  if (own === undefined) return [];
  return listVariantOptions(scenario.algorithm).flatMap(({ value: variant, namesake }) => {
    if (namesake === undefined || namesake === own) return [];
    const other = switchExerciseVariant(scenario, algorithm, variant);
    const run = other && runForAnswer(other, restoreAlgorithmVariants(algorithm));
    const answer = run && computeExerciseAnswer(run);
    if (!answer?.isFinal) return [];
    const { winner, result, total, duration } = answer;
    return { variant, name: namesake.name, winner, result, total, duration };
  });
}

function describeOutcome(answer: Outcome): string {
  if (answer.result.kind === 'splitBrain') return `ends with ${formatLeaderCount(answer)}`;
  return answer.winner === null ? 'has no winner' : `elects ${answer.winner}`;
}

/** Returns '' if there are none. */
export function describeNamesakeAnswers(
  scenario: Scenario,
  own: Outcome,
  others: readonly NamesakeAnswer[],
): string {
  if (others.length === 0) return '';
  const results = others.map((one) => {
    const outcome = describeOutcome(one);
    // Only the same single winner goes without saying.
    const isImplied = outcome === describeOutcome(own) && outcome === `elects ${one.winner}`;
    return `${one.name} takes ${formatElectionCost(scenario, one)}${isImplied ? '' : `, and ${outcome}`}.`;
  });
  const name = getEntryOf(scenario).name.toLowerCase();
  return `Books also mean other algorithms by “${name}”. ${results.join(' ')}`;
}
