/**
 * Chubby's properties, loaded by algorithm ID. The checkers read only states and messages, never
 * handlers, and are grouped into files by topic.
 */
import { noCallsInJeopardyProperty } from './clientSessionSafety';
import {
  fencedWritesProperty,
  lockDelayRespectedProperty,
  noLateWritesProperty,
  increasingLockGenerationsProperty,
} from './lockSafety';
import {
  masterEventuallyElectedProperty,
  oneMasterPerEpochProperty,
  oneValidLeaseProperty,
  noServiceAfterLeaseProperty,
} from './masterProperties';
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
