/** Tries an exercise with twists, to find events that do nothing and elections that never end. */
import type { TFunction } from 'i18next';
import type { Algorithm } from '../../../../engine/protocol';
import type { ExerciseProblems } from '../../../../scenario/exercise/exerciseScenario';
import type { Twist } from '../../../../scenario/exercise/twists';
import { getTwistField, readEvent } from '../../../../scenario/exercise/twists';
import type { Scenario } from '../../../../scenario/types';
import { createSession } from '../../../../session/createSession';
import { DEFAULT_HEADLESS_UNTIL_MS } from '../../../../session/runToEnd';
import { MAX_EXERCISE_EVENTS } from '../../../state/player/stepToExerciseEnd';

export function findRunProblems(
  scenario: Scenario,
  algorithm: Algorithm,
  twists: readonly Twist[],
  t: TFunction,
): ExerciseProblems {
  if (twists.length === 0 || scenario.timing !== 'textbook') return {};
  const run = createSession(scenario, algorithm, undefined, () => []);
  run.computeTo((scenario.untilMs ?? DEFAULT_HEADLESS_UNTIL_MS) * 1000, MAX_EXERCISE_EVENTS);
  if (run.ended === null)
    return { until: { problem: t('exercise.endless'), hint: t('exercise.endlessHint') } };
  // The scenario lists the events in the order of their rows.
  const records = run.commands.filter(({ command }) => readEvent(scenario, command) !== null);
  const problems = [...twists.entries()]
    .filter(([, { kind }]) => kind === 'event')
    .flatMap(([row, { choice }], at) => {
      const outcome = records[at]?.outcome;
      if (outcome?.effect === 'done') return [];
      const hint = t([`exercise.noEffect.${outcome ? choice : 'late'}`, 'exercise.noEffect.other']);
      return [[getTwistField(row, 'time'), { problem: t('exercise.noEffect'), hint }] as const];
    });
  return Object.fromEntries(problems);
}
