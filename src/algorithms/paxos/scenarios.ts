/** The built-in scenarios of all Paxos variants. */
import type { Preset } from '../../engine/protocol';
import { leasePresets } from './scenarios/lease';
import { multiPaxosPresets } from './scenarios/multi';
import { singleDecreePresets } from './scenarios/single';

export { scenarioTexts } from './presentation/scenarioTexts';

export const scenarios: readonly Preset[] = [
  ...singleDecreePresets,
  ...multiPaxosPresets,
  ...leasePresets,
];
