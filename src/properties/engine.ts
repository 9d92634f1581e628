/**
 * Engine self-checks that run with every algorithm: E1 to E6, E11 and E12. The others cannot be
 * checked in a single run and have their own tests: handler purity (E7), independent random streams
 * (E8), equal hashes (E9) and rule conditions (E10).
 */
import { cleanRestart } from './engine/crashes';
import {
  noDeliveryWhenUnreachable,
  messageConservation,
  deliveryMatchesSend,
} from './engine/messageDelivery';
import { holdsRespected } from './engine/holds';
import { fifoOrder, monotonicTime } from './engine/eventOrder';
import { pausedNodeIsIdle } from './engine/pauses';
import type { Property } from './types';

export const properties: readonly Property[] = [
  monotonicTime,
  deliveryMatchesSend,
  messageConservation,
  noDeliveryWhenUnreachable,
  cleanRestart,
  fifoOrder,
  pausedNodeIsIdle,
  holdsRespected,
];
