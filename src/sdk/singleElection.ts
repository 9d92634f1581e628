/** The options of textbook algorithms that run one election and then stop. */
import { mapValues } from '../lib/collections/mapValues';
import type { Schemas } from './defineLayer';

/**
 * Spread the result into the definition. The algorithm then need not recover from faults, supports exercises, and counts
 * every message toward the election. The generic properties need a time limit, so they are turned off. Use those of
 * `singleElectionProperties.ts` instead.
 */
export function getSingleElectionOptions(messages: Schemas) {
  return {
    recovers: false,
    textbookTiming: { params: {}, backgroundTimers: [] },
    checks: { properties: [] },
    electionMessages: mapValues(messages, () => 'always' as const),
  } as const;
}
