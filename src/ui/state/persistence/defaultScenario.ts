/**
 * The scenario shown on a first visit: five Raft nodes. With this seed, the first election finishes
 * quickly in one round, so newcomers see the simplest case.
 */
import type { Scenario } from '../../../scenario/types';

export const DEFAULT_SCENARIO: Scenario = { v: 2, algorithm: 'raft', nodes: 5, seed: '7' };
