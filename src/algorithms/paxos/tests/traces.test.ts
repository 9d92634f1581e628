/**
 * Golden traces of single-decree Paxos and Multi-Paxos. Whole runs are stored as text, so any
 * behavior change appears as a reviewable diff. Update them with `npx vitest run -u`.
 */
import { describe, expect, it } from 'vitest';
import { formatGoldenTrace } from '../../../engine/testing/formatGoldenTrace';
import type { Json } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { runScenario } from './runScenario';

type Params = { readonly [name: string]: Json };

function createScenario(params: Params, rest: Partial<Scenario> = {}): Scenario {
  return {
    v: 2,
    algorithm: 'paxos',
    nodes: 3,
    seed: '7',
    network: { delayMs: 10 },
    ...rest,
    params,
  };
}

const MULTI: Params = { variant: 'multi' };

const TRACES: readonly (readonly [string, Scenario, number])[] = [
  ['single-unchallenged', createScenario({ proposers: ['n1'] }), 100],
  [
    'single-duel',
    createScenario({ proposers: ['n1', 'n2'], proposeAtMs: [0, 15], retryMs: 30 }),
    100,
  ],
  [
    'single-bound-by-a-dead-proposer',
    createScenario(
      { proposers: ['n1', 'n3'], proposeAtMs: [0, 100] },
      { commands: [{ atMs: 35, do: 'crash', node: 'n1' }] },
    ),
    200,
  ],
  [
    'single-slow-disks-all-learn',
    createScenario({ proposers: ['n1'], learners: 'all' }, { disk: { writeMs: 4 } }),
    100,
  ],
  [
    'multi-requests',
    createScenario(MULTI, {
      initial: { leader: 'n1' },
      commands: [
        { atMs: 60, do: 'request', node: 'n1', op: { put: ['x', '1'] } },
        { atMs: 65, do: 'request', node: 'n2', op: { get: 'x' } },
      ],
    }),
    120,
  ],
  [
    'multi-new-leader-fills-a-gap',
    createScenario(MULTI, {
      initial: { leader: 'n1' },
      commands: [
        { atMs: 60, do: 'cut', from: 'n1', to: ['n2', 'n3'], oneWay: true },
        { atMs: 60, do: 'request', node: 'n1', op: { put: ['x', '1'] } },
        { atMs: 71, do: 'join', from: 'n1', to: 'n2', oneWay: true },
        { atMs: 71, do: 'request', node: 'n1', op: { put: ['x', '2'] } },
        { atMs: 75, do: 'crash', node: 'n1' },
        { atMs: 120, do: 'timeout', node: 'n2' },
      ],
    }),
    200,
  ],
];

describe('golden traces', () => {
  it.each(TRACES)('%s', async (name, scenario, untilMs) => {
    const run = runScenario(scenario).to(untilMs);

    await expect(formatGoldenTrace(run.steps, run.facts)).toMatchFileSnapshot(`traces/${name}.txt`);
  });
});
