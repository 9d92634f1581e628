/** Tests how nodes are written in sentences. */
import { expect, it } from 'vitest';
import { capitalizeNodeName, formatNode, formatNodeNames } from './nodeNames';

it.each([
  [['25'], 'node 25'],
  [['0', '7'], 'nodes 0 and 7'],
  [['1', '2', '3', '4', '5', '6', '7', '8'], 'nodes 1, 2, 3 and 5 others'],
  [['a'], 'node a'],
  [['B', 'A'], 'nodes B and A'],
  [['n1', 'n2'], 'n1 and n2'],
  [[], ''],
])('names the nodes %j', (ids, expected) => {
  expect(formatNodeNames(...ids)).toBe(expected);
});

it('names a node at the start of a sentence, and a missing one', () => {
  expect(formatNode('7', 'Node')).toBe('Node 7');
  expect(formatNode(null)).toBe('no node');
});

it('capitalizes the word "node", but not a name', () => {
  expect(['nodes 3 and 7 crash', 'node1 crashes', 'n1 crashes'].map(capitalizeNodeName)).toEqual([
    'Nodes 3 and 7 crash',
    'node1 crashes',
    'n1 crashes',
  ]);
});
