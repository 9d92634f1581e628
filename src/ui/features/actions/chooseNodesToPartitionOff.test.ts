/** Tests which nodes the Partition button separates from the rest. */
import { expect, it } from 'vitest';
import { createFakeWorld } from '../../lib/testing/fakeRuns';
import { chooseNodesToPartitionOff } from './chooseNodesToPartitionOff';

const ledBy = (node: string) => [{ node, attempt: 1, sinceUs: 0 }];
const createNodes = (count: number) => Array.from({ length: count }, () => ({}));

it.each([
  [2, ['n2']],
  [3, ['n2']],
  [4, ['n2']],
  [5, ['n2', 'n3']],
  [7, ['n2', 'n3', 'n4']],
])('separates the leader and its neighbors in a cluster of %i', (count, minority) => {
  expect(
    chooseNodesToPartitionOff(createFakeWorld(createNodes(count), ledBy('n2')), false),
  ).toEqual(minority);
});

it('keeps the running nodes in the majority', () => {
  const world = createFakeWorld([{}, {}, {}, {}, { up: false }], ledBy('n2'));
  expect(chooseNodesToPartitionOff(world, false)).toEqual(['n2', 'n5']);
});

it('separates a running node if there is no leader', () => {
  expect(chooseNodesToPartitionOff(createFakeWorld([{ up: false }, {}, {}]), false)).toEqual([
    'n2',
  ]);
});

it('separates only the leader from a coordination service', () => {
  expect(chooseNodesToPartitionOff(createFakeWorld(createNodes(5), ledBy('n4')), true)).toEqual([
    'n4',
  ]);
});
