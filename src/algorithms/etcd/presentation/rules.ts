/**
 * etcd's election as numbered pseudocode: what clients do, what the store does; Raft's own rules follow under
 * their part path.
 */
import { embeddedRules } from '../../raft/embedded';
import { pseudocodeOf } from '../../../sdk/ruleTable';
import { clientRules } from './clientRules';
import { storeRules } from './storeRules';

export const table = { ...clientRules, ...storeRules };
export const rules = [...pseudocodeOf(table), ...embeddedRules()];
export type EtcdRule = keyof typeof table;
