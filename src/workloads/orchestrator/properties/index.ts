/** The orchestrator's properties, which apply with any underlying algorithm. */
import { workersRelayLeaderCommandsProperty } from './workerCommandRelayProperty';
import {
  apiServerRestartsInTimeProperty,
  noSpontaneousRestartProperty,
  onlyLeaderRestartsWorkersProperty,
} from './restartProperties';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  noSpontaneousRestartProperty,
  onlyLeaderRestartsWorkersProperty,
  apiServerRestartsInTimeProperty,
  workersRelayLeaderCommandsProperty,
];

/**
 * The workload's message types. The election algorithm's property checkers ignore these messages.
 */
export const messages: readonly string[] = ['Check', 'CheckReply', 'Order', 'Switch'];
