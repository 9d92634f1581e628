/**
 * Checks a single register's history for linearizability (Herlihy and Wing 1990) and finds the
 * offending reads. Each value is written only once, so the zone test of Gibbons and Korach (1997)
 * decides it. Independent of the simulator.
 */

/**
 * A read or write, with times in any consistent unit. If `to` is null, no response arrived and the
 * operation may have taken effect at any time.
 */
export interface Operation {
  readonly kind: 'read' | 'write';
  readonly value: number;
  readonly from: number;
  readonly to: number | null;
}

/** The earliest end and latest start among all accepted operations on one value. */
interface Cluster {
  readonly from: number;
  readonly end: number;
  readonly begin: number;
}

const FIRST: Cluster = { from: -Infinity, end: -Infinity, begin: -Infinity };

/** True if all operations of one zone can be ordered before all operations of the other. */
function fit(a: Cluster, b: Cluster): boolean {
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
export function misfits(operations: readonly Operation[], initial: number): readonly number[] {
  const clusters = new Map<number, Cluster>([[initial, FIRST]]);
  for (const { kind, value, from, to } of operations) {
    if (kind === 'write') clusters.set(value, { from, end: to ?? Infinity, begin: from });
  }
  const reads = operations
    .map((operation, at) => ({ ...operation, at, end: operation.to ?? Infinity }))
    .filter(({ kind, to }) => kind === 'read' && to !== null)
    .sort((a, b) => a.end - b.end || a.at - b.at);
  const wrong: number[] = [];
  for (const { at, value, from, end } of reads) {
    const was = clusters.get(value);
    // The value was never written, or its write had not started when the read returned.
    if (was === undefined || end < was.from) {
      wrong.push(at);
      continue;
    }
    const now = { ...was, end: Math.min(was.end, end), begin: Math.max(was.begin, from) };
    let isFitting = true;
    for (const [other, cluster] of clusters) {
      if (other === value || fit(now, cluster)) continue;
      isFitting = false;
      break;
    }
    if (isFitting) clusters.set(value, now);
    else wrong.push(at);
  }
  return wrong;
}
