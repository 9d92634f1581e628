/** Tests the Overview's node tables against real runs. */
import { describe, expect, it } from 'vitest';
import {
  loadAllAlgorithmVariants,
  runScenarioDocument,
} from '../../../../session/testing/runScenarioDocument';
import { buildNodeTables } from './buildOverviewNodeTables';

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
