/** Coverage goals that random trials rarely reach for Kubernetes, with a scenario that reaches them. */
import type { AlgorithmCoverage } from '../../../fuzz/coverage/types';
import { createApiServerCrashScenario } from './faultExperiments';

export const coverageGoals: AlgorithmCoverage = {
  elsewhere: {
    'rule:TR9': createApiServerCrashScenario,
    'handled:Reset': createApiServerCrashScenario,
  },
};
