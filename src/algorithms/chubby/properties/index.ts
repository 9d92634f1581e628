/**
 * Chubby's properties, loaded by algorithm ID. The checkers read only states and messages, never
 * handlers, and are grouped into files by topic.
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
