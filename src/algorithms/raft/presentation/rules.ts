/**
 * Raft as numbered pseudocode, with conditions and captions. The rules from Figure 2 of the paper come
 * first, followed by those of the optional features.
 */
import type { RuleConditionValues } from '../../../engine/protocol';
import { getMajoritySize } from '../../shared/quorum';
import { checkQuorumAndLeaseRules } from './rules/checkQuorumAndLease';
import { electionRules } from './rules/election';
import { membershipRules } from './rules/membership';
import { preVoteRules } from './rules/preVote';
import { readRules } from './rules/reads';
import { replicationRules } from './rules/replication';
import { snapshotRules } from './rules/snapshots';
import { transferRules } from './rules/transfer';
import type { RuleStep } from './rules/types';

export const rules = {
  ...electionRules,
  ...replicationRules,
  ...preVoteRules,
  ...checkQuorumAndLeaseRules,
  ...readRules,
  ...transferRules,
  ...membershipRules,
  ...snapshotRules,
};

/** Returns the values for the `{{placeholders}}` that any Raft caption may use. */
export function getCaptionValues({ after }: RuleStep): RuleConditionValues {
  const { voters, old } = after.members;
  return {
    term: after.stable.currentTerm,
    voters: voters.length,
    majority: getMajoritySize(voters.length),
    isJoint: old !== null,
  };
}
