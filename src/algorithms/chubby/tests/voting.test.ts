/** Chubby voting: its scenarios do what they say, and the picture and the checks follow the vote. */
import { describe, expect, it } from 'vitest';
import { listUsedParams, selectAlgorithmVariant } from '../../../engine/algorithmVariants';
import { loadScenarioDocument } from '../../../scenario/loadScenario';
import { computeExerciseAnswer } from '../../../session/exercises/exerciseAnswer';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import { algorithm } from '../index';
import { votingScenarios } from '../scenarios/voting';
import { runChubbyScenarioDocument } from './runScenario';
import type { ChubbyTestRun } from './runScenario';

const params = { clients: 0 };
const base = { v: 2, algorithm: 'chubby', nodes: 5, params };
const voting = selectAlgorithmVariant(algorithm, params);
const { card, decorations, explainNoLeader, underLeader } = voting.presentation;

const open = (name: string): ChubbyTestRun =>
  runChubbyScenarioDocument(votingScenarios.find(({ id }) => id === `voting-${name}`)?.scenario);
const listRows = ({ view }: ChubbyTestRun) =>
  card!(view).rows.map(
    ({ owner, status, note }) => `${owner} ${typeof note === 'object' ? note.key : status}`,
  );
const listMarks = (run: ChubbyTestRun, id: string) => decorations(run.replica(id), run.view, id);
const listVoters = (run: ChubbyTestRun, id: string) =>
  listMarks(run, id)
    .flatMap((mark) => (mark.kind === 'voters' ? mark.voters : []))
    .flatMap(({ node, vote }) => (vote === 'yes' ? node : []));

describe('no clients', () => {
  it('selects the disc, and adding clients brings the lock service back', () => {
    expect(voting.presentation.store).toBeUndefined();
    expect(algorithm.presentation.store).toBeDefined();
    expect(selectAlgorithmVariant(voting, params)).toBe(voting);
    expect(selectAlgorithmVariant(voting, {})).toBe(algorithm);
    expect(JSON.stringify(voting.rules)).not.toMatch(/session|client|lock/);
    expect(listUsedParams(algorithm, params).map(({ name }) => name)).not.toContain('graceMs');
  });

  it('keeps the card and the checks under a workload, and still accepts the clients’ parameters', async () => {
    const run = await runScenarioDocument({
      ...base,
      params: { ...params, graceMs: 10 },
      workload: { kind: 'payments' },
      untilMs: 500,
    });
    expect(run.algorithm.presentation).toMatchObject({ card, kinds: { bank: {} } });
    expect(run.findings().flatMap(({ id }) => (/^[MC]\d/.test(id) ? id : []))).toEqual([
      'M1',
      'C1',
      'C6',
      'C9',
      'C10',
    ]);
  });
});

describe('the voting scenarios', () => {
  it('election: the captions go from the request to the first renewal', () => {
    const run = open('election');
    const keys = Array.from({ length: 1500 }, (_, ms) => {
      const { view } = run.to(ms);
      const master = view.leaderships[0]?.node;
      return (master ? underLeader!(view, master) : explainNoLeader!(view))?.key.slice(6);
    });
    expect([...new Set(keys)].join(' ')).toBe('free asking voted announced renewing renewed');
  });

  it('master crash: n5 is still promised to n1, and n2 wins without it', () => {
    const run = open('master-crash');
    expect(listRows(run.to(3000))).toEqual(['n1 card.notRenewed']);
    expect(listRows(run.to(4840))).toEqual(['n1 card.expired', 'n2 card.ifElected']);
    expect(listMarks(run, 'n5')).toMatchObject([{ title: { values: { to: 'n1' } } }]);
    expect(listVoters(run, 'n2')).toHaveLength(2);
    expect(listVoters(run.to(5000), 'n2')).toEqual(['n2', 'n3', 'n4']);
    expect(listRows(run.to(7000))).toEqual(['n2 leading']);
  });

  it('split vote: two votes each, and no election until the promises expire', () => {
    const run = open('split-vote').to(3049);
    expect([listVoters(run, 'n1'), listVoters(run, 'n2')]).toEqual([
      ['n1', 'n3'],
      ['n2', 'n4'],
    ]);
    expect(run.applied('EL1')).toEqual([50, 50]);
    expect(run.to(5000).establishedLeaders()).toHaveLength(1);
  });

  it('renewal: three of five renew the lease, and two do not', () => {
    const run = open('renewal').to(7600);
    expect(run.applied('RN3').map((ms) => Math.floor(ms / 1000))).toEqual([1, 2, 3, 4, 5]);
    expect(listVoters(run, 'n1')).toEqual(['n1', 'n2']);
    expect(run.to(9000).applied('LE1')).toEqual([5000 + 3000 * 0.95]);
  });

  it('partition: the old lease ends before the new one begins, and all follow in the end', () => {
    const run = open('partition').to(7100);
    expect(run.applied('LE1', 'n1')[0]).toBeLessThan(run.applied('VO3', 'n5')[0]!);
    expect(underLeader!(run.view, 'n5')?.key).toBe('state.holdout');
    expect(run.to(15_000).view.ids.filter((id) => run.replica(id).master !== 'n5')).toEqual([]);
  });
});

