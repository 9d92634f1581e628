/**
 * Paxos: agreement by ballots and majorities. Three variants: the single decree, where the value is the node
 * that leads, Multi-Paxos with a distinguished leader, and PaxosLease. Start reading at `single/part.ts`; what they
 * promise and what not is in README.md.
 */
import type { Algorithm } from '../../engine/protocol';
import { guardsOf } from '../../sdk/ruleTable';
import { leaseTable } from './presentation/lease/rules';
import { multiTable } from './presentation/multi/rules';
import { singleTable } from './presentation/single/rules';
import { leaseVariant } from './variants/lease';
import { multiVariant } from './variants/multi';
import { singleVariant } from './variants/single';

/** That it does not recover is the single decree's alone. */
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
