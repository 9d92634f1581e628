/** Combines the client, server and embedded Raft rules into etcd's numbered pseudocode. */
import { getEmbeddedRaftRules } from '../../raft/embedded';
import { buildPseudocode } from '../../../sdk/ruleTable';
import { etcdClientRuleTable } from './clientRules';
import { etcdServerRuleTable } from './serverRules';

export const etcdRuleTable = { ...etcdClientRuleTable, ...etcdServerRuleTable };
export const etcdPseudocodeRules = [...buildPseudocode(etcdRuleTable), ...getEmbeddedRaftRules()];
export type EtcdRuleId = keyof typeof etcdRuleTable;
