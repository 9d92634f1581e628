/**
 * What must hold of the Kubernetes leader election, found by the id of the algorithm. The checkers know its
 * states and messages and nothing of its handlers; they stand beside, by what they look at.
 */
import { leadsInTime, oneLeader, stopsInTime, waitsForLease } from './candidates';
import { comparedAndSwapped, countedTransitions } from './record';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  comparedAndSwapped,
  waitsForLease,
  countedTransitions,
  stopsInTime,
  leadsInTime,
  oneLeader,
];
