/**
 * Default values for omitted scenario keys. Changing a default changes saved runs, so increase the
 * engine version and add a migration that writes the old value into older documents.
 */
import type { NetworkDelay, NumberOrRange } from './types';

export const DEFAULT_SEED = '1';
/** One-way message delay in ms, uniformly distributed. */
export const DEFAULT_DELAY_MS: NetworkDelay = [5, 15];
export const DEFAULT_LOSS = 0;
export const DEFAULT_DUPLICATE = 0;
export const DEFAULT_FIFO = false;
export const DEFAULT_CRASHED_INBOX = 'lost';
export const DEFAULT_WRITE_MS: NumberOrRange = 0;
export const DEFAULT_TIMERS = 'fresh';
