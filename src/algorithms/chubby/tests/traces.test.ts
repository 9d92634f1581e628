/**
 * Golden traces of a failover and a change of primary, so that any change in behavior shows up as a
 * readable diff. `npx vitest run -u` updates them.
 */
import { describe, expect, it } from 'vitest';
import { formatGoldenTrace } from '../../../engine/testing/formatGoldenTrace';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { runChubbyScenario } from './runScenario';

function createScenario(commands: readonly Command[], more: Partial<Scenario> = {}): Scenario {
  return {
    v: 2,
    algorithm: 'chubby',
    nodes: 3,
    seed: '7',
    network: { delayMs: 10 },
    commands,
    params: {
      leaseMs: 600,
      renewEveryMs: 400,
      backoffMs: [50, 250],
      sessionLeaseMs: 1200,
      graceMs: 4500,
      lockDelayMs: 300,
    },
    ...more,
  };
}

const TRACES: readonly (readonly [string, Scenario, number])[] = [
  ['first-election', createScenario([]), 450],
  [
    'fail-over',
    createScenario([{ atMs: 450, do: 'crash', node: 'n1' }], { initial: { leader: 'n1' } }),
    1900,
  ],
  [
    'primary-lost',
    createScenario([{ atMs: 450, do: 'crash', node: 'c1' }], {
      initial: { leader: 'n1' },
      nodes: 1,
    }),
    2400,
  ],
];

describe('golden traces', () => {
  it.each(TRACES)('%s', async (name, scenario, untilMs) => {
    const { steps, facts } = runChubbyScenario(scenario).to(untilMs);
    await expect(formatGoldenTrace(steps, facts)).toMatchFileSnapshot(`traces/${name}.txt`);
  });
});
