/** Tests how a command's targets map to another cluster. */
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../engine/protocol';
import type { CommandAction } from '../../../scenario/types';
import type { FakeNode } from '../../lib/testing/fakeRuns';
import { createFakeRun, createFakeWorld } from '../../lib/testing/fakeRuns';
import { findCounterpartNode, mapCommandToCluster } from './mapCommandToCluster';

/**
 * Creates five nodes with one leader, or none if `leader` is 0. All nodes are up unless `others`
 * overrides them.
 */
function worldLedBy(leader: number, others: { readonly [number: number]: FakeNode } = {}) {
  const nodes = [1, 2, 3, 4, 5].map((one) => others[one] ?? {});
  const leadership = { node: `n${leader}`, attempt: 1, sinceUs: 0 };
  return createFakeWorld(nodes, leader === 0 ? [] : [leadership as never]);
}

describe('the counterpart of a node', () => {
  const all: readonly NodeId[] = ['n1', 'n2', 'n3', 'n4', 'n5'];

  it.each([
    ['two leaders', worldLedBy(3), worldLedBy(5), ['n1', 'n2', 'n5', 'n4', 'n3']],
    ['the same leader', worldLedBy(3), worldLedBy(3), all],
    [
      'crashed leaders',
      worldLedBy(1, { 3: { up: false } }),
      worldLedBy(2, { 5: { up: false } }),
      // Leader maps to leader and crashed to crashed. The other nodes fill the remaining places.
      ['n2', 'n1', 'n5', 'n4', 'n3'],
    ],
  ] as const)('is a one-to-one mapping with %s', (_, from, to, expected) => {
    expect(all.map((id) => findCounterpartNode(id, from, to))).toEqual(expected);
  });

  it('is the node with the same ID if no node has the same status', () => {
    expect(findCounterpartNode('n3', worldLedBy(3), worldLedBy(0))).toBe('n3');
  });

  it('is null if the other cluster has no such node', () => {
    const few = createFakeWorld([{}, {}]);
    expect(findCounterpartNode('n5', worldLedBy(0), few)).toBeNull();
  });
});

describe('a command mapped to another cluster', () => {
  const scenario = { v: 2, algorithm: 'raft', nodes: 5 } as const;
  const from = { ...createFakeRun(worldLedBy(3)), scenario };
  const to = { ...createFakeRun(worldLedBy(5)), scenario };
  const mapCommand = (command: CommandAction): CommandAction | null =>
    mapCommandToCluster(command, from, to);

  it("targets that cluster's leader, whether named by role or by ID", () => {
    expect(mapCommand({ do: 'crash', node: 'leader' })).toEqual({ do: 'crash', node: 'leader' });
    expect(mapCommand({ do: 'crash', node: 'n3' })).toEqual({ do: 'crash', node: 'n5' });
    expect(mapCommand({ do: 'partition', groups: [['n3', 'n1'], ['rest']] })).toEqual({
      do: 'partition',
      groups: [['n5', 'n1'], ['rest']],
    });
  });

  it('is unchanged between a bug and the correct algorithm', () => {
    const buggy = { ...from, scenario: { ...scenario, bug: 'votes-twice' } };
    for (const command of [
      { do: 'drop', message: 'n1>n2#1' },
      { do: 'crash', node: 'n3' },
    ] as const) {
      expect(mapCommandToCluster(command, buggy, to)).toEqual(command);
    }
  });

  it('is null for a specific message, timer or parameter', () => {
    for (const command of [
      { do: 'drop', message: 'n1>n2#1' },
      { do: 'timeout', node: 'n1', timer: 'election' },
      { do: 'set', params: { heartbeatMs: 20 } },
    ] as const) {
      expect(mapCommand(command), command.do).toBeNull();
    }
  });
});
