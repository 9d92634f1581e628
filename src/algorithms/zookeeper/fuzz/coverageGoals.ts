/**
 * Coverage goals of the ZooKeeper recipe that random swarm runs rarely reach, with scenarios that
 * do reach them.
 */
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
