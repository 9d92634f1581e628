/** Textbook timing: runs end by themselves, at whole message delays, with no false violations. */
import { describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../algorithms/registry';
import { loadProperties } from '../properties/registry';
import { runToEnd } from '../session/runToEnd';
import { adaptScenarioToAlgorithm } from './adaptToAlgorithm';
import { buildRunSpec } from './buildRunSpec';
import { loadScenarioDocument } from './loadScenario';
import type { LoadedScenario } from './loadScenario';

const VARIANTS: readonly (readonly [string, string?])[] = [
  ['bully', 'textbook'],
  ['bully', 'garcia-molina'],
  ['ring', 'chang-roberts'],
  ['ring', 'passive'],
  ['ring', 'list'],
  ['ring', 'hirschberg-sinclair'],
  ['ring', 'peterson'],
  ['raft'],
  ['paxos', 'single'],
  ['paxos', 'multi'],
  ['zookeeper-fle'],
];

const read = (keys: object) =>
  loadScenarioDocument({ v: 2, nodes: 5, timing: 'textbook', ...keys }, 'link');

async function load(keys: object): Promise<LoadedScenario> {
  const loaded = await read(keys);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.value;
}

describe.each(VARIANTS)('%s %s under textbook timing', (id, variant) => {
  const run = async (keys: object) => {
    const { scenario, algorithm } = await load({
      algorithm: id,
      ...(variant && { params: { variant } }),
      ...keys,
    });
    await loadProperties(algorithm.id);
    const session = runToEnd(scenario, algorithm);
    expect(session.ended?.reason).toBe('quiet');
    expect((session.ended?.us ?? NaN) % 1000).toBe(0);
    expect(session.findings().filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    return session;
  };
  const crash = { atMs: 0, do: 'crash', node: 'n5', how: 'power' };

  it('elects the highest node when it is told to start', async () => {
    const session = await run({ commands: [{ atMs: 0, do: 'timeout', node: 'n5' }] });
    expect(session.world.leaderships.map(({ node }) => node)).toEqual(['n5']);
  });

  it('does nothing about a crash that nobody is told about', async () => {
    const session = await run({ initial: { leader: 'n5' }, commands: [crash] });
    expect(session.world.leaderships).toEqual([]);
  });
});

describe('the timing key', () => {
  it('gives way to explicit settings', async () => {
    const { scenario, algorithm } = await load({
      algorithm: 'bully',
      params: { okWaitMs: 7 },
      network: { delayMs: 3 },
    });
    const { given, link } = buildRunSpec(scenario, algorithm);
    expect(given).toMatchObject({ okWaitMs: 7, coordinatorWaitMs: 4 });
    expect(link).toMatchObject({ delay: { us: 3000 }, fifo: true });
  });

  it.each([
    [{ algorithm: 'etcd' }, 'etcd does not support textbook timing.'],
    [
      { algorithm: 'paxos', params: { variant: 'lease' } },
      'This variant of paxos does not support textbook timing.',
    ],
    [
      { algorithm: 'raft', workload: { kind: 'payments' } },
      'A workload cannot run under textbook timing.',
    ],
  ])('is rejected in %j', async (keys, problem) => {
    expect(await read(keys)).toMatchObject({ problems: [{ path: 'timing', problem }] });
  });

  it('is left out for an algorithm that does not support it', async () => {
    const { scenario } = await load({ algorithm: 'bully' });
    const algorithm = (await loadAlgorithm('etcd'))!;
    const adapted = adaptScenarioToAlgorithm({ ...scenario, algorithm: 'etcd' }, algorithm);
    expect(adapted.ok && adapted.value.scenario.timing).toBe(undefined);
  });
});
