/**
 * Swarm coverage goals for ZooKeeper FLE: two simultaneous leaders, and a follower whose log is
 * ahead of the elected server's.
 */
import { sight, together } from '../../../fuzz/coverage/lookouts';
import type { Sights } from '../../../fuzz/coverage/types';
import { aheadOfElected, oldLeaderIsSlow } from './faultExperiments';

export const sights: Sights = {
  lookouts: [together],
  own: [
    sight('two-leaders', 'Two simultaneous leaders in different epochs, caused by a slow clock', {
      where: oldLeaderIsSlow,
    }),
  ],
  elsewhere: { 'rule:AE2': aheadOfElected },
};
