/** CheckQuorum scenarios, based on one-way link failures. */
import type { PresetTable } from '../../../sdk/presetTable';
import { createFiveNodeScenario, createPutCommand } from './scenarioBuilders';
import type { ScenarioCommands } from './scenarioBuilders';

/** n2 can send messages but cannot receive any. */
const CUT_FOLLOWER_INBOUND: ScenarioCommands = [
  { atMs: 300, do: 'cut', from: ['n1', 'n3', 'n4', 'n5'], to: 'n2', oneWay: true },
  { atMs: 3000, do: 'heal' },
];

export const checkQuorumScenarios: PresetTable = {
  'one-way-link': {
    title: 'One-way link failure',
    watch:
      'n2 can send messages but cannot receive any. It keeps starting elections with higher terms, and each one forces the current leader to step down. The cluster has no stable leader until the links are restored.',
    scenario: createFiveNodeScenario({}, CUT_FOLLOWER_INBOUND),
  },
  'one-way-link-checked': {
    title: 'One-way link failure with CheckQuorum',
    watch:
      "n2 can send messages but cannot receive any. With CheckQuorum, nodes that have recently heard from the leader ignore n2's vote requests, so n1 remains the leader. When the links are restored, n2's high term causes a single election.",
    scenario: createFiveNodeScenario({ checkQuorum: true }, CUT_FOLLOWER_INBOUND),
  },
  'deaf-leader': {
    title: 'Leader that cannot receive messages',
    watch:
      "n1's heartbeats arrive, but the replies do not. Without CheckQuorum, the other nodes would follow n1 forever and nothing would be committed. With CheckQuorum, n1 notices that it has lost contact with the majority and steps down, and the others elect a working leader.",
    scenario: createFiveNodeScenario({ checkQuorum: true }, [
      { atMs: 300, do: 'cut', from: ['n2', 'n3', 'n4', 'n5'], to: 'n1', oneWay: true },
      createPutCommand(320, 'n1', 'one'),
      { atMs: 2000, do: 'heal' },
    ]),
  },
};
