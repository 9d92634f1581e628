/**
 * The checked properties of Raft, loaded by algorithm ID. The checkers read only states and
 * messages and do not depend on the handlers.
 */
import {
  commitsOnlyOwnTermProperty,
  durableCommitProperty,
  leaderCompletenessProperty,
  appliesOnlyCommittedProperty,
  stateMachineSafetyProperty,
} from './commits';
import { messageCountProperty } from './messageCounts';
import {
  electionRestrictionProperty,
  electionSafetyProperty,
  oneVotePerTermProperty,
} from './elections';
import { raftLivenessProperty } from './liveness';
import { leaderAppendOnlyProperty, logMatchingProperty } from './logs';
import { safeMembershipChangeProperty, latestConfigurationProperty } from './membership';
import { checkQuorumProperty, preVoteProperty } from './preVoteAndCheckQuorum';
import { noStaleReadsProperty } from './reads';
import { snapshotConsistencyProperty } from './snapshots';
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
  messageCountProperty,
  noStaleReadsProperty,
  preVoteProperty,
  checkQuorumProperty,
  latestConfigurationProperty,
  safeMembershipChangeProperty,
  snapshotConsistencyProperty,
];
