/** PaxosLease as a variant of Paxos: a majority lends the lead for a while, and keeps nothing on disk. */
import type { Variant } from '../../../engine/protocol';
import { authority } from './authority';
import { leaseFace } from './face';
import { ELECTION_MESSAGES } from './messages';
import { leaseParams, resolveLease } from './params';
import { leasePart } from './part';
import { leaseRules } from './rules';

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
