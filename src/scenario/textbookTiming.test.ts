/** Textbook timing: runs end by themselves, at whole message delays, with no false violations. */
import { describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../algorithms/registry';
import { describeInstance } from '../lessons/templates/describeInstance';
import { ask, loadScene } from '../lessons/testing/loadTestLesson';
import { loadProperties } from '../properties/registry';
import { computeExerciseAnswer } from '../session/exercises/exerciseAnswer';
import { runToEnd } from '../session/runToEnd';
import { adaptScenarioToAlgorithm } from './editing/adaptToAlgorithm';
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

describe('timeouts that a textbook scenario gives', () => {
  async function play(keys: object) {
    const { scenario, algorithm } = await load({ untilMs: 400, ...keys });
    await loadProperties(algorithm);
    const run = runToEnd(scenario, algorithm);
    expect(run.findings().filter(({ verdict }) => verdict === 'bug')).toEqual([]);
    return run;
  }
  const listCandidacies = ({ facts }: Awaited<ReturnType<typeof play>>): readonly string[] =>
    facts.flatMap((fact) => (fact.fact === 'attempt' ? `${fact.node} at ${fact.us / 1000}` : []));
  const withTimeouts = (...timeouts: readonly (number | null)[]) =>
    timeouts.map((ms, at) => ({
      id: `n${at + 1}`,
      ...(ms && { params: { electionTimeoutMs: ms } }),
    }));
  const raft = { algorithm: 'raft', nodes: withTimeouts(9, 5, 12) };

  it('elect one leader with a shared range, and the run ends by itself', async () => {
    const run = await play({ algorithm: 'raft', nodes: 3, params: { electionTimeoutMs: [6, 11] } });
    expect(run.leadershipPeriods).toHaveLength(1);
    expect(computeExerciseAnswer(run)).toMatchObject({
      isFinal: true,
      winner: run.leadershipPeriods[0]?.leader,
    });
  });

  it.each([
    [[9, 5, 12], 'n2 at 5'],
    [[null, null, 3], 'n3 at 3'],
    [[900, 150, 800], 'n2 at 150'],
  ])('apply per node: %j', async (timeouts, candidacy) => {
    const run = await play({ algorithm: 'raft', nodes: withTimeouts(...timeouts) });
    expect(listCandidacies(run)).toEqual([candidacy]);
    expect(computeExerciseAnswer(run)).toMatchObject({ isFinal: true, total: 4, delays: 2 });
  });

  it('are stated in the givens of a question', async () => {
    const describeGivens = async (nodes: unknown): Promise<string> => {
      const scenario = { v: 2, algorithm: 'raft', nodes, timing: 'textbook' };
      return describeInstance(await loadScene({ scenario, ...ask('node', 'leader') })).join(' ');
    };
    expect(await describeGivens(3)).toContain('No other election starts');
    const givens = await describeGivens(raft.nodes);
    expect(givens).toContain('A leader sends a heartbeat every 2 rounds.');
    expect(givens).not.toContain('No other election starts');
  });

  it('count from the last heartbeat before a scripted crash', async () => {
    // n2 wins at 7, and sends its last heartbeat at 49. It reaches n1 at 50.
    const run = await play({ ...raft, commands: [{ atMs: 50, do: 'crash', node: 'n2' }] });
    expect(listCandidacies(run)).toEqual(['n2 at 5', 'n1 at 59']);
    expect(run.ended?.reason).toBe('quiet');
  });

  it('keep deposing leaders whose heartbeats are too slow', async () => {
    const run = await play({ ...raft, params: { heartbeatMs: 20 } });
    expect(run.ended?.reason).toBe('until');
    expect(run.leadershipPeriods.length).toBeGreaterThan(10);
  });

  it.each([{}, { checkQuorum: true, preVote: true }, { leaderLease: true }])(
    'resume when the user acts after the end, as a replay does: %j',
    async (params) => {
      const run = await play({ ...raft, nodes: withTimeouts(19, 15, 22), params });
      expect(run.ended?.reason).toBe('quiet');
      run.seekUs(200_000);
      run.act({ do: 'crash', node: 'n3' });
      run.seekUs(250_000);
      expect(listCandidacies(run)).toHaveLength(1);
      run.act({ do: 'restart', node: 'n3' });
      run.act({ do: 'crash', node: 'leader' });
      run.seekUs(400_000);
      expect(run.leadershipPeriods).toHaveLength(2);
      expect(run.findings().filter(({ verdict }) => verdict === 'bug')).toEqual([]);
      expect((await play(run.toScenario())).hashAt()).toBe(run.hashAt());
    },
  );

  const failover = {
    initial: { leader: 'n5' },
    commands: [{ atMs: 10, do: 'crash', node: 'n5', how: 'power' }],
  };
  const outage = [
    { atMs: 0, do: 'partition', groups: [['n1'], ['n2'], ['n3'], ['n4'], ['n5']] },
    { atMs: 3, do: 'heal' },
  ];
  const retry = (node: string) => ({ commands: [...outage, { atMs: 0, do: 'timeout', node }] });

  it.each([
    ['bully', {}, { pingEveryMs: 6 }, failover],
    ['bully', { variant: 'garcia-molina' }, { pingEveryMs: 12 }, failover],
    [
      'bully',
      { variant: 'garcia-molina' },
      { coordinatorWaitMs: 30 },
      {
        commands: [
          { atMs: 0, do: 'timeout', node: 'n5' },
          { atMs: 4, do: 'crash', node: 'n5' },
        ],
      },
    ],
    ['ring', { variant: 'list' }, { pingEveryMs: 6 }, failover],
    ['ring', {}, { restartMs: 20 }, retry('n1')],
    ['paxos', {}, { proposeAtMs: [4, 30] }, {}],
    ['paxos', {}, { retryMs: 9 }, retry('n1')],
    ['paxos', { variant: 'multi' }, { retryMs: [6, 16] }, failover],
    ['raft', {}, { electionTimeoutMs: [6, 16] }, failover],
    ['zookeeper-fle', {}, { resendMs: 5 }, { commands: outage }],
    ['zookeeper-fle', {}, { syncLimitMs: 8 }, failover],
  ])('let %s %j elect a leader only with %j', async (algorithm, params, timeouts, keys) => {
    const without = await play({ algorithm, params, ...keys });
    expect(without.world.leaderships).toEqual([]);
    const run = await play({ algorithm, params: { ...params, ...timeouts }, ...keys });
    expect(run.world.leaderships).toHaveLength(1);
    expect(run.ended?.reason).toBe('quiet');
  });

  it.each([
    [
      { algorithm: 'bully', params: { pingWaitMs: 3 } },
      'pingWaitMs has no effect unless pingEveryMs is given too',
    ],
    [
      { algorithm: 'raft', commands: [{ atMs: 1, do: 'set', params: { electionTimeoutMs: 5 } }] },
      'a set command cannot start a timer',
    ],
  ])('get a warning if they cannot apply: %j', async (keys, warning) => {
    expect(await read(keys)).toMatchObject({
      notes: [{ problem: expect.stringContaining(warning) }],
    });
    const params =
      keys.algorithm === 'raft' ? { electionTimeoutMs: 9 } : { pingWaitMs: 3, pingEveryMs: 9 };
    expect(await read({ ...keys, params })).not.toHaveProperty('notes');
  });
});
