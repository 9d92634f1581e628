/**
 * Safety and liveness properties of single-decree Paxos, Multi-Paxos and PaxosLease, loaded by
 * algorithm ID. The checkers read only states and messages and are independent of the handlers.
 */
import { agreement, learning, validity } from './agreement';
import { nothingElse, oneValue } from './ballots';
import { leaseProperties } from './lease/properties';
import { decides } from './progress';
import { keptPromises } from './promises';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  agreement,
  validity,
  learning,
  keptPromises,
  oneValue,
  nothingElse,
  decides,
  ...leaseProperties,
];
