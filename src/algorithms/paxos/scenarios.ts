/** The built-in scenarios of all Paxos variants. */
import type { Preset } from '../../engine/protocol';
import { leasePresets } from './scenarios/lease';
import { multiPresets } from './scenarios/multi';
import { singlePresets } from './scenarios/single';

export { presetTexts } from './presentation/scenarioTexts';

export const presets: readonly Preset[] = [...singlePresets, ...multiPresets, ...leasePresets];
