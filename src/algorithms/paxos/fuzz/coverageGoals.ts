/** Paxos behaviors that random fuzzing rarely reaches, each with a scenario that triggers it. */
import type { AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';
import {
  createLateAcceptScenario,
  createCrashBetweenPhasesScenario,
  createIgnoredStaleLeaderScenario,
} from './faultExperiments';
import {
  createCrashWhileProposingScenario,
  createReleaseDuringExtensionScenario,
} from './leaseFaultExperiments';

export const coverageGoals: AlgorithmCoverageGoals = {
  scenarioOverrides: {
    'rule:AC3': createLateAcceptScenario,
    'rule:MAC3': createIgnoredStaleLeaderScenario,
    'restart:accepting': createCrashBetweenPhasesScenario,
    'rule:LAC5': createReleaseDuringExtensionScenario,
    'rule:LAC6': createReleaseDuringExtensionScenario,
    'rule:LLN4': createReleaseDuringExtensionScenario,
    'rule:LRE1': createReleaseDuringExtensionScenario,
    'rule:LRE2': createReleaseDuringExtensionScenario,
    'handled:Release': createReleaseDuringExtensionScenario,
    'restart:proposing': createCrashWhileProposingScenario,
  },
};
