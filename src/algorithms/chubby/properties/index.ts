/**
 * Chubby's properties, loaded by algorithm ID. The checkers read only states and messages, never
 * handlers, and are grouped into files by topic.
 */
import { noCallsInJeopardyProperty } from './clients';
import { fencedWritesProperty, lockDelayRespectedProperty, noLateWritesProperty, increasingLockGenerationsProperty } from './locks';
import {
  masterEventuallyElectedProperty,
  oneMasterPerEpochProperty,
  oneValidLeaseProperty,
  noServiceAfterLeaseProperty,
} from './masters';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  oneMasterPerEpochProperty,
  oneValidLeaseProperty,
  increasingLockGenerationsProperty,
  fencedWritesProperty,
  lockDelayRespectedProperty,
  noCallsInJeopardyProperty,
  masterEventuallyElectedProperty,
  noLateWritesProperty,
  noServiceAfterLeaseProperty,
];
