/** Tests the hints and units of `sweep`. */
import { expect, it } from 'vitest';
import { runCli } from '../testing/runCli';

const createCluster = (overriding: number): object => ({
  v: 2,
  algorithm: 'raft',
  nodes: ['a', 'b', 'c'].map((id, at) =>
    at < overriding ? { id, params: { electionTimeoutMs: [150, 300] } } : { id },
  ),
  untilMs: 1000,
});
const FILES = { all: createCluster(3), one: createCluster(1), none: createCluster(0) };
const TIMEOUTS = 'electionTimeoutMs=[200,250],[400,500]';

const sweep = async (source: string, over: string): Promise<string> => {
  const options = ['--over', over, '--runs', '2', '--jobs', '1', '--format', 'text'];
  const { code, stdout } = await runCli(['sweep', source, ...options], FILES);
  expect(code).toBe(0);
  return stdout;
};

it.each([
  ['all', TIMEOUTS, 'Note: Every node has its own electionTimeoutMs'],
  ['one', TIMEOUTS, 'Note: The swept value does not apply to node a,'],
  ['none', 'snapshotAfter=50,100', 'Note: Every value of snapshotAfter gave the same results.'],
])('says why a swept value has no effect (%s, %s)', async (source, over, hint) => {
  expect(await sweep(source, over)).toContain(hint);
});

it('gives no hint if the value matters', async () => {
  expect(await sweep('none', TIMEOUTS)).not.toContain('Note:');
});

it('measures an exercise in message delays', async () => {
  const text = await sweep('ring/chang-roberts-worst', 'nodes=4,8');
  expect(text).toContain('Time in message delays');
  expect(text).not.toContain('(ms)');
});
