/**
 * Coverage goals for etcd that random trials rarely reach, each with a scenario that reaches it.
 */
import {
  createRejectedPreVoteScenario,
  createStalePreVoteScenario,
  createEntryCommittedByNextLeaderScenario,
} from '../../../fuzz/coverage/embeddedRaftScenarios';
import type { AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';
import { createCrashDuringElectionScenario, createLateProclaimScenario } from './faultExperiments';

export const coverageGoals: AlgorithmCoverageGoals = {
  scenarioOverrides: {
    'rule:PR3': createLateProclaimScenario,
    'restart:outside': createCrashDuringElectionScenario,
    'restart:campaigning': createCrashDuringElectionScenario,
    'restart:storeCandidate': createCrashDuringElectionScenario,
    'rule:raft:PV2': createStalePreVoteScenario('etcd'),
    'rule:raft:PVR4': createRejectedPreVoteScenario('etcd'),
    'rule:raft:C2': createEntryCommittedByNextLeaderScenario('etcd'),
  },
};
