/**
 * Rare situations that randomized tests of ZooKeeper FLE must reach: two simultaneous leaders, and
 * a follower whose log is ahead of the elected server's.
 */
import {
  createCoverageGoal,
  twoLeadersCoverageObserver,
} from '../../../fuzz/coverage/coverageObserverHelpers';
import type { AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';
import { createPrematureElectionScenario, createSlowLeaderClockScenario } from './faultExperiments';

export const coverageGoals: AlgorithmCoverageGoals = {
  observers: [twoLeadersCoverageObserver],
  goals: [
    createCoverageGoal(
      'two-leaders',
      'Two simultaneous leaders in different epochs, caused by a slow clock',
      { where: createSlowLeaderClockScenario },
    ),
  ],
  scenarioOverrides: { 'rule:AE2': createPrematureElectionScenario },
};
