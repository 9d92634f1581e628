/**
 * Chubby's rule table: pseudocode, conditions and captions. The handlers decide which rules apply.
 * Rules VR to WR cover voting and replication, which the paper leaves to its consensus protocol; TK
 * to CL come from the paper.
 */
import type { RuleTable } from '../../../sdk/ruleTable';
import { clientRules } from './rules/client';
import { masterRules } from './rules/master';
import { replicaRules } from './rules/replica';

export const rules: RuleTable = { ...replicaRules, ...masterRules, ...clientRules };
