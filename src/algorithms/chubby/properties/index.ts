/**
 * Chubby's properties, loaded by algorithm ID. The checkers read only states and messages, never
 * handlers, and are grouped into files by topic.
 */
import { noCallsInJeopardy } from './clients';
import { fencedWrites, lockDelayRespected, noLateWrites, increasingGenerations } from './locks';
import {
  masterEventuallyElected,
  oneMasterPerEpoch,
  oneValidLease,
  noServiceAfterLease,
} from './masters';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  oneMasterPerEpoch,
  oneValidLease,
  increasingGenerations,
  fencedWrites,
  lockDelayRespected,
  noCallsInJeopardy,
  masterEventuallyElected,
  noLateWrites,
  noServiceAfterLease,
];
