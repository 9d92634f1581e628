/**
 * What must hold of Paxos, found by the id of the algorithm: of the single decree, of a log of them,
 * and of PaxosLease, in `lease/`. The checkers know states and messages and nothing of the
 * handlers.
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
