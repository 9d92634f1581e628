/**
 * Lists Raft's correctness properties. The checkers read only states and messages, so they are
 * independent of the handlers.
 */
import {
  commitsOnlyOwnTermProperty,
  durableCommitProperty,
  leaderCompletenessProperty,
  appliesOnlyCommittedProperty,
  stateMachineSafetyProperty,
} from './commitSafety';
import { raftMessageCountProperty } from './messageCountProperty';
import {
  electionRestrictionProperty,
  electionSafetyProperty,
  oneVotePerTermProperty,
} from './electionSafety';
import { raftLivenessProperty } from './liveness';
import { leaderAppendOnlyProperty, logMatchingProperty } from './logSafety';
import { safeMembershipChangeProperty, usesLatestConfigurationProperty } from './membershipSafety';
import { checkQuorumProperty, preVoteProperty } from './preVoteCheckQuorumProperties';
import { noStaleReadsProperty } from './noStaleReads';
import { snapshotConsistencyProperty } from './snapshotConsistency';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  electionSafetyProperty,
  leaderAppendOnlyProperty,
  logMatchingProperty,
  leaderCompletenessProperty,
  stateMachineSafetyProperty,
  oneVotePerTermProperty,
  appliesOnlyCommittedProperty,
  commitsOnlyOwnTermProperty,
  durableCommitProperty,
  electionRestrictionProperty,
  raftLivenessProperty,
  raftMessageCountProperty,
  noStaleReadsProperty,
  preVoteProperty,
  checkQuorumProperty,
  usesLatestConfigurationProperty,
  safeMembershipChangeProperty,
  snapshotConsistencyProperty,
];
