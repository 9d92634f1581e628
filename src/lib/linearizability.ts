/**
 * Checks a single register's history for linearizability (Herlihy and Wing 1990) and finds the
 * offending reads. Each value is written only once, so the zone test of Gibbons and Korach (1997)
 * decides it. Independent of the simulator.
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
  const zones = new Map<number, ValueZone>([[initial, INITIAL_ZONE]]);
  for (const { kind, value, from, to } of operations) {
    if (kind === 'write') zones.set(value, { from, end: to ?? Infinity, begin: from });
  }
  const reads = operations
    .map((operation, at) => ({ ...operation, at, end: operation.to ?? Infinity }))
    .filter(({ kind, to }) => kind === 'read' && to !== null)
    .sort((a, b) => a.end - b.end || a.at - b.at);
  const violations: number[] = [];
  for (const { at, value, from, end } of reads) {
    const previous = zones.get(value);
    // The value was never written, or its write had not started when the read returned.
    if (previous === undefined || end < previous.from) {
      violations.push(at);
      continue;
    }
    const extended = extendZone(previous, from, end);
    let isLinearizable = true;
    for (const [other, zone] of zones) {
      if (other === value || areZonesCompatible(extended, zone)) continue;
      isLinearizable = false;
      break;
    }
    if (isLinearizable) zones.set(value, extended);
    else violations.push(at);
  }
  return violations;
}
