/**
 * The checked properties of Kubernetes leader election, loaded by algorithm ID. The checkers read
 * only states and messages and do not depend on the handlers.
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
