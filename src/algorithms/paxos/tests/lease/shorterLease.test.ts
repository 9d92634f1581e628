/** Changing the lease duration during a run must not give two holders. */
import { expect, it } from 'vitest';
import { getMetricAt } from '../../../../measure/released/lessonMetrics';
import { buildRunSummary } from '../../../../session/runSummary';
import { runScenarioDocument } from '../../../../session/testing/runScenarioDocument';

it('keeps the longer lease if the holder never learns that its shorter one was accepted', async () => {
  const run = await runScenarioDocument({
    algorithm: 'paxos',
    nodes: 5,
    params: { variant: 'lease' },
    initial: { leader: 'n1' },
    commands: [
      { atMs: 500, do: 'set', params: { leaseMs: 900 } },
      { atMs: 500, do: 'block', types: ['ProposeReply'], to: 'n1' },
      { atMs: 1500, do: 'partition', groups: [['n1'], ['rest']] },
      { atMs: 2500, do: 'timeout', node: 'n4', timer: 'retry' },
    ],
    untilMs: 12_000,
  });
  const { properties, reigns } = buildRunSummary(run);
  expect(properties.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  expect(getMetricAt(run, 'splitBrainMs', run.frontier)).toBe(0);
  expect(reigns[1]?.fromMs).toBeGreaterThan(7000);
});
