/**
 * Pure helpers for zxids (transaction IDs) and log lookups. A zxid packs an epoch and a counter
 * into one number, so comparing zxids compares their epochs first.
 */
import type { Json } from '../../../engine/protocol';
import { append, at, truncate } from '../../../lib/list';
import { shown } from '../../../sdk/conditions';
import type { Entry, Log, Zxid } from './types';

/** ZooKeeper keeps the epoch in the upper and the counter in the lower 32 bits. */
const PER_EPOCH = 4_294_967_296;

export function zxidOf(epoch: number, counter: number): Zxid {
  return epoch * PER_EPOCH + counter;
}

export function epochOf(zxid: Zxid): number {
  return Math.floor(zxid / PER_EPOCH);
}

export function counterOf(zxid: Zxid): number {
  return zxid - epochOf(zxid) * PER_EPOCH;
}

/** Formats a zxid as `epoch.counter` for captions and panels. */
export function shownZxid(zxid: Zxid): string {
  return zxid === 0 ? 'none' : `${epochOf(zxid)}.${counterOf(zxid)}`;
}

/**
 * Formats a value recorded by a rule condition. Numbers large enough to be a zxid are shown as
 * `epoch.counter`.
 */
export function written(value: Json | undefined): string {
  return typeof value === 'number' && value >= PER_EPOCH ? shownZxid(value) : shown(value);
}

/** Returns 0 for an empty log. */
export function lastZxid(log: Log): Zxid {
  return at(log, log.length - 1)?.zxid ?? 0;
}

/**
 * Returns the number of entries up to and including `zxid`: 0 for zxid 0, or -1 if the log does not
 * contain it.
 */
export function lengthUpTo(log: Log, zxid: Zxid): number {
  if (zxid === 0) return 0;
  for (let length = log.length; length > 0; length--) {
    if (at(log, length - 1)?.zxid === zxid) return length;
  }
  return -1;
}

/** Returns the zxid that the leader of `epoch` assigns to its next transaction. */
export function nextZxid(log: Log, epoch: number): Zxid {
  const last = lastZxid(log);
  return epochOf(last) === epoch ? last + 1 : zxidOf(epoch, 1);
}

/** Creates one log entry per item of `epochs`, numbering the entries from 1 within each epoch. */
export function laidDown(epochs: readonly number[]): Entry[] {
  const counters = new Map<number, number>();
  return epochs.map((epoch) => {
    const counter = (counters.get(epoch) ?? 0) + 1;
    counters.set(epoch, counter);
    return { zxid: zxidOf(epoch, counter), command: null };
  });
}

/**
 * Truncates the log after the zxid `after` and appends `entries`. Returns null if the log does not
 * contain `after`.
 */
export function replaced(log: Log, after: Zxid, entries: readonly Entry[]): Log | null {
  const kept = lengthUpTo(log, after);
  return kept < 0 ? null : append(truncate(log, kept), ...entries);
}
