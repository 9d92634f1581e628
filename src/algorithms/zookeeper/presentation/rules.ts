/**
 * The ZooKeeper recipe as numbered pseudocode. Rules CC to RS describe a candidate, and ST to LE a
 * server. The ensemble's election rules come from the embedded FLE layer.
 */
import type { PseudocodeRule } from '../../../engine/protocol';
import { buildPseudocode } from '../../../sdk/ruleTable';
import { getEmbeddedFleRules } from '../../zookeeper-fle/embedded';
import { zooKeeperClientRuleTable } from './clientRules';
import { zooKeeperServerRuleTable } from './serverRules';

export const zooKeeperRuleTable = { ...zooKeeperClientRuleTable, ...zooKeeperServerRuleTable };
export type ZooKeeperClientRuleId = keyof typeof zooKeeperClientRuleTable;
export type ZooKeeperServerRuleId = keyof typeof zooKeeperServerRuleTable;

/**
 * Rules of the servers' own election that never apply here. Scenarios cannot set the servers'
 * initial state (ST2), and only their leader is asked to propose writes (RQ2).
 */
export const UNREACHABLE_FLE_RULES: readonly string[] = ['ST2', 'RQ2'];

export const zooKeeperPseudocodeRules: readonly PseudocodeRule[] = [
  ...buildPseudocode(zooKeeperRuleTable),
  ...getEmbeddedFleRules(UNREACHABLE_FLE_RULES),
];
