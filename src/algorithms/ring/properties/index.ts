/**
 * Lists the correctness properties of the ring elections. The checkers read only states and
 * messages, so they are independent of the handlers.
 */
import { forwardingRulesProperty, winRequiresFullLapProperty } from './nodeRules';
import { ringMessageCountProperty } from './messageCounts';
import { singleWinnerProperty, ringElectionTerminatesProperty } from './electionOutcome';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  winRequiresFullLapProperty,
  singleWinnerProperty,
  ringElectionTerminatesProperty,
  ringMessageCountProperty,
  forwardingRulesProperty,
];
