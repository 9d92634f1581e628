/** Tests how a command's targets map to another cluster. */
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../engine/protocol';
import type { Deed } from '../../../scenario/types';
import type { FakeNode } from '../../lib/testing/fakes';
import { fakeRun, fakeWorld } from '../../lib/testing/fakes';
import { counterpartOf, sameDeed } from './counterpart';

/**
 * Creates five nodes with one leader, or none if `leader` is 0. All nodes are up unless `others`
 * overrides them.
 */
function led(leader: number, others: { readonly [number: number]: FakeNode } = {}) {
  const nodes = [1, 2, 3, 4, 5].map((one) => others[one] ?? {});
  const seat = { node: `n${leader}`, attempt: 1, sinceUs: 0 };
  return fakeWorld(nodes, leader === 0 ? [] : [seat as never]);
}

describe('the counterpart of a node', () => {
  const all: readonly NodeId[] = ['n1', 'n2', 'n3', 'n4', 'n5'];

  it.each([
    ['two leaders', led(3), led(5), ['n1', 'n2', 'n5', 'n4', 'n3']],
    ['the same leader', led(3), led(3), all],
    [
      'crashed leaders',
      led(1, { 3: { up: false } }),
      led(2, { 5: { up: false } }),
      // Leader maps to leader and crashed to crashed. The other nodes fill the remaining places.
      ['n2', 'n1', 'n5', 'n4', 'n3'],
    ],
  ] as const)("is a one-to-one mapping with %s", (_, from, to, expected) => {
    expect(all.map((id) => counterpartOf(id, from, to))).toEqual(expected);
  });

  it("is the node with the same ID if no node has the same status", () => {
    expect(counterpartOf('n3', led(3), led(0))).toBe('n3');
  });

  it("is null if the other cluster has no such node", () => {
    const few = fakeWorld([{}, {}]);
    expect(counterpartOf('n5', led(0), few)).toBeNull();
  });
});

describe("a command mapped to another cluster", () => {
  const [from, to] = [fakeRun(led(3)), fakeRun(led(5))];
  const there = (deed: Deed): Deed | null => sameDeed(deed, from, to);

  it("targets that cluster's leader, whether named by role or by ID", () => {
    expect(there({ do: 'crash', node: 'leader' })).toEqual({ do: 'crash', node: 'leader' });
    expect(there({ do: 'crash', node: 'n3' })).toEqual({ do: 'crash', node: 'n5' });
    expect(there({ do: 'partition', groups: [['n3', 'n1'], ['rest']] })).toEqual({
      do: 'partition',
      groups: [['n5', 'n1'], ['rest']],
    });
  });

  it("is null for a specific message, timer or parameter", () => {
    for (const deed of [
      { do: 'drop', message: 'n1>n2#1' },
      { do: 'timeout', node: 'n1', timer: 'election' },
      { do: 'set', params: { heartbeatMs: 20 } },
    ] as const) {
      expect(there(deed), deed.do).toBeNull();
    }
  });
});
