/**
 * The safety and liveness properties of ZooKeeper FLE, loaded by algorithm ID. The checkers read
 * only states and messages and do not depend on the handlers.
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
