/**
 * Pure helpers for zxids (transaction IDs) and log lookups. A zxid packs an epoch and a counter
 * into one number, so comparing zxids compares their epochs first.
 */
import { appendToList, getListItem, truncateList } from '../../../lib/collections/persistentList';
import type { Log, LogEntry, Zxid } from './types';

/** ZooKeeper keeps the epoch in the upper and the counter in the lower 32 bits. */
export const ZXIDS_PER_EPOCH = 4_294_967_296;

export function createZxid(epoch: number, counter: number): Zxid {
  return epoch * ZXIDS_PER_EPOCH + counter;
}

export function getZxidEpoch(zxid: Zxid): number {
  return Math.floor(zxid / ZXIDS_PER_EPOCH);
}

function getZxidCounter(zxid: Zxid): number {
  return zxid - getZxidEpoch(zxid) * ZXIDS_PER_EPOCH;
}

/** Formats a zxid as `epoch.counter` for captions and panels. */
export function formatZxid(zxid: Zxid): string {
  return zxid === 0 ? 'none' : `${getZxidEpoch(zxid)}.${getZxidCounter(zxid)}`;
}

/** Returns the ID of the last transaction in the log, or 0 if the log is empty. */
export function getLastZxid(log: Log): Zxid {
  return getListItem(log, log.length - 1)?.zxid ?? 0;
}

/**
 * Returns the number of entries up to and including `zxid`: 0 for zxid 0, or -1 if the log does not
 * contain it.
 */
export function countEntriesUpToZxid(log: Log, zxid: Zxid): number {
  if (zxid === 0) return 0;
  for (let length = log.length; length > 0; length--) {
    if (getListItem(log, length - 1)?.zxid === zxid) return length;
  }
  return -1;
}

/** Returns the zxid that the leader of `epoch` assigns to its next transaction. */
export function getNextZxid(log: Log, epoch: number): Zxid {
  const last = getLastZxid(log);
  return getZxidEpoch(last) === epoch ? last + 1 : createZxid(epoch, 1);
}

/** Creates one log entry per item of `epochs`, numbering the entries from 1 within each epoch. */
export function createLogEntries(epochs: readonly number[]): LogEntry[] {
  const counters = new Map<number, number>();
  return epochs.map((epoch) => {
    const counter = (counters.get(epoch) ?? 0) + 1;
    counters.set(epoch, counter);
    return { zxid: createZxid(epoch, counter), command: null };
  });
}

/**
 * Truncates the log after the zxid `after` and appends `entries`. Returns null if the log does not
 * contain `after`.
 */
export function replaceLogSuffix(log: Log, after: Zxid, entries: readonly LogEntry[]): Log | null {
  const kept = countEntriesUpToZxid(log, after);
  return kept < 0 ? null : appendToList(truncateList(log, kept), ...entries);
}
