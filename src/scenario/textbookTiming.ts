/**
 * Textbook timing: every message takes one time unit (1 ms), channels are FIFO and background
 * timers never start. These are defaults, which a scenario's `network` and `params` override.
 */
import { selectAlgorithmVariant } from '../engine/algorithmVariants';
import type { Algorithm, TextbookTiming } from '../engine/protocol';
import type { NetworkLinkSettings, Scenario } from './types';

/** One message delay under textbook timing, in microseconds. */
export const TEXTBOOK_DELAY_US = 1000;

export const TEXTBOOK_NETWORK = { delayMs: 1, fifo: true } as const satisfies NetworkLinkSettings;

/** Returns the selected variant's textbook settings, or undefined under any other timing. */
export function getTextbookTiming(
  { timing, params }: Pick<Scenario, 'timing' | 'params'>,
  algorithm: Algorithm,
): TextbookTiming | undefined {
  return timing === 'textbook'
    ? selectAlgorithmVariant(algorithm, params).textbookTiming
    : undefined;
}
