/**
 * Compares a whole orchestrator run with its stored golden trace. Update the trace with `npx vitest
 * run -u`.
 */
import { expect, it } from 'vitest';
import { recordWorkloadTraceOnRaft } from '../../testing/recordWorkloadTrace';

it('golden trace: a worker restarts a crashed API server', async () => {
  const trace = await recordWorkloadTraceOnRaft({
    workload: { kind: 'orchestrator', apis: 2, spawnMs: 200 },
    commands: [{ atMs: 250, do: 'crash', node: ['n2', 'a2'] }],
    untilMs: 1100,
  });
  await expect(trace).toMatchFileSnapshot('traces/respawn.txt');
});
