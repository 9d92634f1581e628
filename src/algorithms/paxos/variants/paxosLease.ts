/**
 * The PaxosLease variant: a majority grants leadership for a limited time, and acceptors store
 * nothing on disk.
 */
import type { VariantOverrides } from '../../../engine/protocol';
import { findLeaseholder } from '../protocol/lease/findLeaseholder';
import { leasePresentation } from '../presentation/lease/visuals';
import { PAXOS_LEASE_ELECTION_MESSAGES } from '../protocol/lease/messages';
import { leaseParamSpecs, resolveLeaseParams } from '../protocol/lease/params';
import { leaseLayer } from '../protocol/lease/handlerTable';
import { leasePseudocodeRules } from '../presentation/lease/rules';

export const paxosLeaseVariant: VariantOverrides = {
  leadershipRule: 'granted',
  // Acquiring the lease requires replies from a majority of acceptors.
  quorum: true,
  kinds: { replica: { parts: { paxos: leaseLayer }, order: ['paxos'] } },
  params: leaseParamSpecs,
  resolveParams: resolveLeaseParams,
  authority: findLeaseholder,
  electionMessages: PAXOS_LEASE_ELECTION_MESSAGES,
  rules: leasePseudocodeRules,
  presentation: leasePresentation,
};
