/** Tests the final state of the nodes in a run summary. */
import { expect, it } from 'vitest';
import { buildRunSummary } from './runSummary';
import { runScenarioDocument } from './testing/runScenarioDocument';

it('reports the logs, votes and members of a Raft cluster', async () => {
  const session = await runScenarioDocument({
    algorithm: 'raft',
    nodes: 3,
    initial: { leader: 'n1', logs: { n1: [1, 2], n3: [1] }, down: ['n3'] },
    untilMs: 300,
  });
  const { n2, n3 } = buildRunSummary(session).finalState;
  expect(n2).toMatchObject({
    up: true,
    role: 'follower',
    variables: { currentTerm: 2, votedFor: 'n1', members: 'n1, n2, n3' },
    log: {
      entries: [
        { index: 1, term: 1, committed: true },
        { index: 2, term: 2, committed: true },
      ],
    },
  });
  expect(n3).toMatchObject({ up: false, role: 'down', log: { lastIndex: 1 } });
});

it.each([
  { algorithm: 'raft' },
  { algorithm: 'zookeeper-fle' },
  { algorithm: 'paxos', params: { variant: 'multi' } },
])('lists only the end of a long log: %j', async (base) => {
  const logs = { n1: Array.from({ length: 2000 }, () => 1) };
  const session = await runScenarioDocument({ ...base, nodes: 1, initial: { logs }, untilMs: 1 });
  const { n1 } = buildRunSummary(session).finalState;
  expect(n1?.log?.entries.map(({ index }) => index)).toEqual(
    Array.from({ length: 100 }, (_, i) => 1901 + i),
  );
  expect(JSON.stringify(n1).length).toBeLessThan(10_000);
});
