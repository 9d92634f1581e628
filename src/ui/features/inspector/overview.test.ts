/** Tests the Overview's leader status and node tables against real runs. */
import { describe, expect, it } from 'vitest';
import {
  loadAllAlgorithmVariants,
  runScenarioDocument,
} from '../../../session/testing/runScenarioDocument';
import { getLeaderStatus } from './leaderStatus';
import { buildNodeTables } from './buildOverviewNodeTables';

const PARTITIONED = {
  nodes: 5,
  initial: { leader: 'n5' },
  commands: [{ atMs: 100, do: 'partition', groups: [['n5'], ['rest']] }],
  untilMs: 3000,
};

describe('the leader status', () => {
  it('names the isolated Raft leader as stale, but only after its successor is elected', async () => {
    const session = await runScenarioDocument({ algorithm: 'raft', ...PARTITIONED });
    const { leaders, stale, unconfirmed } = getLeaderStatus(session);
    expect(leaders).toHaveLength(1);
    expect(leaders[0]?.node).not.toBe('n5');
    expect([stale, unconfirmed]).toMatchObject([[{ node: 'n5' }], []]);
    session.seekUs(50_000);
    expect(getLeaderStatus(session)).toMatchObject({ leaders: [{ node: 'n5' }], stale: [] });
  });

  it('lists both leaders of a split brain in Bully', async () => {
    const { leaders, stale } = getLeaderStatus(
      await runScenarioDocument({ algorithm: 'bully', ...PARTITIONED }),
    );
    expect(leaders.map(({ node }) => node).toSorted()).toEqual(['n4', 'n5']);
    expect(stale).toEqual([]);
  });
});

describe('the node tables', async () => {
  it('keep only the persistent state of a crashed node', async () => {
    const commands = [{ atMs: 1000, do: 'crash', node: 'leader' }];
    const session = await runScenarioDocument({
      algorithm: 'raft',
      nodes: 3,
      commands,
      untilMs: 1001,
    });
    const leader = session.leadershipPeriods[0]?.leader;
    const [table] = buildNodeTables(session);
    expect(table).toMatchObject({ badgeKey: 'badge.term', variables: ['votedFor'] });
    expect(table?.rows.find(({ node }) => !node.up)?.cells).toEqual(['1', leader, '–']);
    expect(table?.rows.find(({ node }) => node.up)?.cells).toEqual(['1', leader, leader]);
  });

  it.each(await loadAllAlgorithmVariants())(
    'show every node and key variable of $name',
    async ({ base }) => {
      const session = await runScenarioDocument({ ...base, nodes: 3, untilMs: 500 });
      const tables = buildNodeTables(session);
      const ids = tables.flatMap(({ rows }) => rows.map(({ node }) => node.id));
      expect(ids.toSorted()).toEqual(session.world.ids.toSorted());
      expect(tables[0]?.hasLeader).toBe(true);
      expect(new Set(tables.flatMap(({ variables }) => variables))).toEqual(
        new Set(session.algorithm.presentation.keyVariables),
      );
    },
  );

  it("show the first simple variables of a workload's nodes", async () => {
    const session = await runScenarioDocument({
      algorithm: 'raft',
      nodes: 3,
      workload: { kind: 'payments' },
      untilMs: 500,
    });
    const bank = buildNodeTables(session).find(({ kind }) => kind === 'bank');
    expect(bank).toMatchObject({ variables: ['maxToken', 'charges'], hasLeader: false });
  });
});
