/**
 * Ring election behaviors that random fuzzing rarely reaches, each with a scenario that triggers
 * it.
 */
import type { AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';
import { createLatePingScenario } from './faultExperiments';

export const coverageGoals: AlgorithmCoverageGoals = {
  scenarioOverrides: { 'rule:PI3': createLatePingScenario },
};
