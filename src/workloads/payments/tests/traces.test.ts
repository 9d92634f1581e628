/**
 * Compares a whole payments run with its stored golden trace. Update the trace with `npx vitest run
 * -u`.
 */
import { expect, it } from 'vitest';
import { recordWorkloadTraceOnRaft } from '../../testing/recordWorkloadTrace';

it('golden trace: a late charge at a bank that checks fencing tokens', async () => {
  const trace = await recordWorkloadTraceOnRaft({
    disk: { writeMs: 4 },
    workload: { kind: 'payments', customers: 1, everyMs: 300, fence: 'bank' },
    commands: [{ atMs: 340, do: 'pause', node: 'n1', forMs: 700 }],
    untilMs: 1300,
  });
  await expect(trace).toMatchFileSnapshot('traces/late-charge.txt');
});
