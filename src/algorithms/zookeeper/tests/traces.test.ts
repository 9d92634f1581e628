/**
 * Golden traces, including the rules applied, of a leader crash, a resignation, a server outage and
 * an ensemble failover. Update them with `npx vitest run -u`.
 */
import { describe, expect, it } from 'vitest';
import { formatGoldenTrace } from '../../../engine/testing/formatGoldenTrace';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { startScenarioRun } from './runScenario';

function createScenario(commands: readonly Command[], more: Partial<Scenario> = {}): Scenario {
  return {
    v: 2,
    algorithm: 'zookeeper',
    nodes: 3,
    seed: '7',
    network: { delayMs: 10 },
    commands,
    ...more,
  };
}

const TRACES: readonly (readonly [string, Scenario, number])[] = [
  ['queue', createScenario([{ atMs: 150, do: 'crash', node: 'leader' }]), 1100],
  [
    'resign',
    createScenario([{ atMs: 150, do: 'act', node: 'leader', action: 'resign' }], { nodes: 2 }),
    300,
  ],
  [
    'service-gone',
    createScenario(
      [
        { atMs: 150, do: 'crash', node: 's1' },
        { atMs: 700, do: 'restart', node: 's1' },
      ],
      { nodes: 2 },
    ),
    1200,
  ],
  [
    'three-servers',
    createScenario([{ atMs: 700, do: 'crash', node: 'store-leader' }], {
      nodes: 1,
      params: { replicas: 3 },
    }),
    2600,
  ],
];

describe('golden traces', () => {
  it.each(TRACES)('%s', async (name, scenario, untilMs) => {
    const { steps, facts } = startScenarioRun(scenario).to(untilMs);
    await expect(formatGoldenTrace(steps, facts)).toMatchFileSnapshot(`traces/${name}.txt`);
  });
});
