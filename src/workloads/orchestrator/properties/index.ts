/** The orchestrator's properties, which apply with any underlying algorithm. */
import { workersFollowOrdersProperty } from './orders';
import { apiServerRestartsInTimeProperty, noSpontaneousRestartProperty, onlyLeaderRestartsWorkersProperty } from './restarts';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  noSpontaneousRestartProperty,
  onlyLeaderRestartsWorkersProperty,
  apiServerRestartsInTimeProperty,
  workersFollowOrdersProperty,
];

/** The workload's message types, which are hidden from the algorithm's checkers. */
export const messages: readonly string[] = ['Check', 'CheckReply', 'Order', 'Switch'];
