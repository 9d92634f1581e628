/** Pure helpers for the slots of the Multi-Paxos log. */
import type { PersistentList } from '../../../../lib/persistentList';
import { appendToList, getListItem, sliceList, truncateList } from '../../../../lib/persistentList';
import type { NumberedLogEntry, PaxosLogEntry } from '../types';

/** Returns a copy of the list with the 1-based `slot` set. Skipped slots are filled with null. */
export function copyLogWithSlot(
  accepted: PersistentList<PaxosLogEntry | null>,
  slot: number,
  value: PaxosLogEntry,
): PersistentList<PaxosLogEntry | null> {
  const gap = Array.from({ length: Math.max(0, slot - 1 - accepted.length) }, () => null);
  const before = appendToList(truncateList(accepted, slot - 1), ...gap);
  return appendToList(before, value, ...sliceList(accepted, slot, accepted.length));
}

/** Returns the accepted values in slot `first` and later, with their slot numbers. */
export function listAcceptedFromSlot(
  accepted: PersistentList<PaxosLogEntry | null>,
  first: number,
): readonly NumberedLogEntry[] {
  const found: NumberedLogEntry[] = [];
  for (let slot = first; slot <= accepted.length; slot++) {
    const value = getListItem(accepted, slot - 1);
    if (value !== null && value !== undefined)
      found.push({ slot, bal: value.bal, command: value.command });
  }
  return found;
}

/**
 * Merges two lists of accepted log entries, sorted by slot. If both have an entry for a slot, the
 * one with the higher ballot wins.
 */
export function mergeByHighestBallot(
  known: readonly NumberedLogEntry[],
  more: readonly NumberedLogEntry[],
): readonly NumberedLogEntry[] {
  const best = new Map(known.map((one) => [one.slot, one]));
  for (const one of more) {
    const existing = best.get(one.slot);
    if (existing === undefined || one.bal > existing.bal) best.set(one.slot, one);
  }
  return [...best.values()].sort((a, b) => a.slot - b.slot);
}
