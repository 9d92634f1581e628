/** Scenarios in which a partitioned server rejoins, with and without PreVote. */
import type { PresetTable } from '../../../sdk/presetTable';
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
};
