/**
 * All Raft rules as numbered pseudocode, in display order: Figure 2 of the paper, then the features
 * that are optional or run on request.
 */
import { buildPseudocode } from '../../../sdk/ruleTable';
import { membershipRules } from './membershipRules';
import { checkQuorumAndLeaseRules } from './checkQuorumRules';
import { electionRules } from './electionRules';
import { preVoteRules } from './preVoteRules';
import { readRules } from './readRules';
import { replicationRules } from './replicationRules';
import { snapshotRules } from './snapshotRules';
import { transferRules } from './transferRules';

export const ruleTable = {
  ...electionRules,
  ...replicationRules,
  ...preVoteRules,
  ...checkQuorumAndLeaseRules,
  ...readRules,
  ...transferRules,
  ...membershipRules,
  ...snapshotRules,
};
export type RaftRule = keyof typeof ruleTable;

export const pseudocodeRules = buildPseudocode(ruleTable);
