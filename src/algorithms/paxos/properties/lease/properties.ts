/**
 * The properties of PaxosLease. The checkers read only states and messages, and do not run for the
 * other Paxos variants.
 */
import type { Property } from '../../../../properties/types';
import {
  acceptorKeepsPromisesProperty,
  majorityRequiredProperty,
  uniqueBallotsProperty,
  leaseTimerProperty,
  restartWaitProperty,
} from './nodeInvariants';
import { singleSelfBelievedHolderProperty, singleLeaseholderProperty } from './mutualExclusion';
import { leaseLivenessProperty } from './liveness';

export const leaseProperties: readonly Property[] = [
  singleLeaseholderProperty,
  singleSelfBelievedHolderProperty,
  leaseTimerProperty,
  restartWaitProperty,
  acceptorKeepsPromisesProperty,
  uniqueBallotsProperty,
  majorityRequiredProperty,
  leaseLivenessProperty,
];
