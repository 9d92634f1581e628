/** The orchestrator's properties, which apply with any underlying algorithm. */
import { asOrdered } from './orders';
import { backInTime, nobodyByItself, onlyTheLeader } from './starts';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  nobodyByItself,
  onlyTheLeader,
  backInTime,
  asOrdered,
];

/** The workload's message types, which are hidden from the algorithm's checkers. */
export const messages: readonly string[] = ['Check', 'CheckReply', 'Order', 'Switch'];
