/** Tests how capacities get from the exercise form into a run, its givens and its bare figure. */
import { expect, it } from 'vitest';
import { renderBareFigureSvg } from './bareFigure';
import {
  EMPTY_EXERCISE,
  buildExerciseScenario,
  readExerciseValues,
} from '../../scenario/exercise/exerciseScenario';
import { describeExercise } from '../../session/exercises/describeExercise';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import { algorithm } from '../../algorithms/wireless/index';

const build = (capacities: { readonly [node: string]: string }) =>
  buildExerciseScenario(
    { ...EMPTY_EXERCISE, algorithm: 'wireless', ids: 'a b c', starters: 'a', capacities },
    algorithm,
  );

it('uses and states the entered capacities, and the default for an empty cell', async () => {
  const built = build({ a: '0', b: '', c: '90' });
  if (!built.ok) throw new Error(JSON.stringify(built.problems));
  expect(readExerciseValues(built.scenario, algorithm)?.capacities).toEqual({ a: '0', c: '90' });
  const run = await runScenarioDocument(built.scenario);
  expect(run.leadershipPeriods.map(({ leader }) => leader)).toEqual(['c']);
  expect(
    describeExercise(run, 'wireless')
      .join(' ')
      .match(/Capacit.*?\./gi),
  ).toEqual(['Capacities: node a has 0, node b has 86, node c has 90.']);
  expect(renderBareFigureSvg(run).match(/cap\. \d+/g)).toEqual(['cap. 0', 'cap. 86', 'cap. 90']);
});

it.each(['high', '2.5', '10000'])('reports the capacity %s at its cell', (text) => {
  const built = build({ b: text });
  expect(built.ok ? [] : Object.keys(built.problems)).toEqual(['capacities.b']);
});
