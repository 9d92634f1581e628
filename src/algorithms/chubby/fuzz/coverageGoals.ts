/** Chubby coverage goals that random swarm runs rarely reach, with scenarios that reach them. */
import type { AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';
import { createEarlyClientCrashScenario } from './faultExperiments';

export const coverageGoals: AlgorithmCoverageGoals = {
  scenarioOverrides: {
    'restart:outside': createEarlyClientCrashScenario,
  },
};
