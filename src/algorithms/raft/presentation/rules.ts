/**
 * Collects all Raft rules as numbered pseudocode. The rules from Figure 2 of the paper come first,
 * followed by those of the additional features.
 */
import { buildPseudocode } from '../../../sdk/ruleTable';
import { membershipRules } from './membershipRules';
import { checkQuorumAndLeaseRules } from './checkQuorumAndLeaseRules';
import { raftElectionRules } from './electionRules';
import { preVoteRules } from './preVoteRules';
import { clientReadRules } from './clientReadRules';
import { replicationRules } from './replicationRules';
import { snapshotRules } from './snapshotRules';
import { leadershipTransferRules } from './leadershipTransferRules';

export const raftRuleTable = {
  ...raftElectionRules,
  ...replicationRules,
  ...preVoteRules,
  ...checkQuorumAndLeaseRules,
  ...clientReadRules,
  ...leadershipTransferRules,
  ...membershipRules,
  ...snapshotRules,
};
export type RaftRuleId = keyof typeof raftRuleTable;

export const raftPseudocodeRules = buildPseudocode(raftRuleTable);
