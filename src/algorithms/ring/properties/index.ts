/**
 * The correctness properties of the ring elections, loaded by algorithm ID. The checkers read
 * states and messages and do not depend on the handlers.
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
