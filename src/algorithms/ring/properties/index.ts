/**
 * The correctness properties of the ring elections, loaded by algorithm ID. The checkers read
 * states and messages and do not depend on the handlers.
 */
import { forwardingRulesProperty, winRequiresFullLapProperty } from './conduct';
import { messageCountProperty } from './counts';
import { singleWinnerProperty, terminationProperty } from './outcome';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  winRequiresFullLapProperty,
  singleWinnerProperty,
  terminationProperty,
  messageCountProperty,
  forwardingRulesProperty,
];
