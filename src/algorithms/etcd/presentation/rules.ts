/** Combines the client, server and embedded Raft rules into etcd's numbered pseudocode. */
import { getEmbeddedRules } from '../../raft/embedded';
import { buildPseudocode } from '../../../sdk/ruleTable';
import { clientRules } from './clientRules';
import { storeRules } from './storeRules';

export const etcdRuleTable = { ...clientRules, ...storeRules };
export const etcdRules = [...buildPseudocode(etcdRuleTable), ...getEmbeddedRules()];
export type EtcdRule = keyof typeof etcdRuleTable;
