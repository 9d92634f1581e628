/**
 * Checks a single register's history for linearizability (Herlihy and Wing 1990) and finds the
 * offending reads. If each value is written only once, the zone test of Gibbons and Korach (1997)
 * decides it. Otherwise, a read belongs to the first write that fits. Independent of the simulator.
 */

/**
 * A read or write, with times in any consistent unit. If `to` is null, no response arrived and the
 * operation may have taken effect at any time.
 */
export interface RegisterOperation {
  readonly kind: 'read' | 'write';
  readonly value: number;
  readonly from: number;
  readonly to: number | null;
}

/** The earliest end and latest start among all accepted operations on one value. */
export interface ValueZone {
  readonly from: number;
  readonly end: number;
  readonly begin: number;
}

export const INITIAL_ZONE: ValueZone = { from: -Infinity, end: -Infinity, begin: -Infinity };

export function extendZone(zone: ValueZone, from: number, to: number): ValueZone {
  return { ...zone, end: Math.min(zone.end, to), begin: Math.max(zone.begin, from) };
}

/** True if all operations on one value can be ordered before all operations on the other value. */
export function areZonesCompatible(a: ValueZone, b: ValueZone): boolean {
  const isAForward = a.end < a.begin;
  const isBForward = b.end < b.begin;
  if (isAForward && isBForward) return a.begin < b.end || b.begin < a.end;
  if (isAForward) return !(a.end < b.begin && b.end < a.begin);
  if (isBForward) return !(b.end < a.begin && a.end < b.begin);
  return true;
}

/**
 * Returns the indices of the reads that violate linearizability, in order of completion. A
 * violating read is ignored when later reads are checked. `initial` is the register's value before
 * any write.
 */
export function findNonLinearizableReads(
  operations: readonly RegisterOperation[],
  initial: number,
): readonly number[] {
  const writes = [{ value: initial, zone: INITIAL_ZONE }];
  for (const { kind, value, from, to } of operations) {
    if (kind === 'write') writes.push({ value, zone: { from, end: to ?? Infinity, begin: from } });
  }
  const reads = operations
    .map((operation, at) => ({ ...operation, at, end: operation.to ?? Infinity }))
    .filter(({ kind, to }) => kind === 'read' && to !== null)
    .sort((a, b) => a.end - b.end || a.at - b.at);
  const violations: number[] = [];
  for (const { at, value, from, end } of reads) {
    const source = writes.find((write) => {
      if (write.value !== value || end < write.zone.from) return false;
      const extended = extendZone(write.zone, from, end);
      return writes.every((other) => other === write || areZonesCompatible(extended, other.zone));
    });
    if (source) source.zone = extendZone(source.zone, from, end);
    else violations.push(at);
  }
  return violations;
}
