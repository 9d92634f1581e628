/**
 * Golden traces of acquiring, losing and releasing the Consul lock. Runs are stored as text, so any
 * behavior change appears as a reviewable diff. Update them with `npx vitest run -u`.
 */
import { describe, expect, it } from 'vitest';
import { formatGoldenTrace } from '../../../engine/testing/formatGoldenTrace';
import type { Command } from '../../../engine/protocol';
import { runScenarioDocument } from './runScenario';

const TRACES: readonly (readonly [string, readonly Command[], number, number])[] = [
  ['first-lock', [], 700, 1],
  ['session-lost', [{ atMs: 400, do: 'act', node: 'leader', action: 'destroy' }], 900, 1],
  ['release-on-three', [{ atMs: 500, do: 'act', node: 'leader', action: 'release' }], 620, 3],
];

describe('golden traces', () => {
  it.each(TRACES)('%s', async (name, commands, untilMs, replicas) => {
    const { steps, facts } = runScenarioDocument({
      v: 2,
      algorithm: 'consul',
      nodes: 2,
      seed: '7',
      network: { delayMs: 10 },
      commands,
      params: {
        ttlMs: 500,
        lockDelayMs: 200,
        electionTimeoutMs: [100, 200],
        heartbeatMs: 50,
        replicas,
      },
    }).to(untilMs);
    await expect(formatGoldenTrace(steps, facts)).toMatchFileSnapshot(`traces/${name}.txt`);
  });
});
