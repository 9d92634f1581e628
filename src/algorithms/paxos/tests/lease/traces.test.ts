/**
 * Golden traces of PaxosLease. Whole runs are stored as text, so any behavior change appears as a
 * reviewable diff. Update them with `npx vitest run -u`.
 */
import { describe, expect, it } from 'vitest';
import { goldenTrace } from '../../../../engine/testing/golden';
import { leaseOf, leasePreset } from './runs';
import type { Played } from './runs';

const TRACES: readonly (readonly [string, Played, number])[] = [
  ['first-lease', leaseOf({}), 70],
  [
    'extended-and-lost',
    leaseOf({
      params: { proposers: ['n1'], leaseMs: 700, retryMs: 300 },
      commands: [{ atMs: 200, do: 'partition', groups: [['n1'], ['rest']] }],
    }),
    1200,
  ],
  ['released', leasePreset('lease-release'), 3700],
  ['two-holders', leasePreset('lease-amnesia'), 4400],
];

describe('golden traces', () => {
  it.each(TRACES)('%s', async (name, run, untilMs) => {
    const { steps, facts } = run.to(untilMs).paxos;

    await expect(goldenTrace(steps, facts)).toMatchFileSnapshot(`traces/${name}.txt`);
  });
});
