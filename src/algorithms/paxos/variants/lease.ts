/** PaxosLease as a variant of Paxos: a majority lends the lead for a while, and keeps nothing on disk. */
import type { Variant } from '../../../engine/protocol';
import { authority } from '../protocol/lease/authority';
import { leaseFace } from '../presentation/lease/visuals';
import { ELECTION_MESSAGES } from '../protocol/lease/messages';
import { leaseParams, resolveLease } from '../protocol/lease/params';
import { leasePart } from '../protocol/lease/layer';
import { leaseRules } from '../presentation/lease/rules';

export const leaseVariant: Variant = {
  mandate: 'granted',
  // A majority of acceptors must answer.
  quorum: true,
  kinds: { replica: { parts: { paxos: leasePart }, order: ['paxos'] } },
  params: leaseParams,
  resolveParams: resolveLease,
  authority,
  electionMessages: ELECTION_MESSAGES,
  rules: leaseRules,
  face: leaseFace,
};
