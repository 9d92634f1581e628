/** Runs whose outages and active leaders are known. */
import { expect, it } from 'vitest';
import { buildRunSummary } from '../session/runSummary';
import { runScenarioDocument } from '../session/testing/runScenarioDocument';
import { getStatus, measureRun } from './measureAtPlayhead';

it.each([
  ['bully', { pingEveryMs: 250 }, 610, ['n4', 'n5'], []],
  ['ring', { pingEveryMs: 250, ackWaitMs: 50, initiators: 'detector' }, 710, ['n4', 'n5'], []],
  ['raft', { electionTimeoutMs: [300, 450], heartbeatMs: 125 }, 609, [], ['n5']],
])(
  '%s has one outage after its leader is cut off',
  async (algorithm, params, toMs, conflicting, stale) => {
    const run = await runScenarioDocument({
      algorithm,
      params,
      nodes: 5,
      network: { delayMs: 10 },
      initial: { leader: 'n5' },
      commands: [{ atMs: 300, do: 'partition', groups: [['n5'], ['rest']] }],
      untilMs: 1200,
    });
    expect(buildRunSummary(run).outages).toEqual([{ fromMs: 300, toMs: expect.closeTo(toMs, 0) }]);
    expect(getStatus(run)).toMatchObject({ conflicting, stale });
    expect(measureRun(run).twoActiveLeadersMs > 0).toBe(conflicting.length > 0);
  },
);

it('describes the primary if Chubby has clients', async () => {
  const run = await runScenarioDocument({
    algorithm: 'chubby',
    nodes: 3,
    initial: { leader: 'n1' },
    params: { clients: 1 },
    commands: [
      { atMs: 1000, do: 'cut', from: 'c1', to: ['n1', 'n2', 'n3'] },
      { atMs: 31_000, do: 'heal' },
    ],
    untilMs: 90_000,
  });
  expect(buildRunSummary(run).outages.at(-1)).toEqual({
    fromMs: 1000,
    toMs: expect.closeTo(80_200, -2),
  });
});
