/**
 * Compares a whole register run with its stored golden trace. Update the trace with `npx vitest run
 * -u`.
 */
import { expect, it } from 'vitest';
import { recordWorkloadTraceOnRaft } from '../../testing/recordWorkloadTrace';

it('golden trace: a read waits for a majority', async () => {
  const trace = await recordWorkloadTraceOnRaft({
    disk: { writeMs: 3 },
    workload: { kind: 'register', reads: 'readIndex', clients: 2, everyMs: 200 },
    commands: [{ atMs: 450, do: 'cut', from: 'n1', to: ['n2', 'n3'] }],
    untilMs: 900,
  });
  await expect(trace).toMatchFileSnapshot('traces/read-index.txt');
});
