/** Tests how library scenarios are classified by topic and difficulty. */
import { describe, expect, it } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import { loadScenarioLibrary } from './scenarioLibrary';
import {
  DIFFICULTY_LEVELS,
  getScenarioDifficulty,
  SCENARIO_TOPICS,
  getScenarioTopic,
} from './classifyScenario';
import type { Command } from '../../engine/protocol';
import type { Scenario } from '../types';

const createScenario = (overrides: Partial<Scenario>): Scenario => ({
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  ...overrides,
});
const crash: Command = { atMs: 100, do: 'crash', node: 'leader' };
const timeout = (node: string): Command => ({ atMs: 130, do: 'timeout', node });

describe('scenario classification', () => {
  it('derives the topic from the commands and the workload', () => {
    expect(getScenarioTopic(createScenario({}))).toBe('election');
    expect(getScenarioTopic(createScenario({ commands: [crash] }))).toBe('crash');
    // The crash only sets up the race between two candidates, so the topic is the election.
    const race = [crash, timeout('n1'), timeout('n2')];
    expect(getScenarioTopic(createScenario({ commands: race }))).toBe('election');
    expect(
      getScenarioTopic(createScenario({ workload: { kind: 'payments' }, commands: [crash] })),
    ).toBe('purpose');
  });

  it('raises the difficulty with each additional concept', () => {
    expect(getScenarioDifficulty(createScenario({ commands: [crash] }))).toBe('first');
    expect(
      getScenarioDifficulty(createScenario({ commands: [crash], params: { preVote: true } })),
    ).toBe('next');
    const clocks = { n1: { ppm: 1000 } };
    expect(
      getScenarioDifficulty(
        createScenario({ commands: [crash], params: { preVote: true }, clocks }),
      ),
    ).toBe('deep');
  });
});

describe('the library', () => {
  it('covers every topic and level, and has a beginner scenario for every algorithm', async () => {
    const all = await loadScenarioLibrary();
    expect(SCENARIO_TOPICS.filter((one) => all.every(({ question }) => question !== one))).toEqual(
      [],
    );
    expect(DIFFICULTY_LEVELS.filter((one) => all.every(({ level }) => level !== one))).toEqual([]);
    const withBeginnerScenario = new Set(
      all.flatMap((one) => (one.level === 'first' ? [one.algorithm] : [])),
    );
    expect(
      algorithmRegistry.map(({ id }) => id).filter((id) => !withBeginnerScenario.has(id)),
    ).toEqual([]);
  });
});
