/**
 * Tests the linearizability checker on small known histories, and on random histories against a
 * brute-force search.
 */
import { describe, expect, it } from 'vitest';
import { findNonLinearizableReads } from './linearizability';
import type { RegisterOperation } from './linearizability';
import { RandomStream } from './seededRandomStream';

const write = (value: number, from: number, to: number | null): RegisterOperation => {
  return { kind: 'write', value, from, to };
};
const read = (value: number, from: number, to: number): RegisterOperation => {
  return { kind: 'read', value, from, to };
};

/** True if some order of the operations explains every read, found by trying all orders. */
function isLinearizableByBruteForce(
  remaining: readonly RegisterOperation[],
  value: number,
): boolean {
  if (remaining.every(({ kind, to }) => kind === 'write' && to === null)) return true;
  const end = Math.min(...remaining.map(({ to }) => to ?? Infinity));
  return remaining.some((one, at) => {
    if (one.from > end || (one.kind === 'read' && one.value !== value)) return false;
    return isLinearizableByBruteForce(
      remaining.toSpliced(at, 1),
      one.kind === 'write' ? one.value : value,
    );
  });
}

describe('linearizability of register reads', () => {
  it('accepts reads of the current value, a concurrent write or an unfinished write', () => {
    expect(
      findNonLinearizableReads([read(0, 0, 1), write(1, 2, 6), read(0, 3, 4), read(1, 5, 7)], 0),
    ).toEqual([]);
    expect(findNonLinearizableReads([write(1, 0, null), read(0, 1, 2), read(1, 3, 4)], 0)).toEqual(
      [],
    );
  });

  it('rejects a stale read after a newer write or read', () => {
    expect(findNonLinearizableReads([write(1, 0, 1), write(2, 2, 3), read(1, 4, 5)], 0)).toEqual([
      2,
    ]);
    expect(findNonLinearizableReads([write(1, 0, 10), read(1, 1, 2), read(0, 3, 4)], 0)).toEqual([
      2,
    ]);
  });

  it('rejects a read of a value that was never written or not yet written', () => {
    expect(findNonLinearizableReads([read(7, 0, 1)], 0)).toEqual([0]);
    expect(findNonLinearizableReads([read(1, 0, 1), write(1, 2, 3)], 0)).toEqual([0]);
  });

  it('agrees with a brute-force search on random histories', () => {
    const stream = new RandomStream('linearize');
    let violationCount = 0;
    for (let round = 0; round < 600; round++) {
      const operations: RegisterOperation[] = [];
      for (let value = 1; value <= 3; value++) {
        const from = stream.between(0, 20) * 2;
        operations.push(write(value, from, from + 1 + stream.between(0, 5) * 2));
      }
      for (let number = 0; number < 4; number++) {
        const from = stream.between(0, 24) * 2;
        operations.push(read(stream.between(0, 3), from, from + 1 + stream.between(0, 5) * 2));
      }
      const isLinearizable = findNonLinearizableReads(operations, 0).length === 0;
      violationCount += isLinearizable ? 0 : 1;
      expect(isLinearizable, JSON.stringify(operations)).toBe(
        isLinearizableByBruteForce(operations, 0),
      );
    }
    expect(violationCount).toBeGreaterThan(100);
    expect(violationCount).toBeLessThan(600);
  });
});
