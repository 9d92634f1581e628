/** The reason why a run does not confirm a property names what happened in that run. */
import { expect, it } from 'vitest';
import type { Summary } from '../session/runSummary';
import { runCli } from './testing/runCli';

async function listProperties(scenario: object): Promise<Summary['properties']> {
  const { stdout } = await runCli(['run', 'f'], {
    f: { v: 2, nodes: 3, untilMs: 2000, ...scenario },
  });
  return (JSON.parse(stdout) as Summary).properties;
}

async function listReasons(scenario: object): Promise<string[]> {
  const unmet = (await listProperties(scenario)).filter(({ assumed }) => !assumed);
  return [...new Set(unmet.map(({ why }) => why))];
}

const restartAfter = (fault: string, node: string): object[] => [
  { atMs: 1000, do: fault, node },
  { atMs: 1100, do: 'restart', node },
];

it.each(['etcd', 'consul', 'kubernetes', 'zookeeper'])(
  'counts only the wipe of a server against %s',
  async (algorithm) => {
    const list = (fault: string, node: string): Promise<string[]> =>
      listReasons({ algorithm, commands: restartAfter(fault, node) });
    expect(await list('wipe', 'n2')).toEqual(await list('crash', 'n2'));
    expect(await list('wipe', 's1')).toContainEqual(
      expect.stringContaining('the disk of s1 was wiped'),
    );
  },
);

it('lists the properties of the election among ZooKeeper’s servers only for an ensemble', async () => {
  const hasElection = async (replicas: number): Promise<boolean> =>
    (await listProperties({ algorithm: 'zookeeper', params: { replicas } })).some(({ id }) =>
      id.startsWith('fle:'),
    );
  expect([await hasElection(1), await hasElection(3)]).toEqual([false, true]);
});

it.each([{ forMs: 600 }, {}])('blames a pause, and not the network: %o', async (length) => {
  const raft = { algorithm: 'raft', initial: { leader: 'n1' } };
  const commands = [{ atMs: 500, do: 'pause', node: 'n3', ...length }];
  const find = async (scenario: object): Promise<string | undefined> =>
    (await listProperties({ ...raft, commands, ...scenario })).find(({ id }) => id === 'R11')?.why;
  expect(await find({})).toBe('n3 was paused, which delayed messages for too long');
  expect(await find({ network: { delayMs: 30 } })).toMatch(/^a message took longer than/);
});

it('calls a stalled disk a stalled disk', async () => {
  const reasons = await listReasons({
    algorithm: 'paxos',
    params: { variant: 'lease' },
    commands: [{ atMs: 1500, do: 'set', disk: { node: 'n2', stuck: true } }],
  });
  expect(reasons).toContainEqual(expect.stringMatching(/^the disk of n2 was stalled for \d/));
});

it.each([
  ['omega', 'the network link from n1 to n2 is down', 'the network is partitioned'],
  ['bully', 'a network link was down', 'the network was partitioned'],
])('tells a cut link from a partition in %s', async (algorithm, cut, partitioned) => {
  const describe = async (command: object): Promise<string> =>
    (await listReasons({ algorithm, commands: [{ atMs: 500, ...command }] })).join('. ');
  const afterCut = await describe({ do: 'cut', from: 'n1', to: 'n2' });
  expect(afterCut).toContain(cut);
  expect(afterCut).not.toContain(partitioned);
  expect(await describe({ do: 'partition', groups: [['n1'], ['rest']] })).toContain(partitioned);
});
