/**
 * What must hold of ZooKeeper's election, found by the id of the algorithm. The checkers know its states
 * and messages and nothing of its handlers; they stand beside, by what they look at.
 */
import { activatedByQuorum, oneAckPerEpoch, oneLeaderPerEpoch, risingEpochs } from './epochs';
import { bestOfQuorum, leaderWasHeard, waitedForBetter } from './elections';
import { liveness } from './liveness';
import { leaderCompleteness, oneOrder, sameCommits, storedByQuorum } from './logs';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  oneLeaderPerEpoch,
  risingEpochs,
  oneAckPerEpoch,
  activatedByQuorum,
  bestOfQuorum,
  leaderWasHeard,
  waitedForBetter,
  leaderCompleteness,
  oneOrder,
  sameCommits,
  storedByQuorum,
  liveness,
];
