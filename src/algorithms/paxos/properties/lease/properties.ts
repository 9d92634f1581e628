/**
 * The properties of PaxosLease. The checkers read only states and messages, and do not run for the
 * other Paxos variants.
 */
import type { Property } from '../../../../properties/types';
import {
  acceptorKeepsPromisesProperty,
  leaseRequiresMajorityProperty,
  uniqueBallotsProperty,
  leaseEndsWithTimerProperty,
  acceptorWaitsAfterRestartProperty,
} from './nodeInvariants';
import { singleSelfBelievedHolderProperty, singleLeaseholderProperty } from './mutualExclusion';
import { leaseLivenessProperty } from './liveness';

export const leaseProperties: readonly Property[] = [
  singleLeaseholderProperty,
  singleSelfBelievedHolderProperty,
  leaseEndsWithTimerProperty,
  acceptorWaitsAfterRestartProperty,
  acceptorKeepsPromisesProperty,
  uniqueBallotsProperty,
  leaseRequiresMajorityProperty,
  leaseLivenessProperty,
];
