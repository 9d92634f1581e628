/**
 * Tests the non-candidate nodes that an algorithm adds: they follow the candidates and can be
 * referenced by ID throughout a scenario.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as chubby } from '../algorithms/chubby/index';
import { algorithm as raft } from '../algorithms/raft/index';
import { Kernel } from '../engine/kernel';
import { buildRunSpec } from './buildRunSpec';
import { getAlgorithmActionNames, getAlgorithmTimerNames } from './editing/algorithmCompatibility';
import { validateScenario } from './validation/validateScenario';

function createDocument(more: object): object {
  return { v: 2, algorithm: 'chubby', nodes: 3, params: { clients: 2 }, ...more };
}

function getProblems(more: object): readonly string[] {
  const checked = validateScenario(createDocument(more), chubby, 'link');
  return checked.ok ? [] : checked.problems.map(({ path, problem }) => `${path}: ${problem}`);
}

describe('auxiliary nodes', () => {
  it('follow the candidates, cannot lead, and have their own kind', () => {
    const checked = validateScenario(createDocument({}), chubby, 'link');
    if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
    const spec = buildRunSpec(checked.value, chubby);
    expect(spec.actors.map(({ id, kind, candidate }) => [id, kind, candidate])).toEqual([
      ['n1', 'replica', true],
      ['n2', 'replica', true],
      ['n3', 'replica', true],
      ['c1', 'client', false],
      ['c2', 'client', false],
    ]);
    const { view } = new Kernel(spec);
    expect(view.candidates).toEqual(['n1', 'n2', 'n3']);
    expect(view.ids).toHaveLength(5);
  });

  it('can be referenced by commands, links and clocks, and are sorted after the candidates', () => {
    const named = {
      network: { links: { 'c1>n1': { delayMs: 5 }, 'n1>c1': { delayMs: 5 } } },
      clocks: { c2: { ppm: 5 }, n1: { ppm: 5 } },
      commands: [
        { atMs: 5, do: 'crash', node: ['c1', 'rest'] },
        { atMs: 6, do: 'partition', groups: [['c1', 'n1'], ['rest']] },
        { atMs: 7, do: 'timeout', node: 'c2', timer: 'grace' },
        { atMs: 8, do: 'act', node: 'c2', action: 'release' },
      ],
    };
    expect(getProblems(named)).toEqual([]);
    const checked = validateScenario(createDocument(named), chubby, 'link');
    expect(checked.ok && Object.keys(checked.value.clocks ?? {})).toEqual(['n1', 'c2']);
    expect(getAlgorithmTimerNames(chubby)).toContain('grace');
    expect(getAlgorithmActionNames(chubby)).toEqual(['release']);
  });

  it('are rejected if unknown, used as the leader, duplicated or too many', () => {
    expect(getProblems({ commands: [{ atMs: 5, do: 'crash', node: 'c3' }] })).toEqual([
      'commands[0].node: There is no node "c3".',
    ]);
    expect(getProblems({ initial: { leader: 'c1' } })).toEqual([
      'initial.leader: c1 cannot become the leader.',
    ]);
    expect(getProblems({ nodes: [{ id: 'c1' }, { id: 'n2' }] })).toEqual([
      'nodes: The ID c1 is already used by a node that the algorithm adds.',
    ]);
    expect(getProblems({ nodes: 40, params: { clients: 15 } })).toEqual([
      'nodes: The scenario has 55 nodes, including those added by the algorithm.',
    ]);
  });

  it('are rejected if the algorithm adds none, but accepted if the algorithm is not loaded', () => {
    const crash = { v: 2, nodes: 3, commands: [{ atMs: 5, do: 'crash', node: 'c1' }] };
    expect(validateScenario({ ...crash, algorithm: 'raft' }, raft, 'link').ok).toBe(false);
    expect(validateScenario({ ...crash, algorithm: 'chubby' }, null, 'link').ok).toBe(true);
  });
});
