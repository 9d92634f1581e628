/** The built-in scenarios of all Paxos variants. */
import type { ScenarioPreset } from '../../engine/protocol';
import { paxosLeaseScenarios } from './scenarios/paxosLease';
import { multiPaxosScenarios } from './scenarios/multiPaxos';
import { singleDecreeScenarios } from './scenarios/singleDecree';

export { scenarioTexts } from './presentation/scenarioTexts';

export const scenarios: readonly ScenarioPreset[] = [
  ...singleDecreeScenarios,
  ...multiPaxosScenarios,
  ...paxosLeaseScenarios,
];
