/** Where the swarm hardly ever comes to by chance with etcd, and what leads there. */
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
