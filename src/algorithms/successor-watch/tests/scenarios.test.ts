/** The library scenarios and exercises behave as described, with the IDs 3, 5, 6, 12, 32 and 80. */
import { describe, expect, it } from 'vitest';
import { formatGoldenTrace } from '../../../engine/testing/formatGoldenTrace';
import { describeExercise } from '../../../session/exercises/describeExercise';
import { computeExerciseAnswer } from '../../../session/exercises/exerciseAnswer';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import type { Session } from '../../../session/types';
import type { WatchState } from '../protocol/types';
import { scenarios } from '../scenarios';

const play = (id: string, changes: object = {}): Promise<Session> =>
  runScenarioDocument({
    ...(scenarios.find((one) => one.id === id)!.scenario as object),
    ...changes,
  });

/** Lists each node that tried to take over, once. */
const listClaimants = ({ facts }: Session, fromMs = 0) => [
  ...new Set(
    facts.flatMap((fact) => (fact.fact === 'attempt' && fact.us >= fromMs * 1000 ? fact.node : [])),
  ),
];
const listLive = ({ world }: Session) => world.candidates.map(world.node).filter(({ up }) => up);
const listLeaders = (run: Session) => [
  ...new Set(listLive(run).map(({ belief }) => belief.leader)),
];
const listWatched = (run: Session) =>
  listLive(run).map(({ state }) => (state as WatchState).watches);
const listViolations = (run: Session) =>
  run
    .findings()
    .filter(({ verdict }) => verdict !== 'holds')
    .map(({ id, verdict }) => `${id} ${verdict}`);

describe.each(['announce', 'majority'])('%s', (variant) => {
  const params = { variant };

  it.each([
    ['election', ['80'], '80', ['5', '6', '12', '32', '80', null]],
    ['leader-crash', ['32'], '32', ['5', '6', '12', '32', null]],
    ['two-crashes', ['12'], '12', ['5', '6', '12', null]],
    ['highest-joins', ['32', '80'], '80', ['5', '6', '12', '32', '80', null]],
    ['follower-crash', [], '80', ['5', '12', '32', '80', null]],
  ])('%s: %j take over, and %s leads', async (id, claimants, leader, watched) => {
    const run = await play(id, { params });
    expect(listClaimants(run)).toEqual(claimants);
    expect(listLeaders(run)).toEqual([leader]);
    expect(listWatched(run)).toEqual(watched);
    const overlaps = id === 'highest-joins' && variant === 'announce';
    expect(listViolations(run)).toEqual(overlaps ? ['oneLeader lesson'] : []);
  });

  it('returns to a skipped node, which alone takes over later', async () => {
    const run = await play('skipped-returns', { params });
    expect(listClaimants(run, 3000)).toEqual(['32']);
    expect(listLeaders(run)).toEqual(['32']);
    run.seekUs(2_100_000);
    expect(listWatched(run)).toEqual(['5', '6', '12', '80', null, null]);
    run.seekUs(2_999_000);
    expect(listWatched(run)).toEqual(['5', '6', '12', '32', '80', null]);
    expect(listLeaders(run)).toEqual(['80']);
  });

  it('shows a countdown only while a reply is overdue', async () => {
    const run = await play('leader-crash', { params });
    const listCounting = (ms: number) => {
      run.seekUs(ms * 1000);
      const { decorations } = run.algorithm.presentation;
      return listLive(run)
        .filter(({ state, id }) =>
          decorations(state, run.world, id).some(({ kind }) => kind === 'countdown'),
        )
        .map(({ id }) => id);
    };
    expect([802, 1202, 1440, 1501].map(listCounting)).toEqual([[], [], ['32'], []]);
  });

  it('matches its golden trace', async () => {
    const run = await play('election', {
      params,
      nodes: 3,
      commands: [{ atMs: 50, do: 'crash', node: 'n3' }],
      untilMs: 790,
    });
    const steps = Array.from({ length: run.trace.length }, (_, event) => run.step(event));
    await expect(formatGoldenTrace(steps, run.facts)).toMatchFileSnapshot(`traces/${variant}.txt`);
  });

  const solve = async (changes: object) =>
    computeExerciseAnswer(
      await runScenarioDocument({
        algorithm: 'successor-watch',
        nodes: [3, 5, 6, 12, 32, 80],
        timing: 'textbook',
        params,
        ...changes,
      }),
    )!;

  it('solves an exercise with two crashed nodes', async () => {
    const answer = await solve({ initial: { leader: 80, down: [32, 80] } });
    const [takeover, duration] =
      variant === 'announce' ? [{ LEADER: 5 }, 7] : [{ NEW_LEADER: 5, ACK: 3, COMMIT: 5 }, 9];
    expect(answer).toMatchObject({
      winner: '12',
      isFinal: true,
      duration,
      messages: Object.entries({ PING: 5, ALIVE: 3, ...takeover }).map(([type, count]) => ({
        type,
        count,
      })),
    });
    expect(answer.elections).toHaveLength(1);
  });

  it('words an exercise without claiming that every node notices the crash', async () => {
    const run = await play('election', {
      params,
      timing: 'textbook',
      initial: { leader: 80, down: [80] },
    });
    const text = describeExercise(run, 'Successor watch').join(' ');
    expect(text).toContain('begins by checking');
    expect(text).not.toContain('notice');
    expect(run.algorithm.getParamWarnings?.(run.params) ?? []).toEqual([]);
  });

  it.each([{}, { forMs: 60 }])('ends an exercise in which a follower pauses %j', async (length) => {
    const commands = [{ atMs: 1.5, do: 'pause', node: 5, ...length }];
    expect(await solve({ commands, untilMs: 200 })).toMatchObject({ winner: '80', isFinal: true });
  });

  it('notices a later crash in an exercise with a check interval', async () => {
    const answer = await solve({
      params: { variant, checkEveryMs: 4 },
      commands: [{ atMs: 10, do: 'crash', node: 80 }],
    });
    expect(answer).toMatchObject({
      winner: '32',
      isFinal: true,
      elections: [{ winner: '80' }, { winner: '32' }],
    });
  });
});

