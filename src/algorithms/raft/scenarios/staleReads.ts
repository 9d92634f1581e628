/** Scenarios that show how a stale leader handles a read in different read modes. */
import type { PresetTable } from '../../../sdk/presetTable';
import { createFiveNodeScenario, createGetCommand, createPutCommand } from './scenarioBuilders';
import type { ScenarioCommands } from './scenarioBuilders';

/**
 * The old leader is partitioned with one follower. The majority writes a new value, and then the
 * old leader receives a read.
 */
const READ_FROM_STALE_LEADER: ScenarioCommands = [
  createPutCommand(200, 'n1', 'old'),
  { atMs: 400, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
  createPutCommand(1300, 'leader', 'new'),
  createGetCommand(1500, 'n1'),
  { atMs: 2000, do: 'heal' },
];

export const staleReadScenarios: PresetTable = {
  'stale-read': {
    title: 'Stale read from a former leader',
    watch:
      'The majority side has elected a new leader and written x = new. n1 still believes it is the leader, so it serves a read of x from its local state and returns “old”. The log is correct, but the client has received a stale value.',
    scenario: createFiveNodeScenario({ reads: 'leader' }, READ_FROM_STALE_LEADER),
  },
  'read-index': {
    title: 'Preventing stale reads with ReadIndex',
    watch:
      'With ReadIndex, n1 sends a round of heartbeats and waits for a majority to reply before it serves a read. It cannot reach a majority, so it never responds, and it steps down when the partition heals. The new leader passes the same check and returns “new”.',
    scenario: createFiveNodeScenario({ reads: 'readIndex' }, [
      ...READ_FROM_STALE_LEADER.slice(0, -1),
      createGetCommand(1600, 'leader'),
      { atMs: 2000, do: 'heal' },
    ]),
  },
  'lease-read': {
    title: 'Lease-based reads',
    watch:
      'The ring around n1 shows its lease, which is renewed whenever a majority acknowledges a round of heartbeats. While the lease is valid, n1 serves reads immediately. After the partition, the lease expires and n1 steps down before another node can be elected, so it rejects the next read.',
    scenario: createFiveNodeScenario({ reads: 'lease', leaderLease: true }, [
      createPutCommand(200, 'n1', 'old'),
      createGetCommand(300, 'n1'),
      ...READ_FROM_STALE_LEADER.slice(1),
      createGetCommand(2500, 'leader'),
    ]),
  },
};
