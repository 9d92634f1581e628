/** What the swarm must show of ZooKeeper's election: two leaders, and one ahead of whom it elected. */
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
