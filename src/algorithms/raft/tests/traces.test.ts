/**
 * Golden traces of whole runs. They include rules and notes, so any change in behavior shows up as
 * a readable diff. Update them with `npx vitest run -u`.
 */
import { describe, expect, it } from 'vitest';
import { formatGoldenTrace } from '../../../engine/testing/formatGoldenTrace';
import type { Scenario } from '../../../scenario/types';
import { runRaftScenario } from './runScenario';

const base = { v: 2, algorithm: 'raft', nodes: 3, seed: '7' } as const;

const TRACES: readonly (readonly [string, Scenario, number])[] = [
  ['first-election', base, 320],
  [
    'leader-crash-and-re-election',
    {
      ...base,
      initial: { leader: 'n1' },
      commands: [
        { atMs: 60, do: 'crash', node: 'leader' },
        { atMs: 400, do: 'restart', node: 'crashed' },
      ],
    },
    480,
  ],
  [
    'old-leader-rejoins',
    {
      ...base,
      initial: { leader: 'n1' },
      disk: { writeMs: 2 },
      params: { noop: true },
      commands: [
        { atMs: 60, do: 'partition', groups: [['n1'], ['n2', 'n3']] },
        { atMs: 80, do: 'request', node: 'n1', op: { put: ['x', 'lost'] } },
        { atMs: 380, do: 'request', node: 'leader', op: { put: ['x', 'kept'] } },
        { atMs: 420, do: 'heal' },
      ],
    },
    520,
  ],
];

describe('golden traces', () => {
  it.each(TRACES)('%s', async (name, scenario, untilMs) => {
    const run = runRaftScenario(scenario).to(untilMs);

    expect(run.found).toEqual([]);
    await expect(formatGoldenTrace(run.steps, run.facts)).toMatchFileSnapshot(`traces/${name}.txt`);
  });
});
