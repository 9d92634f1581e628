/** Stored lessons and assignments name metrics that reports do not have. The values are those of version 0.6. */
import { expect, it } from 'vitest';
import { getMetricAt } from '../measure/released/lessonMetrics';
import { RUN_START } from '../measure/statusHistory';
import { runScenarioDocument } from '../session/testing/runScenarioDocument';
import { fillPlaceholders } from './fillMetricPlaceholders';

it.each([
  {
    algorithm: 'bully',
    nodes: 5,
    commands: [
      { atMs: 1000, do: 'partition', groups: [['n5', 'n1'], ['rest']] },
      { atMs: 3000, do: 'crash', node: 'n4' },
    ],
    untilMs: 5000,
    metrics: { leaderlessMs: 13.536, splitBrainMs: 3658.235, splitAuthorityMs: 3638.076 },
    downtime: '0 ms',
  },
  {
    algorithm: 'raft',
    nodes: 5,
    commands: [
      { atMs: 1000, do: 'pause', node: 'leader', forMs: 900 },
      { atMs: 2500, do: 'crash', node: 'leader' },
    ],
    untilMs: 4000,
    metrics: { leaderlessMs: 393.5, splitBrainMs: 740.858, splitAuthorityMs: 0 },
    downtime: '216 ms',
  },
  {
    algorithm: 'zookeeper',
    nodes: 3,
    commands: [{ atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] }],
    untilMs: 4000,
    metrics: { leaderlessMs: 70.466, splitBrainMs: 30.196, splitAuthorityMs: 0 },
    downtime: '18 ms',
  },
])('$algorithm keeps its values', async ({ metrics, downtime, ...document }) => {
  const run = await runScenarioDocument(document);
  const end = { event: run.trace.length, us: 1000 * document.untilMs };
  for (const [name, value] of Object.entries(metrics))
    expect(getMetricAt(run, name, end), name).toBe(value);
  expect(fillPlaceholders('{{downtimeMs}}', run, RUN_START, end)).toBe(downtime);
});
