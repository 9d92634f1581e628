/**
 * The ZooKeeper recipe as numbered pseudocode. Rules CC to RS describe a candidate, and ST to LE a
 * server. The ensemble's election rules come from the embedded FLE layer.
 */
import type { RuleText } from '../../../engine/protocol';
import { pseudocodeOf } from '../../../sdk/ruleTable';
import { embeddedRules } from '../../zookeeper-fle/embedded';
import { clientRules } from './clientRules';
import { serverRules } from './serverRules';

export const table = { ...clientRules, ...serverRules };
export type ClientRule = keyof typeof clientRules;
export type ServerRule = keyof typeof serverRules;

/**
 * FLE rules that never apply when embedded: scenarios set no initial state for the ensemble, and
 * only its leader is asked to propose.
 */
export const NEVER: readonly string[] = ['ST2', 'RQ2'];

export const rules: readonly RuleText[] = [...pseudocodeOf(table), ...embeddedRules(NEVER)];
