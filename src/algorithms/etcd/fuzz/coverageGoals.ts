/**
 * Coverage goals for etcd that random trials rarely reach, each with a scenario that reaches it.
 */
import { refusedByAll, termsBehind, writtenBefore } from '../../../fuzz/coverage/raftInside';
import type { Sights } from '../../../fuzz/coverage/types';
import { crashesStanding, proclaimsTooLate } from './faultExperiments';

export const sights: Sights = {
  elsewhere: {
    'rule:PR3': proclaimsTooLate,
    'restart:outside': crashesStanding,
    'restart:campaigning': crashesStanding,
    'restart:storeCandidate': crashesStanding,
    'rule:raft:PV2': termsBehind('etcd'),
    'rule:raft:PVR4': refusedByAll('etcd'),
    'rule:raft:C2': writtenBefore('etcd'),
  },
};
