/**
 * The correctness properties of the ring elections, loaded by algorithm ID. The checkers read
 * states and messages and do not depend on the handlers.
 */
import { forwardingRulesProperty, winRequiresFullLapProperty } from './nodeRules';
import { messageCountProperty } from './messageCounts';
import { singleWinnerProperty, terminationProperty } from './electionOutcome';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  winRequiresFullLapProperty,
  singleWinnerProperty,
  terminationProperty,
  messageCountProperty,
  forwardingRulesProperty,
];
