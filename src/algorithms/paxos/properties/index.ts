/**
 * Safety and liveness properties of single-decree Paxos, Multi-Paxos and PaxosLease, loaded by
 * algorithm ID. The checkers read only states and messages and are independent of the handlers.
 */
import {
  agreementProperty,
  learnsOnlyChosenValuesProperty,
  validityProperty,
} from './consensusSafety';
import { noConflictingAcceptProperty, oneValuePerBallotProperty } from './ballotInvariants';
import { leaseProperties } from './lease/properties';
import { paxosLivenessProperty } from './liveness';
import { promisesKeptProperty } from './acceptorKeepsPromises';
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
