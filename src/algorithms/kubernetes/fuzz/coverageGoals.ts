/** Coverage goals that random trials rarely reach for Kubernetes, with a scenario that reaches them. */
import type { AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';
import { createApiServerCrashScenario } from './faultExperiments';

export const coverageGoals: AlgorithmCoverageGoals = {
  scenarioOverrides: {
    'rule:TR9': createApiServerCrashScenario,
    'handled:Reset': createApiServerCrashScenario,
  },
};
