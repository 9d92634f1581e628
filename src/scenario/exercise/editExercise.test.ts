/** Editing an exercise in the form keeps what the form does not show. */
import { expect, it } from 'vitest';
import { loadAlgorithm } from '../../algorithms/registry';
import { loadScenarioDocument } from '../loadScenario';
import { findScenarioLibraryEntry } from '../library/scenarioLibrary';
import { applyExerciseEdit, openExerciseForEditing } from './editExercise';
import type { ExerciseValues } from './exerciseScenario';

const CRASH = { atMs: 1.999, do: 'crash', node: ['3'], origin: 'hand' };
const BULLY = {
  name: 'Week 3',
  notes: 'Ask who wins.',
  algorithm: 'bully',
  nodes: [1, 2, { id: '3', params: { okWaitMs: 5 } }, 4],
  seed: 'abc',
  params: { coordinatorWaitMs: 9, incumbent: 'coordinator', shortcut: false },
  network: { links: { '1>2': { delayMs: 2, duplicate: 1 } } },
  initial: { leader: 4, down: [4] },
  commands: [{ atMs: 0, do: 'timeout', node: 1 }, CRASH],
};

async function open(document: object) {
  const loaded = await loadScenarioDocument({ v: 2, timing: 'textbook', ...document }, 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { scenario, algorithm } = loaded.value;
  const exercise = openExerciseForEditing(scenario, algorithm)!;
  const edit = async (changes: Partial<ExerciseValues>, dropped: readonly string[] = []) => {
    const values = { ...exercise.values, ...changes };
    return applyExerciseEdit(exercise, values, dropped, (await loadAlgorithm(values.algorithm))!);
  };
  return { scenario, exercise, edit };
}

it.each<[string, object]>([
  ['settings and actions', BULLY],
  [
    'a start by an action',
    {
      algorithm: 'raft',
      nodes: 3,
      commands: [{ atMs: 2, do: 'timeout', node: 'n1', origin: 'hand' }],
    },
  ],
  ['default initiators', { algorithm: 'franklin', nodes: [3, 1, 2] }],
  ['drawn numbers', { algorithm: 'itai-rodeh', nodes: [{ id: 'A', params: { draws: [2] } }, 'B'] }],
  ['a random graph', { algorithm: 'echo', nodes: 6, seed: '7', topology: { kind: 'random' } }],
])('changes nothing in an exercise with %s if the form is not changed', async (_, document) => {
  const { scenario, edit } = await open(document);
  expect(await edit({})).toEqual({ ok: true, scenario });
});

it('changes only what the form changed', async () => {
  const { scenario, exercise, edit } = await open(BULLY);
  expect(exercise.hiddenParts.toSorted()).toEqual([
    'commands.1',
    'description',
    'network',
    'params.incumbent',
  ]);
  expect(await edit({ starters: '2', conventions: { shortcut: true } })).toMatchObject({
    scenario: {
      ...scenario,
      params: { coordinatorWaitMs: 9, incumbent: 'coordinator', shortcut: true },
      commands: [{ atMs: 0, do: 'timeout', node: ['2'] }, CRASH],
    },
  });
});

it('removes the twists, but not the other settings of their link', async () => {
  const edited = await (await open(BULLY)).edit({ twists: [] });
  expect(edited).toHaveProperty('scenario.network', { links: { '1>2': { duplicate: 1 } } });
  expect(JSON.stringify(edited)).not.toContain('WaitMs');
});

it('keeps a timeout that a row cannot show, and reports when it no longer fits', async () => {
  const nodes = ['A', { id: 'B', params: { electionTimeoutMs: [5, 9] } }];
  const { edit } = await open({ algorithm: 'raft', nodes });
  expect(await edit({ starters: 'A' })).toMatchObject({ scenario: { nodes: [{}, nodes[1]] } });
  expect(await edit({ starters: 'A', algorithm: 'bully' })).toHaveProperty([
    'problems',
    'kept.nodes.B.electionTimeoutMs',
  ]);
});

it('keeps a crash at time 0 before the start, and ranks that the IDs do not show', async () => {
  const nodes = [
    { id: 'A', priority: 9 },
    { id: 'B', priority: 7 },
    { id: 'C', priority: 8 },
  ];
  const commands = [
    { atMs: 0, do: 'crash', node: 'A' },
    { atMs: 0, do: 'timeout', node: 'B' },
  ];
  const { edit } = await open({ algorithm: 'bully', nodes, commands });
  expect(await edit({ starters: 'C' })).toMatchObject({
    scenario: { nodes, commands: [{ do: 'crash' }, { do: 'timeout', node: ['C'] }] },
  });
});

it.each<[Partial<ExerciseValues>, readonly string[]]>([
  [{ ids: '1, 2, 4', twists: [] }, ['commands.1']],
  [{ algorithm: 'raft', twists: [] }, ['params.incumbent']],
])('reports what no longer fits after %j, until it is dropped', async (changes, parts) => {
  const { edit } = await open(BULLY);
  const refused = await edit(changes);
  expect(Object.keys(refused.ok ? {} : refused.problems).toSorted()).toEqual(
    parts.map((part) => `kept.${part}`),
  );
  expect(await edit(changes, parts)).toMatchObject({ scenario: { name: 'Week 3' } });
});

it('keeps the title of a library exercise only while it is true', async () => {
  const loaded = (await findScenarioLibraryEntry('bully/tanenbaum'))?.load();
  const { edit } = await open(loaded?.ok === true ? loaded.value.scenario : {});
  expect(await edit({})).toHaveProperty('scenario.name');
  expect(await edit({ starters: '1' })).toHaveProperty('ok', true);
  expect(await edit({ starters: '1' })).not.toHaveProperty('scenario.name');
});
