/**
 * Tests that unambiguous differences in case and whitespace are corrected, and that other typos get
 * a suggestion.
 */
import { describe, expect, it } from 'vitest';
import { loadScenarioDocument } from '../loadScenario';
import { matchIgnoringCase, findClosestWord } from '../validation/fuzzyMatch';
import type { Problem, Scenario } from '../types';

const RAFT = { v: 2, algorithm: 'raft', nodes: 3 };

interface LoadOutcome {
  readonly scenario: Scenario | null;
  /** The notes or errors, one line each. */
  readonly said: readonly string[];
}

async function read(document: object): Promise<LoadOutcome> {
  const formatProblem = ({ path, problem, hint }: Problem): string => `${path}: ${problem} ${hint}`;
  const loaded = await loadScenarioDocument(document, 'file');
  if (!loaded.ok) return { scenario: null, said: loaded.problems.map(formatProblem) };
  return { scenario: loaded.value.scenario, said: (loaded.notes ?? []).map(formatProblem) };
}

const command = (fields: object) => ({ ...RAFT, commands: [{ atMs: 5, ...fields }] });

describe('keys', () => {
  it('in the wrong case are corrected with a note', async () => {
    const { scenario, said } = await read({
      ...RAFT,
      params: { heartbeatMS: 10 },
      commands: [
        { atms: 1000, do: 'cut', from: 'n1', to: 'n2', oneway: true },
        { atMs: 1500, do: 'pause', node: 'n1', forms: 300 },
        { atMs: 1600, do: 'set', params: { HeartbeatMs: 20 } },
      ],
    });
    expect(scenario).toEqual({
      ...RAFT,
      params: { heartbeatMs: 10 },
      commands: [
        { atMs: 1000, do: 'cut', from: 'n1', to: 'n2', oneWay: true },
        { atMs: 1500, do: 'pause', node: 'n1', forMs: 300 },
        { atMs: 1600, do: 'set', params: { heartbeatMs: 20 } },
      ],
    });
    expect(said).toEqual([
      'commands[0].atms: The key "atms" was interpreted as "atMs". Correct the spelling.',
      'commands[0].oneway: The key "oneway" was interpreted as "oneWay". Correct the spelling.',
      'commands[1].forms: The key "forms" was interpreted as "forMs". Correct the spelling.',
      'params.heartbeatMS: The key "heartbeatMS" was interpreted as "heartbeatMs". Correct the spelling.',
      'commands[2].params.HeartbeatMs: The key "HeartbeatMs" was interpreted as "heartbeatMs". Correct the spelling.',
    ]);
  });

  it('with a typo are dropped, and the closest key is suggested', async () => {
    const { scenario, said } = await read({ ...RAFT, network: { delaysMs: [50, 60] }, tint: 1 });
    expect(scenario).toEqual({ ...RAFT, network: {} });
    expect(said).toEqual([
      'network.delaysMs: Unknown key "delaysMs". Did you mean "delayMs"?',
      'tint: Unknown key "tint". Check the spelling, or remove the key.',
    ]);
  });

  it('that are missing are reported together with the likely typo', async () => {
    const { said } = await read({ ...RAFT, commands: [{ attMs: 5, do: 'heal' }] });
    expect(said).toEqual([
      'commands[0].atMs: A required key is missing. Add this key. A file saved by Conclave shows the expected format.',
      'commands[0].attMs: Unknown key "attMs". Did you mean "atMs"?',
    ]);
  });

  it('are dropped if the correct key is also present or the value is invalid for it', async () => {
    expect((await read({ ...RAFT, Seed: '8', seed: '7' })).scenario?.seed).toBe('7');
    const { scenario, said } = await read({ ...RAFT, Notes: { by: 'Ada' } });
    expect(scenario).toEqual(RAFT);
    expect(said).toEqual(['Notes: Unknown key "Notes". Did you mean "notes"?']);
  });
});

describe('names', () => {
  it('of commands, roles and nodes ignore case and surrounding whitespace', async () => {
    const nodes = [{ id: ' gamma ' }, { id: 'Beta' }, { id: 'beta' }];
    const { scenario, said } = await read({
      v: 2,
      algorithm: ' Raft ',
      nodes,
      clocks: { Gamma: { ppm: 5 } },
      network: { links: { 'GAMMA > beta': { loss: 1 } } },
      commands: [
        { atMs: 5, do: 'Crash', node: 'Leader' },
        { atMs: 6, do: 'partition', groups: [['gamma ', 'Beta'], ['REST']] },
        { atMs: 7, do: 'drop', message: 'Gamma>beta#1' },
      ],
    });
    expect(said).toEqual([]);
    expect(scenario).toEqual({
      v: 2,
      algorithm: 'raft',
      nodes: [{ id: 'gamma' }, { id: 'Beta' }, { id: 'beta' }],
      clocks: { gamma: { ppm: 5 } },
      network: { links: { 'gamma>beta': { loss: 1 } } },
      commands: [
        { atMs: 5, do: 'crash', node: 'leader' },
        { atMs: 6, do: 'partition', groups: [['gamma', 'Beta'], ['rest']] },
        { atMs: 7, do: 'drop', message: 'gamma>beta#1' },
      ],
    });
  });

  it('are corrected in old documents before migration', async () => {
    const old = { v: 1, algorithm: 'raft', nodes: 3 };
    const { scenario } = await read({ ...old, Commands: [{ atMs: 5, do: 'Crash', node: 'N1' }] });
    expect(scenario?.commands).toEqual([{ atMs: 5, do: 'crash', node: 'n1', how: 'power' }]);
  });

  it('that are unknown are rejected, and the closest name is suggested', async () => {
    const nodes = [{ id: 'alpha' }, { id: 'gamma' }];
    const { said } = await read({ ...command({ do: 'crash', node: 'gama' }), nodes });
    expect(said).toEqual([
      'commands[0].node: There is no node "gama". Did you mean "gamma"? Use alpha or gamma.',
    ]);
    expect((await read(command({ do: 'crush', node: 'n1' }))).said[0]).toMatch(/mean "crash"\?/);
    expect((await read({ ...RAFT, algorithm: 'raaft' })).said[0]).toMatch(/mean "raft"\?/);
    expect((await read(command({ do: 'crash', node: 'n9' }))).said[0]).not.toMatch(/mean/);
  });
});

it('matches a word only if the match is unambiguous and close enough', () => {
  expect(matchIgnoringCase(' LEADER', ['leader', 'rest'])).toBe('leader');
  expect([
    matchIgnoringCase('BETA', ['Beta', 'beta']),
    matchIgnoringCase('beta', ['Beta', 'beta']),
  ]).toEqual([null, 'beta']);
  expect(findClosestWord('oneWya', ['to', 'oneWay', 'from'])).toBe('oneWay');
  expect([findClosestWord('n9', ['n1']), findClosestWord('x'.repeat(99), ['x'])]).toEqual([
    null,
    null,
  ]);
});
