/**
 * The properties of all Paxos variants. They read only states and messages, never the handlers. P1 to P7 are also listed
 * in PaxosLease runs, but check nothing there.
 */
import { keepsPromises, noConflictingAccept, oneValuePerBallot } from './ballotInvariants';
import { agreement, learnsOnlyChosenValues, validity } from './consensusSafety';
import { acquiresLease } from './lease/liveness';
import { singleBeliever, singleHolder } from './lease/mutualExclusion';
import {
  keepsPromisesAndGrants,
  leaseEndsWithTimer,
  requiresMajority,
  uniqueBallots,
  waitsAfterRestart,
} from './lease/nodeInvariants';
import { progress } from './liveness';

export const properties = [
  agreement,
  validity,
  learnsOnlyChosenValues,
  keepsPromises,
  oneValuePerBallot,
  noConflictingAccept,
  progress,
  singleHolder,
  singleBeliever,
  leaseEndsWithTimer,
  waitsAfterRestart,
  keepsPromisesAndGrants,
  uniqueBallots,
  requiresMajority,
  acquiresLease,
];
