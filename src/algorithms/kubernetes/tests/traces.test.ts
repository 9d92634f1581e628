/**
 * Golden traces of acquiring, losing and releasing the lease. They include the applied rules, so
 * any change in behavior shows up as a readable diff. Update them with `npx vitest run -u`.
 */
import { describe, expect, it } from 'vitest';
import { formatGoldenTrace } from '../../../engine/testing/formatGoldenTrace';
import type { Command } from '../../../engine/protocol';
import { runKubernetesScenarioDocument } from './runScenario';

const TRACES: readonly (readonly [string, readonly Command[], number])[] = [
  ['first-lease', [], 1200],
  ['fail-over', [{ atMs: 500, do: 'crash', node: 'n1' }], 2900],
  ['release', [{ atMs: 500, do: 'act', node: 'leader', action: 'release' }], 1300],
];

describe('golden traces', () => {
  it.each(TRACES)('%s', async (name, commands, untilMs) => {
    const { steps, facts } = runKubernetesScenarioDocument({
      v: 2,
      algorithm: 'kubernetes',
      nodes: 2,
      seed: '7',
      network: { delayMs: 10 },
      commands,
      params: { leaseDurationMs: 3000, renewDeadlineMs: 2000, retryPeriodMs: 200 },
    }).to(untilMs);
    await expect(formatGoldenTrace(steps, facts)).toMatchFileSnapshot(`traces/${name}.txt`);
  });
});
