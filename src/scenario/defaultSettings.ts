/**
 * Default values for omitted scenario keys. Changing a default changes saved runs, so increase the
 * engine version and add a migration that writes the old value into older documents.
 */
import type { NetworkDelay, NumberOrRange } from '../engine/protocol';

export const DEFAULT_SEED = '1';
/** One-way message delay in ms, uniformly distributed. */
export const DEFAULT_NETWORK_DELAY_MS: NetworkDelay = [5, 15];
export const DEFAULT_MESSAGE_LOSS_RATE = 0;
export const DEFAULT_MESSAGE_DUPLICATION_RATE = 0;
export const DEFAULT_FIFO_LINKS = false;
export const DEFAULT_CRASHED_NODE_INBOX_POLICY = 'lost';
export const DEFAULT_DISK_WRITE_MS: NumberOrRange = 0;
export const DEFAULT_INITIAL_TIMER_MODE = 'fresh';
