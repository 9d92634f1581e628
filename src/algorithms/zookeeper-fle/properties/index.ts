/**
 * The safety and liveness properties of ZooKeeper FLE, loaded by algorithm ID. The checkers read
 * only states and messages and do not depend on the handlers.
 */
import {
  leaderActivatedByQuorumProperty,
  oneAckPerEpochProperty,
  oneLeaderPerEpochProperty,
  epochsNeverDecreaseProperty,
} from './epochSafety';
import {
  bestVoteWithQuorumProperty,
  joinsOnlyConfirmedLeaderProperty,
  waitsForBetterVotesProperty,
} from './leaderDecisionProperties';
import { eventualStableLeaderProperty } from './liveness';
import {
  leaderCompletenessProperty,
  transactionTotalOrderProperty,
  commitsNeverRolledBackProperty,
  commitRequiresQuorumProperty,
} from './logSafety';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  oneLeaderPerEpochProperty,
  epochsNeverDecreaseProperty,
  oneAckPerEpochProperty,
  leaderActivatedByQuorumProperty,
  bestVoteWithQuorumProperty,
  joinsOnlyConfirmedLeaderProperty,
  waitsForBetterVotesProperty,
  leaderCompletenessProperty,
  transactionTotalOrderProperty,
  commitsNeverRolledBackProperty,
  commitRequiresQuorumProperty,
  eventualStableLeaderProperty,
];
