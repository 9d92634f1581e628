/** Tests that the CLI never counts an unconfirmed property as holding, and prints the reasons. */
import { expect, it } from 'vitest';
import type { Summary } from '../../session/runSummary';
import { runCli } from '../testing/runCli';

const FILES = {
  cut: {
    v: 2,
    algorithm: 'paxos',
    nodes: 3,
    params: { variant: 'multi' },
    initial: { leader: 'n1' },
    commands: [{ atMs: 200, do: 'cut', from: 'n1', to: 'n2' }],
    untilMs: 1000,
  },
};
const REASON = 'the largest group of nodes is not fully connected';

it('names a property that was not checked, and keeps its verdict and the exit code', async () => {
  const json = await runCli(['run', 'cut'], FILES);
  const { properties } = JSON.parse(json.stdout) as Summary;
  expect(json.code).toBe(0);
  expect(properties.filter((one) => one.inconclusive)).toMatchObject([
    { id: 'P7', verdict: 'holds', assumed: false, inconclusive: 'unchecked' },
  ]);
  const { stdout } = await runCli(['run', 'cut', '--format', 'text'], FILES);
  expect(stdout).toContain(`${properties.length - 1} of ${properties.length} hold; P7 not checked`);
  expect(stdout).toContain(`Not checked:\n  P7  ${REASON}`);
});

it('confirms agreement in an exercise only if the nodes follow the highest live node', async () => {
  const run = async (...later: object[]) => {
    const commands = [{ atMs: 0, do: 'timeout', node: 1 }, ...later];
    const file = { v: 2, algorithm: 'bully', timing: 'textbook', nodes: [1, 2, 3], commands };
    return (await runCli(['run', 'file', '--format', 'text'], { file })).stdout;
  };
  expect(await run()).not.toContain('B1');
  expect(await run({ atMs: 9, do: 'crash', node: 3 })).toContain(
    'Not checked:\n  B1  the nodes have not settled on node 2',
  );
});

it('prints the assumption behind an expected violation', async () => {
  const { stdout } = await runCli(['run', 'bully/two-leaders', '--format', 'text']);
  expect(stdout.replace(/\s+/g, ' ')).toMatch(
    /Expected violations: \w+ at [\d.]+ ms .*the network was partitioned/,
  );
});

it('counts the runs that did not confirm a property, also across shards', async () => {
  const lab = ['lab', 'cut', '--runs', '2', '--claims', '--jobs', '1'];
  const { stdout } = await runCli([...lab, '--format', 'text'], FILES);
  expect(stdout).toContain(`P7  2 runs, first because ${REASON}`);
  const run = async (...options: string[]): Promise<string> =>
    (await runCli([...lab, ...options], FILES)).stdout;
  const shards = {
    a: JSON.parse(await run('--shard', '1/2')) as unknown,
    b: JSON.parse(await run('--shard', '2/2')) as unknown,
  };
  expect((await runCli(['merge', 'a', 'b'], shards)).stdout).toBe(await run());
});
