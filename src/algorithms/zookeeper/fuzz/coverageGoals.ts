/** Where the swarm hardly ever comes to by chance with the ZooKeeper recipe, and what leads there. */
import type { Sights } from '../../../fuzz/coverage/types';
import { crashesElecting, hardTimes, movedMidway } from './faultExperiments';

export const sights: Sights = {
  elsewhere: {
    'rule:WR3': movedMidway,
    'rule:fle:AE2': hardTimes,
    'restart:looking': crashesElecting,
    'restart:joining': crashesElecting,
    'restart:elected': crashesElecting,
  },
};
