/**
 * Lists the safety and liveness properties of all Paxos variants. The checkers read only states and
 * messages, so they are independent of the handlers.
 */
import {
  paxosAgreementProperty,
  learnsOnlyChosenValuesProperty,
  paxosValidityProperty,
} from './consensusSafety';
import { noConflictingAcceptProperty, oneValuePerBallotProperty } from './ballotInvariants';
import { leaseProperties } from './lease/properties';
import { paxosLivenessProperty } from './liveness';
import { promisesKeptProperty } from './acceptorKeepsPromises';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  paxosAgreementProperty,
  paxosValidityProperty,
  learnsOnlyChosenValuesProperty,
  promisesKeptProperty,
  oneValuePerBallotProperty,
  noConflictingAcceptProperty,
  paxosLivenessProperty,
  ...leaseProperties,
];
