/**
 * Coverage goals of the ZooKeeper recipe that random swarm runs rarely reach, with scenarios that
 * do reach them.
 */
import type { AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';
import {
  createDelayedWriteScenario,
  createElectionCrashScenario,
  createUnreliableEnsembleScenario,
} from './faultExperiments';

export const coverageGoals: AlgorithmCoverageGoals = {
  scenarioOverrides: {
    'rule:WR3': createDelayedWriteScenario,
    'rule:fle:AE2': createUnreliableEnsembleScenario,
    'restart:looking': createElectionCrashScenario,
    'restart:joining': createElectionCrashScenario,
    'restart:elected': createElectionCrashScenario,
  },
};
