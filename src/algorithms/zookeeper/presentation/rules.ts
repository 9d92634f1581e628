/**
 * The ZooKeeper recipe as numbered pseudocode. Rules CC to RS describe a candidate, and ST to LE a
 * server. The ensemble's election rules come from the embedded FLE layer.
 */
import { clientRules } from './clientRules';
import { serverRules } from './serverRules';

export const rules = { ...clientRules, ...serverRules };
