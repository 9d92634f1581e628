/**
 * The PaxosLease variant: a majority grants leadership for a limited time, and acceptors store
 * nothing on disk.
 */
import type { Variant } from '../../../engine/protocol';
import { authority } from '../protocol/lease/authority';
import { leaseFace } from '../presentation/lease/visuals';
import { ELECTION_MESSAGES } from '../protocol/lease/messages';
import { leaseParams, resolveLease } from '../protocol/lease/params';
import { leasePart } from '../protocol/lease/layer';
import { leaseRules } from '../presentation/lease/rules';

export const leaseVariant: Variant = {
  mandate: 'granted',
  // Acquiring the lease requires replies from a majority of acceptors.
  quorum: true,
  kinds: { replica: { parts: { paxos: leasePart }, order: ['paxos'] } },
  params: leaseParams,
  resolveParams: resolveLease,
  authority,
  electionMessages: ELECTION_MESSAGES,
  rules: leaseRules,
  face: leaseFace,
};
