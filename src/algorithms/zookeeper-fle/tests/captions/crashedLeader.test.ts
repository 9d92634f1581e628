/** Tests what the steps say when a follower connects to a leader that has crashed. */
import { expect, it } from 'vitest';
import { describeRow, formatRow } from '../../../../narration/steps/rowText';
import { listSteps } from '../../../../narration/steps/stepList';
import { openScenarioDocument } from '../../../../session/testing/runScenarioDocument';

it('does not say that a crashed server turns a follower away', async () => {
  const run = await openScenarioDocument({
    algorithm: 'zookeeper-fle',
    nodes: 3,
    commands: [{ atMs: 100, do: 'crash', node: 'n3' }],
  });
  run.seekUs(1_000_000);
  const rows = listSteps(run)
    .map((step) => formatRow(describeRow(run, step)))
    .join('\n');
  expect(rows).toMatch(/fails? to connect to n3/);
  expect(rows).not.toContain('turned away');
});
