/**
 * Lists the correctness properties of the ring elections. The checkers read only states and
 * messages, so they are independent of the handlers.
 */
import { forwardingRulesProperty, winRequiresFullLapProperty } from './nodeRuleProperties';
import { ringMessageCountProperty } from './messageCountProperty';
import { singleWinnerProperty, ringElectionTerminatesProperty } from './electionOutcomeProperties';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  winRequiresFullLapProperty,
  singleWinnerProperty,
  ringElectionTerminatesProperty,
  ringMessageCountProperty,
  forwardingRulesProperty,
];
