/**
 * Golden traces of an etcd leader failover and a Raft failover. Runs are stored as text, so any
 * behavior change appears as a reviewable diff. Update them with `npx vitest run -u`.
 */
import { describe, expect, it } from 'vitest';
import { formatGoldenTrace } from '../../../engine/testing/formatGoldenTrace';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { runScenario } from './runScenario';

function createScenario(replicas: number, commands: readonly Command[]): Scenario {
  return {
    v: 2,
    algorithm: 'etcd',
    nodes: 2,
    seed: '7',
    network: { delayMs: 10 },
    commands,
    params: { ttlMs: 2000, keepAliveMs: 600, replicas, heartbeatMs: 500, tickMs: null },
  };
}

const TRACES: readonly (readonly [string, Scenario, number])[] = [
  ['first-leader', createScenario(1, []), 2200],
  ['leader-lost', createScenario(1, [{ atMs: 2200, do: 'crash', node: 'leader' }]), 5000],
  [
    'store-leader-lost',
    createScenario(3, [{ atMs: 2500, do: 'crash', node: 'store-leader' }]),
    5000,
  ],
];

describe('golden traces', () => {
  it.each(TRACES)('%s', async (name, scenario, untilMs) => {
    const { steps, facts } = runScenario(scenario).to(untilMs);
    await expect(formatGoldenTrace(steps, facts)).toMatchFileSnapshot(`traces/${name}.txt`);
  });
});
