/**
 * What must hold of Chubby, found by the id of the algorithm. The checkers know its states and messages and
 * nothing of its handlers; they stand beside, by what they look at.
 */
import { quietInJeopardy } from './clients';
import { fencedWrites, lockDelay, nothingLate, risingGenerations } from './locks';
import { masterInTime, oneMasterAnEpoch, oneValidLease, stopsInTime } from './masters';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  oneMasterAnEpoch,
  oneValidLease,
  risingGenerations,
  fencedWrites,
  lockDelay,
  quietInJeopardy,
  masterInTime,
  nothingLate,
  stopsInTime,
];
