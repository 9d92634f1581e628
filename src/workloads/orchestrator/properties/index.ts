/** What must hold of the orchestrator, on whatever algorithm it runs. */
import { asOrdered } from './orders';
import { backInTime, nobodyByItself, onlyTheLeader } from './starts';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  nobodyByItself,
  onlyTheLeader,
  backInTime,
  asOrdered,
];

/** Its wire names. */
export const messages: readonly string[] = ['Check', 'CheckReply', 'Order', 'Switch'];
