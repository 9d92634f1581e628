/** Pure helpers for the slots of the Multi-Paxos log. */
import type { PersistentList } from '../../../../lib/persistentList';
import { append, getItem, slice, truncate } from '../../../../lib/persistentList';
import type { NumberedSlot, Slot } from '../types';

/** Returns a copy of the list with the 1-based `slot` set. Skipped slots are filled with null. */
export function withSlot(
  accepted: PersistentList<Slot | null>,
  slot: number,
  value: Slot,
): PersistentList<Slot | null> {
  const gap = Array.from({ length: Math.max(0, slot - 1 - accepted.length) }, () => null);
  const before = append(truncate(accepted, slot - 1), ...gap);
  return append(before, value, ...slice(accepted, slot, accepted.length));
}

/** Returns the accepted values in slot `first` and later, with their slot numbers. */
export function listAcceptedFromSlot(
  accepted: PersistentList<Slot | null>,
  first: number,
): readonly NumberedSlot[] {
  const found: NumberedSlot[] = [];
  for (let slot = first; slot <= accepted.length; slot++) {
    const value = getItem(accepted, slot - 1);
    if (value !== null && value !== undefined)
      found.push({ slot, bal: value.bal, command: value.command });
  }
  return found;
}

/** Merges two lists of reports in slot order, keeping the higher ballot for each slot. */
export function mergeByHighestBallot(
  known: readonly NumberedSlot[],
  more: readonly NumberedSlot[],
): readonly NumberedSlot[] {
  const best = new Map(known.map((one) => [one.slot, one]));
  for (const one of more) {
    const existing = best.get(one.slot);
    if (existing === undefined || one.bal > existing.bal) best.set(one.slot, one);
  }
  return [...best.values()].sort((a, b) => a.slot - b.slot);
}
