/** The answers that the engine gives to exercises: the Textbook collection, formulas and conventions. */
import { getGraphSize } from '../../lib/graphs/graphSearch';
import { describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../../algorithms/registry';
import type { Algorithm } from '../../engine/protocol';
import { RandomStream } from '../../lib/seededRandomStream';
import { loadProperties } from '../../properties/registry';
import { applyConvention } from '../../scenario/exercise/conventions';
import {
  findExerciseDefinition,
  listExerciseAlgorithms,
} from '../../scenario/exercise/definitions';
import { EMPTY_EXERCISE, buildExerciseScenario } from '../../scenario/exercise/exerciseScenario';
import { openExerciseForEditing } from '../../scenario/exercise/editExercise';
import type { ExerciseValues } from '../../scenario/exercise/exerciseScenario';
import { formatIds, orderNodes } from '../../scenario/exercise/parseIds';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import { findScenarioLibraryEntry } from '../../scenario/library/scenarioLibrary';
import type { Scenario } from '../../scenario/types';
import { runScenarioDocument } from '../testing/runScenarioDocument';
import { computeExerciseAnswer, countUpToPlayhead } from './exerciseAnswer';
import type { ExerciseAnswer } from './exerciseAnswer';
import { describeOverwrittenEntries } from '../logs/overwrittenEntries';
import { runToEnd } from '../runToEnd';
import { chooseRuns } from '../../lib/testing/testDepth';

/** Also checks that the run ends by itself and violates no property. */
async function solve(scenario: Scenario, algorithm: Algorithm): Promise<ExerciseAnswer> {
  await loadProperties(algorithm.id);
  const session = runToEnd(scenario, algorithm);
  const answer = computeExerciseAnswer(session) as ExerciseAnswer;
  const violations = session.findings().filter(({ verdict }) => verdict !== 'holds');
  expect({ isFinal: answer.isFinal, violations }, JSON.stringify(scenario)).toEqual({
    isFinal: true,
    violations: [],
  });
  return answer;
}

async function solveExercise(id: string, values: Partial<ExerciseValues>): Promise<ExerciseAnswer> {
  const algorithm = (await loadAlgorithm(id)) as Algorithm;
  const built = buildExerciseScenario({ ...EMPTY_EXERCISE, algorithm: id, ...values }, algorithm);
  if (!built.ok) throw new Error(JSON.stringify([values, built.problems]));
  return solve(built.scenario, algorithm);
}

/** Runs five nodes under textbook timing. Faults may violate properties. */
async function answerDocument(document: object): Promise<ExerciseAnswer> {
  const loaded = await loadScenarioDocument(
    { v: 2, nodes: [1, 2, 3, 4, 5], timing: 'textbook', ...document },
    'file',
  );
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return computeExerciseAnswer(runToEnd(loaded.value.scenario, loaded.value.algorithm))!;
}

async function loadEntry(id: string) {
  const entry = await findScenarioLibraryEntry(id);
  const loaded = entry?.load();
  if (loaded?.ok !== true) throw new Error(`${id} cannot be loaded`);
  expect(entry?.citation?.author).toBeTruthy();
  return loaded.value;
}

const formatCounts = ({ messages }: ExerciseAnswer): string =>
  messages.map(({ type, count }) => `${count} ${type}`).join(', ');
const countTypes = ({ messages }: ExerciseAnswer, types: readonly string[]): number =>
  messages.reduce((sum, { type, count }) => sum + (types.includes(type) ? count : 0), 0);

describe('simultaneous messages', () => {
  // Node 2 receives both waves at time 1. It forwards wave 1 only if that wave is handled first.
  it.each([
    ['1-6', 25],
    ['4, 1, 2, 3, 5, 6', 23],
  ])('are handled in the order of the nodes %s, as the page states', async (ids, total) => {
    const edges = '1-2, 1-3, 2-3, 2-4, 3-5, 4-5, 5-6';
    const answer = await solveExercise('echo', { ids, topology: 'edges', edges, starters: '4, 1' });
    expect(answer.total).toBe(total);
  });
});

describe('the Textbook collection', () => {
  it.each([
    ['bully/tanenbaum', '6', '6 ELECTION, 3 OK, 6 COORDINATOR', 4],
    ['bully/cs425', '32', '6 ELECTION, 3 OK, 4 COORDINATOR', 4],
    ['ring/coulouris', '28', '11 ELECTION, 8 ELECTED', 19],
    ['ring/cs425-3', '80', '9 ELECTION, 6 ELECTED', 15],
    ['ring/cs425-6', '80', '11 ELECTION, 6 ELECTED', 17],
    ['ring/cs425-80', '80', '6 ELECTION, 6 ELECTED', 12],
    ['ring/chang-roberts-best', '8', '15 ELECTION, 8 ELECTED', 16],
    ['ring/chang-roberts-worst', '8', '36 ELECTION, 8 ELECTED', 16],
    ['ring/tanenbaum', '6', '16 ELECTION, 16 COORDINATOR', 20],
  ])('%s: %s wins with %s', async (id, winner, counts, delays) => {
    const { scenario, algorithm } = await loadEntry(id);
    const answer = await solve(scenario, algorithm);
    expect([answer.winner, formatCounts(answer), answer.delays]).toEqual([winner, counts, delays]);
    expect(openExerciseForEditing(scenario, algorithm)?.hiddenParts).toEqual([]);
  });

  it.each([
    ['raft/figure-7-a', 'a', ['b', 'e', 'f']],
    ['raft/figure-7-d', 'd', ['a', 'b', 'c', 'e', 'f']],
    ['raft/figure-7-f', null, []],
    ['raft/figure-8-d', 'S5', ['S2', 'S3', 'S4']],
    ['raft/figure-8-e', null, ['S4']],
    ['zookeeper-fle/by-zxid', '3', undefined],
  ])('%s: the winner is %s', async (id, winner, voters) => {
    const { scenario, algorithm } = await loadEntry(id);
    const answer = await solve(scenario, algorithm);
    expect([answer.winner, answer.votes[0]?.voters]).toEqual([winner, voters]);
    expect(openExerciseForEditing(scenario, algorithm)?.hiddenParts).toEqual([]);
  });
});

describe('conventions', () => {
  it.each([
    ['toCrashedNodes', false, '3 ELECTION, 3 OK, 6 COORDINATOR'],
    ['toSuspectedLeader', false, '5 ELECTION, 3 OK, 6 COORDINATOR'],
    ['announceTo', 'all', '6 ELECTION, 3 OK, 7 COORDINATOR'],
  ])('%s = %s gives %s', async (id, value, counts) => {
    const { scenario, algorithm } = await loadEntry('bully/tanenbaum');
    const convention = (await solve(scenario, algorithm)).conventions.find((one) => one.id === id)!;
    const switched = applyConvention(scenario, convention, value);
    const answer = await solve(switched, algorithm);
    expect(formatCounts(answer)).toBe(counts);
    expect(answer.conventions.find((one) => one.id === id)?.value).toBe(value);
    const [before, after] = [scenario, switched].map((one) => runToEnd(one, algorithm).hashAt());
    expect(before === after).toBe(convention.storedIn === 'counting');
  });
});

describe.each([3, 4, 5, 8, 13])('the formulas for n = %i', (n) => {
  const [ids, reversed, highest] = [`1-${n}`, `${n}-1`, `${n}`];

  it('match Bully under every combination of conventions', async () => {
    for (let bits = 0; bits < 16; bits++) {
      const conventions = {
        toCrashedNodes: (bits & 1) > 0,
        toSuspectedLeader: (bits & 2) > 0,
        shortcut: (bits & 4) > 0,
        announceTo: (bits & 8) > 0 ? 'all' : 'lower',
      };
      for (const [index, starters] of [`${n - 1}`, '1'].entries()) {
        const answer = await solveExercise('bully', {
          ids,
          leader: highest,
          down: highest,
          starters,
          conventions,
        });
        expect(answer.formulas[index]?.value, JSON.stringify(conventions)).toBe(answer.total);
      }
    }
  });

  const min = { winner: 'min' };
  it.each<[string, number, Partial<ExerciseValues>, string[]?]>([
    ['ring', 0, { ids, starters: highest }],
    ['ring', 1, { ids, starters: '1' }],
    [
      'ring',
      1,
      {
        ids: `1-${n + 1}`,
        down: `${n + 1}`,
        starters: '1',
        conventions: { toCrashedNodes: false },
      },
    ],
    ['ring', 2, { ids }, ['ELECTION']],
    ['ring', 3, { ids: reversed }, ['ELECTION']],
    ['ring', 2, { ids: reversed, conventions: min }, ['ELECTION']],
    ['ring', 3, { ids, conventions: min }, ['ELECTION']],
    ['ring', 0, { variant: 'passive', ids }, ['ELECTION']],
    ['ring', 1, { variant: 'passive', ids: reversed }, ['ELECTION']],
    ['ring', 0, { variant: 'list', ids, starters: '2' }],
    ['ring', 1, { variant: 'list', ids }],
    ['raft', 0, { ids, starters: '2' }],
    ['paxos', 0, { ids, starters: '2' }],
    ['paxos', 0, { ids, starters: '2', conventions: { learners: 'all' } }],
    ['paxos', 0, { variant: 'multi', ids, starters: '2' }],
  ])('match %s, formula %i, in %j', async (id, index, values, types) => {
    const answer = await solveExercise(id, { starters: 'all', ...values });
    expect(answer.formulas[index]?.value).toBe(types ? countTypes(answer, types) : answer.total);
  });
});

describe('without a winner, the answer says why', () => {
  it.each<[string, Partial<ExerciseValues>, string]>([
    [
      'raft',
      { ids: '1-4', starters: 'all' },
      'No candidate has the support of a majority (3 of 4).',
    ],
    [
      'raft',
      { ids: '1-5', down: '3-5', starters: '1' },
      'Server 1 gets votes only from server 2, so it has 2 of the 3 votes that it needs.',
    ],
    [
      'zookeeper-fle',
      { ids: '1-3', down: '2 3' },
      'No candidate has the support of a majority (2 of 3).',
    ],
    [
      'bully',
      { variant: 'garcia-molina', ids: '1-4', leader: '4', down: '4', starters: '1' },
      'leaves the election to it',
    ],
  ])('%s with %j', async (id, values, reason) => {
    const { winner, noWinnerReason } = await solveExercise(id, values);
    expect(winner).toBeNull();
    expect(noWinnerReason).toContain(reason);
  });
});

async function solveDocument(document: object): Promise<ExerciseAnswer> {
  const loaded = await loadScenarioDocument({ v: 2, timing: 'textbook', ...document }, 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { scenario, algorithm } = loaded.value;
  return computeExerciseAnswer(runToEnd(scenario, algorithm, () => [])) as ExerciseAnswer;
}

const startAt = (atMs: number, node: number) => ({ atMs, do: 'timeout', node });

describe('the time', () => {
  const line = { algorithm: 'floodmax', nodes: [1, 2, 5, 3, 4], topology: { kind: 'line' } };
  it.each<[string, object, readonly (number | null)[]]>([
    // The highest ID reaches both ends after 2 rounds, but the nodes wait for D = 4.
    ['OptFloodMax', { ...line, params: { optimized: true } }, [3, 4, 4]],
    ['FloodMax', line, [4, 4, 4]],
    // The nodes suspect node 3 only when their timeout of 3 delays expires.
    ['Ω', { algorithm: 'omega', nodes: [1, 2, 3], initial: { down: [3] } }, [2, 3, 3]],
    // AppendEntries tells the followers the result, but is not part of the election.
    ['Raft', { algorithm: 'raft', nodes: [1, 2, 3], commands: [startAt(5, 1)] }, [2, 2, 2]],
    [
      'Raft without a majority',
      { algorithm: 'raft', nodes: [1, 2, 3], initial: { down: [2, 3] }, commands: [startAt(0, 1)] },
      [1, null, 1],
    ],
  ])('of %s is the later of the last arrival and the decision', async (_, document, times) => {
    const { delays, decidedAt, duration } = await solveDocument(document);
    expect([delays, decidedAt, duration]).toEqual(times);
  });
});

describe('several elections', () => {
  const bully = { algorithm: 'bully', nodes: [1, 2, 3, 4], initial: { leader: 4, down: [4] } };
  const raft = { algorithm: 'raft', nodes: [1, 2, 3], initial: { logs: { 2: [1], 3: [1] } } };
  const restartAt = (atMs: number) => ({ atMs, do: 'restart', node: 4 });
  const first = [0, '3', 6, 4];
  it.each<[string, object, readonly (readonly unknown[])[]]>([
    [
      'the old leader restarts',
      { ...bully, commands: [startAt(0, 2), restartAt(9)] },
      [first, [9, '4', 3, 1]],
    ],
    [
      'a candidate starts just as the first one loses',
      { ...raft, commands: [startAt(0, 1), startAt(2, 2)] },
      [
        [0, null, 4, 2],
        [2, '2', 4, 2],
      ],
    ],
    [
      'it restarts while a candidate waits for an OK',
      { ...bully, commands: [startAt(0, 2), restartAt(2.5)] },
      [[0, '4', 9, 4]],
    ],
    [
      'the winner crashes too',
      { ...bully, commands: [startAt(0, 2), { atMs: 6, do: 'crash', node: 3 }, startAt(8, 2)] },
      [first, [8, '2', 3, 3]],
    ],
    [
      'a Raft candidate loses, and another one wins later',
      { ...raft, commands: [startAt(0, 1), startAt(7, 2)] },
      [
        [0, null, 4, 2],
        [7, '2', 4, 2],
      ],
    ],
  ])('are counted separately unless they overlap: %s', async (_, document, expected) => {
    const { elections } = await solveDocument(document);
    expect(elections.map((one) => [one.startsAt, one.winner, one.total, one.duration])).toEqual(
      expected,
    );
  });

  const partitionAt8 = { atMs: 8, do: 'partition', groups: [[1, 2], ['rest']] };
  const crashAt8 = { atMs: 8, do: 'crash', node: 3 };
  it.each([
    ['bully', {}, [partitionAt8, startAt(10, 1), startAt(20, 3)], ['5', '2', '5']],
    ['bully', {}, [startAt(10, 5)], ['5', '5']],
    ['raft', {}, [partitionAt8, startAt(10, 1)], ['3', null]],
    ['bully', {}, [{ atMs: 1.5, do: 'crash', node: 5 }, startAt(20, 1)], ['5', '4']],
    ['raft', {}, [crashAt8], ['3']],
    ['raft', {}, [{ ...crashAt8, atMs: 3 }, startAt(10, 1)], ['3', '1']],
    ['raft', { preVote: true }, [crashAt8, startAt(200, 1)], ['3', '1']],
    ['raft', { preVote: true }, [startAt(10, 1)], ['3', null]],
    ['echo', {}, [crashAt8, { atMs: 10, do: 'restart', node: 3 }], ['5', null]],
  ])('each name the node that they chose: %s %j %j', async (algorithm, params, later, winners) => {
    const commands = [startAt(0, 3), ...later];
    const { elections } = await answerDocument({ algorithm, params, commands });
    expect(elections.map(({ winner }) => winner)).toEqual(winners);
  });

  it('do not count a vote from an earlier term for the last attempt', async () => {
    const commands = [startAt(0, 1), startAt(0.5, 1), { atMs: 1.2, do: 'crash', node: 2 }];
    const { votes } = await answerDocument({ algorithm: 'raft', commands });
    expect(votes).toEqual([{ candidate: '1', voters: ['3', '4', '5'] }]);
  });

  it('do not include a retry that starts just before the node learns that it has won', async () => {
    const params = { proposeAtMs: [0, 3], retryMs: 8 };
    const answer = await solveDocument({ algorithm: 'paxos', nodes: 3, params });
    expect(answer.elections).toHaveLength(1);
  });

  it('still have one total and one time from the first message to the last', async () => {
    const answer = await solveDocument({ ...bully, commands: [startAt(0, 2), restartAt(9)] });
    expect(answer).toMatchObject({ winner: '4', total: 9, delays: 10 });
  });
});

it('does not count the start of an initial leader as a won election', async () => {
  const answer = await solveExercise('successor-watch', {
    variant: 'majority',
    ids: '2, 3, 1, 0',
    leader: '3',
    down: '1, 0',
    starters: '2',
  });
  expect(answer.elections).toMatchObject([{ winner: null, total: 6 }]);
});

const VARIANTS = listExerciseAlgorithms().flatMap(({ id, variants }) =>
  (variants.length > 0 ? variants : [null]).map((variant) => ({ id, variant })),
);

describe.each(VARIANTS)(
  'random exercises for $id $variant',
  { tags: ['full'] },
  ({ id, variant }) => {
    it('end by themselves, violate nothing and stay within the upper bounds', async () => {
      const definition = findExerciseDefinition(id, variant)!;
      const { seed, numRuns } = chooseRuns(1, 100);
      const random = new RandomStream(`${id} ${variant} ${seed}`);
      for (let trial = 0; trial < numRuns; trial++) {
        const sorted = Array.from({ length: random.between(1, 12) }, (_, priority) => ({
          id: `${priority}`,
          priority,
        }));
        const nodes = orderNodes(sorted, 'random', `${trial}`);
        const down = nodes.slice(1).filter(() => random.between(0, 3) === 0);
        const starters = nodes.filter(
          (node, at) =>
            at === 0 || (!down.includes(node) && (trial % 4 === 0 || random.between(0, 3) === 0)),
        );
        const answer = await solveExercise(id, {
          variant,
          ids: formatIds(nodes),
          leader: trial % 3 === 0 ? '' : `${nodes.length - 1}`,
          down: formatIds(down),
          starters: formatIds(starters),
          logs: Object.fromEntries(
            nodes.map((node) => [node.id, '1 '.repeat(random.between(0, 3))]),
          ),
          zxids: Object.fromEntries(
            nodes.map((node) => [node.id, `${random.between(1, 2)}.${random.between(1, 3)}`]),
          ),
        });
        expect(answer.elections).toHaveLength(answer.total + answer.uncounted > 0 ? 1 : 0);
        expect(answer.winner === null).toBe(answer.noWinnerReason !== '');
        for (const formula of definition.getFormulas?.({}) ?? []) {
          if (formula.case !== 'upperBound' || nodes.length < 2) continue;
          expect(countTypes(answer, formula.types ?? [])).toBeLessThanOrEqual(
            formula.evaluate(nodes.length, getGraphSize(nodes.length, null)),
          );
        }
      }
    });
  },
);

describe('the counts so far', () => {
  it.each([
    [true, [3, 8, 9, 15]],
    [false, [2, 5, 6, 12]],
  ])('depend only on the playhead, with toCrashedNodes %s', async (toCrashedNodes, totals) => {
    const { scenario, algorithm } = await loadEntry('bully/tanenbaum');
    await loadProperties(algorithm.id);
    const session = runToEnd({ ...scenario, counting: { toCrashedNodes } }, algorithm);
    for (const [round, total] of totals.entries()) {
      session.seekUs(round * 1000 + 500);
      expect(countUpToPlayhead(session)).toMatchObject({ total, delays: round });
    }
    session.seekEvent(session.trace.length);
    expect(computeExerciseAnswer(session)).toMatchObject({ ...countUpToPlayhead(session) });
  });
});

it.each([
  [
    'raft/figure-8-d',
    [
      'Entry 2 from term 2 was overwritten on servers S2 and S3.',
      'An old entry is not committed until a majority also stores one from the leader’s term.',
    ],
  ],
  ['raft/figure-8-e', ['Every log entry survives: none was overwritten.']],
  [
    'raft/figure-7-a',
    [
      'Entries 6 to 7 from term 4 were overwritten on server e.',
      'Entries 4 to 6 from term 2 were overwritten on server f.',
      'Entries 7 to 11 from term 3 were overwritten on server f.',
    ],
  ],
  ['bully/tanenbaum', []],
])('%s says which log entries were overwritten', async (id, sentences) => {
  const { scenario, algorithm } = await loadEntry(id);
  await loadProperties(algorithm.id);
  expect(describeOverwrittenEntries(runToEnd(scenario, algorithm))).toEqual(sentences);
});

it.each(['raft', 'bully'])(
  '%s: the nodes agree on a winner that crashes later',
  async (algorithm) => {
    const commands = [
      { atMs: 0, do: 'timeout', node: 'n4' },
      { atMs: 9, do: 'crash', node: 'n4' },
    ];
    const run = await runScenarioDocument({ algorithm, nodes: 4, timing: 'textbook', commands });
    expect(computeExerciseAnswer(run)).toMatchObject({
      winner: null,
      result: { kind: 'leaderDown', leader: 'n4' },
      noWinnerReason: expect.stringMatching(/^The live nodes agree on \w+ n4, which has crashed\./),
    });
  },
);
