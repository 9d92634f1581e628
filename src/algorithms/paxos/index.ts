/**
 * Paxos: consensus through ballots and majorities. The variants are single-decree Paxos (the chosen
 * value is the leader), Multi-Paxos with a distinguished leader, and PaxosLease. Start with the
 * single-decree protocol layer. The README lists the guarantees and limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { guardsOf } from '../../sdk/ruleTable';
import { leaseTable } from './presentation/lease/rules';
import { multiTable } from './presentation/multi/rules';
import { singleTable } from './presentation/single/rules';
import { leaseVariant } from './variants/lease';
import { multiVariant } from './variants/multi';
import { singleVariant } from './variants/single';

/**
 * `recovers: false` applies only to single-decree Paxos, so the other variants must not inherit it.
 */
const { recovers: _, ...shared } = singleVariant;

export const algorithm: Algorithm = {
  id: 'paxos',
  version: 1,
  idea: 'A proposer collects promises from a majority, then asks a majority to accept a value.',
  variantNames: ['single', 'multi', 'lease'],
  variants: { single: singleVariant, multi: multiVariant, lease: leaseVariant },
  ...shared,
  candidates: 'replica',
  guards: guardsOf({ ...singleTable, ...multiTable, ...leaseTable }),
};
