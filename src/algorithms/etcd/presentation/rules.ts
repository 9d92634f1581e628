/** Combines the client, server and embedded Raft rules into etcd's numbered pseudocode. */
import { embeddedRules } from '../../raft/embedded';
import { pseudocodeOf } from '../../../sdk/ruleTable';
import { clientRules } from './clientRules';
import { storeRules } from './storeRules';

export const table = { ...clientRules, ...storeRules };
export const rules = [...pseudocodeOf(table), ...embeddedRules()];
export type EtcdRule = keyof typeof table;
