/** Consul coverage goals that random trials rarely reach, each with a scenario that reaches it. */
import {
  createRejectedPreVoteScenario,
  createStalePreVoteScenario,
  createEntryCommittedByNextLeaderScenario,
} from '../../../fuzz/coverage/embeddedRaftScenarios';
import type { AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';
import {
  createCrashDuringElectionScenario,
  createLockLossNotificationScenario,
} from './faultExperiments';

export const coverageGoals: AlgorithmCoverageGoals = {
  scenarioOverrides: {
    'rule:LK6': createLockLossNotificationScenario,
    'restart:storeCandidate': createCrashDuringElectionScenario,
    'rule:raft:PV2': createStalePreVoteScenario('consul'),
    'rule:raft:PVR4': createRejectedPreVoteScenario('consul'),
    'rule:raft:C2': createEntryCommittedByNextLeaderScenario('consul'),
  },
};
