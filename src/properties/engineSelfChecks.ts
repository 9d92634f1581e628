/**
 * Engine self-checks that run with every algorithm: E1 to E6, E11 and E12. The others cannot be
 * checked in a single run and have their own tests: handler purity (E7), independent random streams
 * (E8), equal hashes (E9) and rule conditions (E10).
 */
import { cleanRestartProperty } from './engine/cleanRestartProperty';
import {
  noDeliveryWhenUnreachableProperty,
  messageConservationProperty,
  deliveryMatchesSendProperty,
} from './engine/messageDeliveryProperties';
import { heldEventsWaitForReleaseProperty } from './engine/heldEventReleaseProperty';
import { fifoDeliveryOrderProperty, monotonicTimeProperty } from './engine/eventOrderProperties';
import { pausedNodeIsIdleProperty } from './engine/pausedNodeIsIdle';
import type { Property } from './types';

export const properties: readonly Property[] = [
  monotonicTimeProperty,
  deliveryMatchesSendProperty,
  messageConservationProperty,
  noDeliveryWhenUnreachableProperty,
  cleanRestartProperty,
  fifoDeliveryOrderProperty,
  pausedNodeIsIdleProperty,
  heldEventsWaitForReleaseProperty,
];
