/** The orchestrator's properties, which apply with any underlying algorithm. */
import { workersFollowOrders } from './orders';
import { apiRestartsInTime, noSpontaneousRestart, onlyLeaderRestartsWorkers } from './restarts';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  noSpontaneousRestart,
  onlyLeaderRestartsWorkers,
  apiRestartsInTime,
  workersFollowOrders,
];

/** The workload's message types, which are hidden from the algorithm's checkers. */
export const messages: readonly string[] = ['Check', 'CheckReply', 'Order', 'Switch'];
