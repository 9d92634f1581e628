/**
 * The safety and liveness properties of ZooKeeper FLE, loaded by algorithm ID. The checkers read
 * only states and messages and do not depend on the handlers.
 */
import {
  activatedByQuorum,
  oneAckPerEpoch,
  oneLeaderPerEpoch,
  epochsNeverDecrease,
} from './epochs';
import { bestVoteWithQuorum, joinsOnlyConfirmedLeader, waitsForBetterVotes } from './elections';
import { eventualStableLeader } from './liveness';
import {
  leaderCompleteness,
  totalOrder,
  commitsNeverRolledBack,
  commitRequiresQuorum,
} from './logs';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  oneLeaderPerEpoch,
  epochsNeverDecrease,
  oneAckPerEpoch,
  activatedByQuorum,
  bestVoteWithQuorum,
  joinsOnlyConfirmedLeader,
  waitsForBetterVotes,
  leaderCompleteness,
  totalOrder,
  commitsNeverRolledBack,
  commitRequiresQuorum,
  eventualStableLeader,
];
