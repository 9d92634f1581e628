/** Scenarios in which a partitioned server rejoins: with PreVote, without it, and during an upgrade to it. */
import type { PresetDefinition, PresetTable } from '../../../sdk/presetTable';
import { createFiveNodeScenario, createPutCommand } from './scenarioBuilders';
import type { ScenarioCommands } from './scenarioBuilders';

/** n5 is partitioned for a while and misses an entry. */
const ISOLATE_AND_REJOIN: ScenarioCommands = [
  { atMs: 300, do: 'partition', groups: [['n5'], ['rest']] },
  createPutCommand(600, 'leader', 'one'),
  { atMs: 1500, do: 'heal' },
  // n5's election timer fires before the next heartbeat arrives.
  { atMs: 1501, do: 'timeout', node: 'n5' },
];

const UPGRADED = { preVote: true, checkQuorum: false };

/**
 * etcd issue 8501. The old version uses CheckQuorum, and the new one PreVote. Only n3 still runs
 * the old version, so its term rises while it is partitioned.
 */
function createUpgradeScenario(ignoreStalePreVote: boolean): PresetDefinition['scenario'] {
  return {
    algorithm: 'raft',
    nodes: [{ id: 'n1', params: UPGRADED }, { id: 'n2', params: UPGRADED }, { id: 'n3' }],
    seed: '1',
    params: { checkQuorum: true, preVoteReading: 'etcd', ignoreStalePreVote },
    initial: { leader: 'n1' },
    commands: [
      { atMs: 200, do: 'partition', groups: [['n3'], ['rest']] },
      createPutCommand(300, 'leader', 'one'),
      { atMs: 1000, do: 'crash', node: 'n3' },
      { atMs: 1100, do: 'set', node: 'n3', params: UPGRADED },
      { atMs: 1200, do: 'restart', node: 'n3' },
      { atMs: 1300, do: 'crash', node: 'n1' },
      { atMs: 1400, do: 'heal' },
    ],
  };
}

export const preVoteScenarios: PresetTable = {
  'returning-server': {
    title: 'Rejoining server without PreVote',
    watch:
      'While n5 is partitioned from the cluster, it keeps starting elections and its term rises. When it rejoins, its high term forces the healthy leader to step down, even though n5 is missing an entry and cannot win.',
    scenario: createFiveNodeScenario({}, ISOLATE_AND_REJOIN),
  },
  'returning-pre-vote': {
    title: 'Rejoining server with PreVote',
    watch:
      'With PreVote, n5 checks whether it could win before starting a new term. It gets no replies during the partition, so it stays in term 1. When it rejoins, the leader is not disrupted.',
    scenario: createFiveNodeScenario({ preVote: true }, ISOLATE_AND_REJOIN),
  },
  'pre-vote-upgrade': {
    title: 'Deadlock after enabling PreVote',
    watch:
      'A rolling restart enables PreVote, as in etcd issue 8501. n3 is upgraded last, with a higher term and a shorter log than n2. When the leader crashes, n2 rejects n3 for its log and n3 ignores n2 for its term, so neither is elected.',
    scenario: createUpgradeScenario(true),
  },
  'pre-vote-upgrade-fixed': {
    title: 'Enabling PreVote without deadlock',
    watch:
      "The same rolling restart, with etcd's fix. n3 rejects n2's PreVote instead of ignoring it. The rejection carries n3's term, so n2 catches up and wins the next election.",
    scenario: createUpgradeScenario(false),
  },
};
