/**
 * Golden traces of PaxosLease. Whole runs are stored as text, so any behavior change appears as a
 * reviewable diff. Update them with `npx vitest run -u`.
 */
import { describe, expect, it } from 'vitest';
import { formatGoldenTrace } from '../../../../engine/testing/formatGoldenTrace';
import { createLeaseRun, runLeasePreset } from './runScenario';
import type { LeaseTestRun } from './runScenario';

const TRACES: readonly (readonly [string, LeaseTestRun, number])[] = [
  ['first-lease', createLeaseRun({}), 70],
  [
    'extended-and-lost',
    createLeaseRun({
      params: { proposers: ['n1'], leaseMs: 700, retryMs: 300 },
      commands: [{ atMs: 200, do: 'partition', groups: [['n1'], ['rest']] }],
    }),
    1200,
  ],
  ['released', runLeasePreset('lease-release'), 3700],
  ['two-holders', runLeasePreset('lease-amnesia'), 4400],
];

describe('golden traces', () => {
  it.each(TRACES)('%s', async (name, run, untilMs) => {
    const { steps, facts } = run.to(untilMs).paxos;

    await expect(formatGoldenTrace(steps, facts)).toMatchFileSnapshot(`traces/${name}.txt`);
  });
});
