/**
 * Paxos: consensus through ballots and majorities. The variants are single-decree Paxos (the chosen
 * value is the leader), Multi-Paxos with a distinguished leader, and PaxosLease. Start with the
 * single-decree protocol layer. The README lists the guarantees and limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import { leaseRuleTable } from './presentation/lease/rules';
import { multiPaxosRuleTable } from './presentation/multi/rules';
import { singleDecreeRuleTable } from './presentation/single/rules';
import { paxosLeaseVariant } from './variants/paxosLease';
import { multiPaxosVariant } from './variants/multiPaxos';
import { singleDecreeVariant } from './variants/singleDecree';

/** These settings apply only to single-decree Paxos, so the other variants must not inherit them. */
const { recovers: _, textbookTiming: _timing, ...shared } = singleDecreeVariant;

export const algorithm: Algorithm = {
  id: 'paxos',
  version: 2,
  idea: 'A proposer collects promises from a majority, then asks a majority to accept a value.',
  variantNames: ['single', 'multi', 'lease'],
  variants: { single: singleDecreeVariant, multi: multiPaxosVariant, lease: paxosLeaseVariant },
  ...shared,
  candidates: 'replica',
  guards: buildRuleConditionEvaluators({
    ...singleDecreeRuleTable,
    ...multiPaxosRuleTable,
    ...leaseRuleTable,
  }),
};
