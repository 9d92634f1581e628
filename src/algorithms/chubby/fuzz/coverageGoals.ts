/** Chubby coverage goals that random swarm runs rarely reach, with scenarios that reach them. */
import type { AlgorithmCoverage } from '../../../fuzz/coverage/types';
import { createEarlyClientCrashScenario } from './faultExperiments';

export const coverageGoals: AlgorithmCoverage = {
  elsewhere: {
    'restart:outside': createEarlyClientCrashScenario,
  },
};
