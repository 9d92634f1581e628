/** Tests how nodes and times are written in sentences. */
import { expect, it } from 'vitest';
import { capitalizeNodeName, formatClause, formatNodeNames } from './nodeNames';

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

it('tells node IDs from counts, and respects what precedes them', () => {
  const [node, peer, count] = ['3', '7', 3];
  expect(
    formatClause`${node} sent ${count} copies of PING(${node}) to node ${peer}. ${peer} is down`,
  ).toBe('node 3 sent 3 copies of PING(3) to node 7. Node 7 is down');
});

it('capitalizes the word "node", but not a name', () => {
  expect(['nodes 3 and 7 crash', 'node1 crashes', 'n1 crashes'].map(capitalizeNodeName)).toEqual([
    'Nodes 3 and 7 crash',
    'node1 crashes',
    'n1 crashes',
  ]);
});

it('rounds times, unless they would look equal or zero', () => {
  expect(formatClause`for ${962.847} ms`).toBe('for 962.8 ms');
  expect(formatClause`${149.97} ms instead of ${150} ms`).toBe('149.97 ms instead of 150 ms');
  expect(formatClause`${0.001} ms early`).toBe('0.001 ms early');
});
