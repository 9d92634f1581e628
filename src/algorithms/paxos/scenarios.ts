/** The built-in scenarios of all Paxos variants. */
import type { ScenarioPreset } from '../../engine/protocol';
import { paxosLeaseScenarios } from './scenarios/lease';
import { multiPaxosScenarios } from './scenarios/multi';
import { singleDecreeScenarios } from './scenarios/single';

export { scenarioTexts } from './presentation/scenarioTexts';

export const scenarios: readonly ScenarioPreset[] = [
  ...singleDecreeScenarios,
  ...multiPaxosScenarios,
  ...paxosLeaseScenarios,
];
