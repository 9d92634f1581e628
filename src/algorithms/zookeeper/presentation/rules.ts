/**
 * The ZooKeeper recipe as numbered pseudocode. Rules CC to RS describe a candidate, and ST to LE a
 * server. The ensemble's election rules come from the embedded FLE layer.
 */
import type { PseudocodeRule } from '../../../engine/protocol';
import { buildPseudocode } from '../../../sdk/ruleTable';
import { getEmbeddedRules } from '../../zookeeper-fle/embedded';
import { clientRules } from './clientRules';
import { serverRules } from './serverRules';

export const ruleTable = { ...clientRules, ...serverRules };
export type ClientRule = keyof typeof clientRules;
export type ServerRule = keyof typeof serverRules;

/**
 * FLE rules that never apply when embedded: scenarios set no initial state for the ensemble, and
 * only its leader is asked to propose.
 */
export const UNREACHABLE_FLE_RULES: readonly string[] = ['ST2', 'RQ2'];

export const rules: readonly PseudocodeRule[] = [
  ...buildPseudocode(ruleTable),
  ...getEmbeddedRules(UNREACHABLE_FLE_RULES),
];
