/**
 * Tests the data that the ring view displays: each node's successor, the ID shown on a node and the
 * ID that a message carries.
 */
import { describe, expect, it } from 'vitest';
import type { RingTestRun } from './runScenario';
import { startRingTestRun, getAscendingIds } from './runScenario';
import { algorithm } from '../index';
import { listAlgorithmVariants } from '../../../engine/algorithmVariants';
import type { NodeId, LayerState } from '../../../engine/protocol';

/** Each live node and its current successor, formatted as `n1>n2`. */
function listSuccessors({ kernel }: RingTestRun): readonly string[] {
  const { view } = kernel;
  const next = algorithm.presentation.ring?.next;
  return view.candidates
    .filter((id) => view.node(id).up)
    .map((id) => `${id}>${next?.(view.node(id).state, view, id) ?? 'nobody'}`);
}

/** The ID shown on a node, or null if none is shown. */
function getDisplayedId(variant: string, { kernel }: RingTestRun, node: NodeId): unknown {
  const definition = algorithm.variants?.[variant];
  const { state } = kernel.view.node(node);
  const [token] =
    definition?.presentation?.decorations(state as LayerState, kernel.view, node) ?? [];
  return token?.kind === 'token' ? token.value : null;
}

const crash = { atMs: 50, do: 'crash', node: 'n3' } as const;
const suspect = { atMs: 100, do: 'timeout', node: 'n1' } as const;

describe('the displayed successor', () => {
  it('is the next node, even a crashed one, when acknowledgments are off', () => {
    const run = startRingTestRun({ ids: getAscendingIds(4), leader: 'n4', commands: [crash] }).to(
      60,
    );
    expect(listSuccessors(run)).toEqual(['n1>n2', 'n2>n3', 'n4>n1']);
  });

  it('is the crashed node until it is skipped, and then the node after it', () => {
    const options = {
      variant: 'list',
      ids: getAscendingIds(4),
      leader: 'n4',
      commands: [crash, suspect],
    };
    const run = startRingTestRun(options);
    for (const ms of [60, 115])
      expect(listSuccessors(run.to(ms))).toEqual(['n1>n2', 'n2>n3', 'n4>n1']);
    for (const ms of [165, 600])
      expect(listSuccessors(run.to(ms))).toEqual(['n1>n2', 'n2>n4', 'n4>n1']);
  });
});

describe('the ID shown on a node', () => {
  it('is the temporary ID in Peterson, and is hidden on relays', () => {
    const run = startRingTestRun({ variant: 'peterson', ids: [3, 8, 1, 5, 2, 7, 4, 6] }).to(35);
    const ids = run.kernel.view.candidates.map((id) => getDisplayedId('peterson', run, id));
    const displayedIds = ids.filter((id) => id !== null);
    expect(displayedIds.length).toBeLessThan(8);
    expect(new Set(displayedIds).size).toBe(displayedIds.length);
  });
});

it('every variant labels its messages with the ID that they carry', () => {
  const carried = listAlgorithmVariants(algorithm).map(({ presentation }) =>
    Object.entries(presentation.messages).map(
      ([type, getStyle]) =>
        `${type} ${getStyle({ type, id: 7, list: ['n1'], leader: 'n2' }).carries ?? ''}`,
    ),
  );
  expect(carried[0]).toEqual(['ELECTION 7', 'ELECTED 7', 'ACK ', 'PING ', 'PONG ']);
  expect(carried[2]?.slice(0, 2)).toEqual(['ELECTION ', 'COORDINATOR n2']);
  expect(carried[4]?.slice(0, 2)).toEqual(['ELECTION 7', 'ELECTED 7']);
});
