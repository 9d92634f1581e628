/**
 * All Raft rules as numbered pseudocode, in display order: Figure 2 of the paper, then the features
 * that are optional or run on request.
 */
import { pseudocodeOf } from '../../../sdk/ruleTable';
import { changingRules } from './changingRules';
import { contactRules } from './contactRules';
import { electionRules } from './electionRules';
import { preVoteRules } from './preVoteRules';
import { readsRules } from './readsRules';
import { replicationRules } from './replicationRules';
import { snapshotRules } from './snapshotRules';
import { transferRules } from './transferRules';

export const table = {
  ...electionRules,
  ...replicationRules,
  ...preVoteRules,
  ...contactRules,
  ...readsRules,
  ...transferRules,
  ...changingRules,
  ...snapshotRules,
};
export type RaftRule = keyof typeof table;

export const rules = pseudocodeOf(table);
