/** Tests the warning for impossible logs, and the convention for a rejected candidate. */
import { expect, it } from 'vitest';
import { drawRaftLogs } from '../../../lessons/templates/drawLogs';
import { RandomStream } from '../../../lib/seededRandomStream';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import { computeExerciseAnswer } from '../../../session/exercises/exerciseAnswer';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import { algorithm } from '../index';

function findWarning(logs: object, more: object = {}): string {
  const scenario = {
    v: 2,
    algorithm: 'raft',
    nodes: Object.keys(logs).length,
    initial: { logs, ...more },
  };
  const checked = validateScenario(scenario, algorithm, 'file');
  if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
  return checked.notes?.find(({ path }) => path === 'initial.logs')?.problem ?? '';
}

const parseLogs = (text: string): object =>
  Object.fromEntries(text.split(' ').map((log, at) => [`n${at + 1}`, [...log].map(Number)]));

it.each([
  ['12 13 14', {}, /term 4 ran with a log that ended at index 1 in term 1/],
  ['11 11 2', {}, /term 2 ran with an empty log, so it cannot have had the votes of 2 of these 3/],
  ['15 2 3', {}, /term (3|5) ran/],
  ['12 13 14', { terms: { n1: 9, n2: 9, n3: 9 } }, /term 4 ran/],
  ['12 12 12 1 13', {}, /term 3 ran/],
  ['11 11 1', { leader: 'n3' }, /term 2 ran/],
  ['112 12 1', {}, /term 2 starts at index 2 on n2 and at index 3/],
  // Figure 8 (c) of the paper, with and without the entry of term 4, and Figure 7.
  ['124 12 12 1 13', {}, /^$/],
  ['12 12 12 1 13', { terms: { n1: 4, n2: 4, n3: 4 } }, /^$/],
  ['1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333', {}, /^$/],
])('judges the logs %s with %j', (logs, more, expected) => {
  expect(findWarning(parseLogs(logs), more)).toMatch(expected);
});

it('accepts the logs of random histories of elections', () => {
  for (let seed = 0; seed < 300; seed++) {
    const ids = Array.from({ length: 2 + (seed % 6) }, (_, at) => `n${at + 1}`);
    expect(findWarning(drawRaftLogs(new RandomStream(String(seed)), ids))).toBe('');
  }
});

it.each([
  [{}, 'follower'],
  [{ rejectedCandidate: 'candidate' }, 'candidate'],
])('with %j, leaves a rejected candidate a %s and lists that convention', async (params, role) => {
  const run = await runScenarioDocument({
    algorithm: 'raft',
    nodes: 4,
    timing: 'textbook',
    params,
    initial: { logs: parseLogs('1 1 11 11') },
    commands: [{ atMs: 0, do: 'timeout', node: 'n1' }],
  });
  expect(run.world.node('n1').state).toMatchObject({ role });
  const answer = computeExerciseAnswer(run);
  expect(answer).toMatchObject({ winner: null, total: 6, isFinal: true });
  expect(answer?.conventions).toContainEqual(
    expect.objectContaining({ id: 'rejectedCandidate', value: role }),
  );
});
