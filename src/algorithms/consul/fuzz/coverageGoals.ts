/** Consul coverage goals that random trials rarely reach, each with a scenario that reaches it. */
import { refusedByAll, termsBehind, writtenBefore } from '../../../fuzz/coverage/raftInside';
import type { Sights } from '../../../fuzz/coverage/types';
import { crashesStanding, hearsOfLoss } from './faultExperiments';

export const sights: Sights = {
  elsewhere: {
    'rule:LK6': hearsOfLoss,
    'restart:storeCandidate': crashesStanding,
    'rule:raft:PV2': termsBehind('consul'),
    'rule:raft:PVR4': refusedByAll('consul'),
    'rule:raft:C2': writtenBefore('consul'),
  },
};