it('elects a master although two pairs of replicas keep voting at different times', () => {
  // With these fixed backoffs, n1 and n3 always ask while the other pair is promised.
  const run = runChubbyScenarioDocument({
    ...base,
    nodes: [200, 900, 200, 900].map((backoffMs, at) => ({
      id: `n${at + 1}`,
      priority: at,
      params: { backoffMs },
    })),
    commands: [
      { atMs: 0, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
      { atMs: 1800, do: 'timeout', node: 'n3' },
      { atMs: 2000, do: 'heal' },
    ],
  });
  expect(run.to(10_000).establishedLeaders()).toEqual([]);
  expect(run.to(25_000).establishedLeaders()).toHaveLength(1);
});

it('does not draw a candidate’s own vote that was blocked, and so is not counted', () => {
  const run = runChubbyScenarioDocument({
    ...base,
    params: { ...params, backoffMs: 1000 },
    network: { delayMs: 10 },
    disk: { writeMs: 2 },
    commands: [
      { atMs: 0, do: 'partition', groups: [['n1', 'n2', 'n3'], ['rest']] },
      { atMs: 0, do: 'block', types: ['VOTE'] },
      { atMs: 1, do: 'timeout', node: 'n1' },
      { atMs: 5, do: 'unblock', types: ['VOTE'] },
    ],
  });
  expect(listVoters(run.to(2), 'n1')).toEqual(['n1']);
  expect(listVoters(run.to(50), 'n1')).toEqual(['n2', 'n3']);
  expect(run.replica('n1').role).toBe('candidate');
});

describe('textbook timing', () => {
  const start = { atMs: 0, do: 'timeout', node: 'n1' };
  const solve = async (more: object) =>
    computeExerciseAnswer(await runScenarioDocument({ ...base, timing: 'textbook', ...more }));

  it('elects one candidate with 2(n − 1) messages', async () => {
    expect(await solve({ commands: [start] })).toMatchObject({
      isFinal: true,
      winner: 'n1',
      total: 8,
    });
  });

  // The last RENEW leaves at time 6 and arrives at 7, so the promises end at 19.
  it.each([
    [18, null],
    [20, 'n2'],
  ])('with a lease of 12, a timeout at %i after a crash elects %s', async (atMs, winner) => {
    const commands = [start, { atMs: 9, do: 'crash', node: 'n1' }, { ...start, atMs, node: 'n2' }];
    expect(await solve({ params: { ...params, leaseMs: 12 }, commands })).toMatchObject({
      isFinal: true,
      winner,
    });
  });

  it('is refused with clients', async () => {
    const loaded = await loadScenarioDocument({ ...base, params: {}, timing: 'textbook' }, 'file');
    expect(loaded).toMatchObject({ problems: [{ hint: expect.stringContaining('"clients":0') }] });
  });
});
