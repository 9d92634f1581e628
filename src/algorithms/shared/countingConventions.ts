/** The counting conventions that the exercises of several algorithms share. */
import type { Convention } from '../../scenario/types';

export const COUNTED_OR_NOT: Convention['options'] = [
  { value: true, label: 'counted' },
  { value: false, label: 'not counted' },
];

export const TO_CRASHED_NODES: Convention = {
  id: 'toCrashedNodes',
  storedIn: 'counting',
  label: 'Messages to a crashed node',
  options: COUNTED_OR_NOT,
};
