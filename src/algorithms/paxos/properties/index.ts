/**
 * Safety and liveness properties of single-decree Paxos, Multi-Paxos and PaxosLease, loaded by
 * algorithm ID. The checkers read only states and messages and are independent of the handlers.
 */
import { agreementProperty, learnsOnlyChosenValuesProperty, validityProperty } from './agreement';
import { noConflictingAcceptProperty, oneValuePerBallotProperty } from './ballots';
import { leaseProperties } from './lease/properties';
import { paxosLivenessProperty } from './progress';
import { promisesKeptProperty } from './promises';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  agreementProperty,
  validityProperty,
  learnsOnlyChosenValuesProperty,
  promisesKeptProperty,
  oneValuePerBallotProperty,
  noConflictingAcceptProperty,
  paxosLivenessProperty,
  ...leaseProperties,
];