it.each([
  ['partition', ['32', '80'], ['oneLeader lesson']],
  ['majority-partition', ['32'], []],
  ['majority-rejoin', ['80'], []],
])('%s has the leaders %j, and one after the heal', async (id, during, violations) => {
  const run = await play(id);
  expect(listLeaders(run)).toEqual(['80']);
  expect(listViolations(run)).toEqual(violations);
  run.seekUs(2_900_000);
  expect(
    listLive(run)
      .filter(({ role }) => role === 'leader')
      .map((node) => node.id),
  ).toEqual(during);
});

it('keeps a promise across a restart', async () => {
  const run = await play('election', {
    nodes: 3,
    params: { variant: 'majority', leaseMs: 2000 },
    commands: [
      { atMs: 500, do: 'partition', groups: [['n3'], ['rest']] },
      { atMs: 510, do: 'crash', node: ['n1', 'n2'] },
      { atMs: 520, do: 'restart', node: ['n1', 'n2'] },
    ],
    untilMs: 3000,
  });
  expect(listViolations(run)).toEqual([]);
  expect(run.world.leaderships).toMatchObject([{ node: 'n2' }]);
});

it('ends a cut-off leader’s lease before the majority elects another in an exercise', async () => {
  const run = await runScenarioDocument({
    algorithm: 'successor-watch',
    nodes: [1, 2, 3, 4, 5],
    timing: 'textbook',
    params: { variant: 'majority' },
    initial: { leader: 5 },
    commands: [
      {
        atMs: 0,
        do: 'partition',
        groups: [
          [1, 2, 3],
          [4, 5],
        ],
      },
    ],
  });
  expect(computeExerciseAnswer(run)).toMatchObject({
    winner: '3',
    otherLeaders: [],
    isFinal: true,
  });
  expect(run.selfBeliefs).toMatchObject([
    { node: '5', toUs: 5000 },
    { node: '3', fromUs: 8000 },
  ]);
});
