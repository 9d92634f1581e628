/**
 * The properties of PaxosLease. The checkers read only states and messages, and do not run for the
 * other Paxos variants.
 */
import type { Property } from '../../../../properties/types';
import {
  acceptorRules,
  majorities,
  oneProposal,
  ownTimerRules,
  silentAfterRestart,
} from './conduct';
import { oneBeliever, oneLease } from './holders';
import { soonHeld } from './progress';

export const leaseProperties: readonly Property[] = [
  oneLease,
  oneBeliever,
  ownTimerRules,
  silentAfterRestart,
  acceptorRules,
  oneProposal,
  majorities,
  soonHeld,
];
