/** The texts of the "What if?" switches, and the captions of their runs, are true of those runs. */
import { expect, it } from 'vitest';
import { explainLeadershipStatus } from '../../narration/cluster-status/explainLeadershipStatus';
import { formatPhrase } from '../../narration/phraseFormat';
import { createTestTranslator } from '../../narration/testing/testTranslator';
import { loadBugs } from '../../scenario/loadBugs';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import type { Session } from '../../session/types';
import { BUG_EXAMPLES } from './bugExamples';

const describeStatus = (run: Session): string =>
  formatPhrase(
    explainLeadershipStatus(run),
    createTestTranslator(run.algorithm.presentation.texts.en),
  );

const listLeaders = ({ world }: Session): readonly (string | null)[] =>
  world.candidates.map((id) => world.node(id).belief.leader);

/** Restarts n2 after it has heard n3's announcement, but before n1 has. */
const restartMiddleNode = (bug: string): Promise<Session> =>
  runScenarioDocument({
    algorithm: 'bully',
    nodes: 3,
    bug,
    network: { delayMs: 5 },
    commands: [
      { atMs: 1, do: 'delay', message: 'n3>n1#1', byMs: 20 },
      { atMs: 12, do: 'crash', node: 'n2' },
      { atMs: 13, do: 'restart', node: 'n2' },
    ],
    untilMs: 3000,
  });

it('without a COORDINATOR timeout, a coordinator exists and one node waits', async () => {
  const run = await restartMiddleNode('no-coordinator-timeout');
  expect(listLeaders(run)).toEqual(['n3', null, 'n3']);
  expect(run.algorithm.bug?.consequence).toBe('A node waits forever for a coordinator');
  expect(describeStatus(run)).toBe('n3 is the leader, but n2 is not following it.');
});

it('without an election on restart, a lower node can become a second coordinator', async () => {
  const run = await restartMiddleNode('no-election-on-restart');
  expect(listLeaders(run)).toEqual(['n2', 'n2', 'n3']);
  expect(run.algorithm.bug?.explanation).toMatch(/lower node .* declares itself coordinator/);
});

it('admits that the correct ZooKeeper rule does not cover a pause', async () => {
  const run = await runScenarioDocument({
    algorithm: 'zookeeper',
    nodes: 2,
    params: { careful: true },
    commands: [{ atMs: 500, do: 'pause', node: 'leader' }],
    untilMs: 2500,
  });
  expect(listLeaders(run)).toEqual(['n1', 'n2']);
  const bugs = await loadBugs('zookeeper');
  expect(bugs.find(({ id }) => id.endsWith('disconnect'))?.prevention).toContain('pauses');
});

it.each([
  ['no-step-down', /was elected leader in term \d+, but n\d also leads/, /believe/],
  ['zookeeper-no-recheck-after-watch', /both believe/, /is the leader, but n\d now also believes/],
])('%s: the violation does not present the second leader as elected', async (bug, why, status) => {
  const run = await runScenarioDocument({ ...BUG_EXAMPLES[bug]?.scenario, bug });
  const { breach } = run.findings().find(({ id }) => id === run.algorithm.bug?.property) ?? {};
  expect(breach?.why).toMatch(why);
  run.seekEvent((breach?.event ?? 0) + 1);
  expect(describeStatus(run)).toMatch(status);
});

it.each(Object.entries(BUG_EXAMPLES))(
  '%s: a winner is said to notify the others only while a message is in flight',
  { tags: ['full'] },
  async (bug, { scenario }) => {
    const run = await runScenarioDocument({ ...scenario, bug });
    const times = new Set(
      Array.from({ length: Math.min(run.trace.length, 150) }, (_, event) =>
        run.trace.timeUs(event),
      ),
    );
    const falseClaims = [...times].filter((us) => {
      run.seekUs(us + 1);
      return describeStatus(run).includes('notifying') && run.flights().length === 0;
    });
    expect(falseClaims).toEqual([]);
  },
);

it('a follower that cuts its log elects a candidate without a committed entry', async () => {
  const deliver = (message: string) => ({ do: 'deliver', message });
  const moves = [
    { do: 'hold' },
    ...['1', '2'].map((value) => ({ do: 'request', node: 'n1', op: { put: ['x', value] } })),
    ...['n1>n2#3', 'n2>n1#2', 'n1>n2#2', 'n1>n3#2'].map(deliver),
    { do: 'timeout', node: 'n3', timer: 'election' },
    ...['n3>n2#1', 'n2>n3#1'].map(deliver),
  ];
  const commands = moves.map((move, at) => ({ atMs: 40 + at, ...move }));
  const scenario = { algorithm: 'raft', nodes: 3, initial: { leader: 'n1' }, commands };
  const findVerdict = async (more: object): Promise<string | undefined> =>
    (await runScenarioDocument({ ...scenario, ...more })).findings().find(({ id }) => id === 'R4')
      ?.verdict;
  expect(await findVerdict({ bug: 'cuts-log-without-conflict' })).toBe('bug');
  expect(await findVerdict({})).toBe('holds');
});
