/**
 * Ring coverage goals that random fuzzing rarely reaches, each with a scenario that does reach it.
 */
import type { AlgorithmCoverage } from '../../../fuzz/coverage/types';
import { createLatePingScenario } from './faultExperiments';

export const coverageGoals: AlgorithmCoverage = {
  elsewhere: { 'rule:PI3': createLatePingScenario },
};
