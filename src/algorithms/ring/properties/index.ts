/**
 * What must hold of the ring elections, found by the id of the algorithm. The checkers know its states and
 * messages and nothing of its handlers; they stand beside, by what they look at.
 */
import { passesOn, wonByReturn } from './conduct';
import { messageCounts } from './counts';
import { oneWinner, soonOver } from './outcome';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  wonByReturn,
  oneWinner,
  soonOver,
  messageCounts,
  passesOn,
];
