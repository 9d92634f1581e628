/**
 * The rules as numbered pseudocode. CC to RS: a candidate, its session and the recipe; ST to LE: a server. Those
 * of the servers' own election come from the embedded part.
 */
import type { RuleText } from '../../../engine/protocol';
import { pseudocodeOf } from '../../../sdk/ruleTable';
import { embeddedRules } from '../../zookeeper-fle/embedded';
import { clientRules } from './clientRules';
import { serverRules } from './serverRules';

export const table = { ...clientRules, ...serverRules };
export type ClientRule = keyof typeof clientRules;
export type ServerRule = keyof typeof serverRules;

/** What a host never comes to: nobody seats an ensemble, and only its leader is asked to propose. */
export const NEVER: readonly string[] = ['ST2', 'RQ2'];

export const rules: readonly RuleText[] = [...pseudocodeOf(table), ...embeddedRules(NEVER)];
