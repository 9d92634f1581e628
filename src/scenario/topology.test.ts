/** Tests a scenario's topology: validation, reseeding, resizing, and edge lists as people type them. */
import { describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../algorithms/registry';
import type { Algorithm, Edge } from '../engine/protocol';
import { defineTopology } from '../sdk/defineTopology';
import { floodingAlgorithm as anyGraph } from '../sdk/testing/floodingAlgorithm';
import { adaptTopology } from './editing/adaptTopology';
import { buildRunSpec, reseedRunSpec } from './buildRunSpec';
import { formatEdges, parseEdges } from './exercise/parseEdges';
import type { Scenario } from './types';
import { validateScenario } from './validation/validateScenario';

const raft = (await loadAlgorithm('raft')) as Algorithm;
const tree = { ...anyGraph, topology: defineTopology({ requires: 'tree' }) };
const ring = { ...anyGraph, topology: defineTopology({ requires: 'ring' }) };

const toEdges = (text: string): Edge[] =>
  text.split(' ').map((edge) => edge.split('-') as unknown as Edge);
const withEdges = (text: string): object => ({ topology: { edges: toEdges(text) } });
const validate = (algorithm: Algorithm, more: object) =>
  validateScenario({ v: 2, algorithm: algorithm.id, nodes: 4, ...more }, algorithm, 'link');
const LINE = { topology: { kind: 'line' } } as const;

describe('validation', () => {
  it.each([
    [anyGraph, { topology: 'grid' }, 'topology: A topology must have either "kind" or "edges".'],
    [anyGraph, withEdges('1-2 2-9'), 'topology.edges[1]: There is no node "9".'],
    [anyGraph, withEdges('1-1'), 'topology.edges[0]: An edge cannot connect n1 to itself.'],
    [anyGraph, withEdges('1-2 2-1'), 'The edge between n2 and n1 is listed twice.'],
    [anyGraph, withEdges('2-3'), 'The graph is not connected: n1, n4 cannot be reached from n2.'],
    [raft, LINE, 'raft needs a full mesh'],
    [tree, withEdges('1-2 2-3 3-1 3-4'), 'the edges form the cycle n3-n2-n1-n3.'],
    [tree, withEdges('1-2 2-3 3-4 2-4'), 'the edges form the cycle n2-n3-n4-n2.'],
    [ring, withEdges('1-3 3-2 2-4 4-1'), 'but there is no edge between n1 and n2.'],
    [anyGraph, { ...LINE, workload: { kind: 'payments' } }, 'A workload needs a full mesh'],
    [
      ring,
      { commands: [{ atMs: 1, do: 'cut', from: 'n1', to: 'n3' }] },
      'commands[0]: The topology has no edge between n1 and n3.',
    ],
    [
      anyGraph,
      { ...LINE, network: { links: { 'n1>n4': { loss: 1 } } } },
      'no edge between n1 and n4',
    ],
  ])('rejects case %#', (algorithm, more, expected) => {
    const checked = validate(algorithm, more);
    const problems = checked.ok ? [] : checked.problems;
    expect(problems.map(({ path, problem }) => `${path}: ${problem}`).join('\n')).toContain(
      expected,
    );
  });

  it('resolves the numbers in an edge list to nodes', () => {
    const checked = validate(tree, {
      nodes: 3,
      topology: {
        edges: [
          [1, 2],
          [2, 'n3'],
        ],
      },
    });
    expect(checked.ok && checked.value.topology).toEqual({ edges: toEdges('n1-n2 n2-n3') });
  });

  it('says that the ring algorithm keeps its logical ring', async () => {
    const algorithm = (await loadAlgorithm('ring')) as Algorithm;
    const checked = validate(algorithm, { topology: { kind: 'ring' } });
    expect(checked.ok && checked.notes?.[0]?.problem).toContain('logical ring');
    expect(checked.ok && buildRunSpec(checked.value, algorithm).topology).toBeNull();
  });
});

it('draws a new random graph for each seed of a batch', () => {
  const first: Scenario = { v: 2, algorithm: anyGraph.id, nodes: 9 };
  const second = { ...first, seed: '2' };
  const { topology } = reseedRunSpec(buildRunSpec(first, anyGraph), second, anyGraph);
  expect(topology).toEqual(buildRunSpec(second, anyGraph).topology);
  expect(topology).not.toEqual(buildRunSpec(first, anyGraph).topology);
});

it.each([
  ['n4-n1 n4-n2 n4-n3', 3, tree, { edges: toEdges('n1-n2 n2-n3') }],
  ['n4-n1 n4-n2 n4-n3', 6, tree, { edges: toEdges('n4-n1 n4-n2 n4-n3 n4-n5 n5-n6') }],
  ['n1-n2 n2-n3 n3-n4 n4-n1', 6, ring, { kind: 'ring' }],
  ['n4-n1 n4-n2 n4-n3', 4, raft, undefined],
])('adapts %s to %i nodes', (edges, nodes, algorithm, expected) => {
  const scenario: Scenario = { v: 2, algorithm: algorithm.id, nodes, ...withEdges(edges) };
  expect(adaptTopology(scenario, 4, algorithm).topology).toEqual(expected);
});

describe('parseEdges', () => {
  const parse = (text: string, ids = '1 2 3'): string => {
    const parsed = parseEdges(
      text,
      ids.split(' ').map((id) => ({ id })),
    );
    return parsed.ok ? formatEdges(parsed.value) : (parsed.problems[0]?.problem ?? '');
  };

  it.each([
    '1-2, 2-3',
    '1 – 2 and 2—3.',
    '(1,2) (2,3)',
    'E = {{1, 2}, {2, 3}}',
    '[[1, 2], [2, 3]]',
    '1 2\r\n2 3\r\n',
    '1 2, 2 3',
    '1-2-3',
    '1 <-> 2; 2 -> 3',
    '1: 2\n2: 1, 3\n3: 2',
    '{"1": [2], "2": [1, 3]}',
    'P1-P2 P2-P3',
  ])('reads %j', (text) => expect(parse(text)).toBe('1-2, 2-3'));

  it.each([
    ['a–b b–c', 'A B C', 'A-B, B-C'],
    ['node-1-node-10', 'node-1 node-10', 'node-1-node-10'],
    ['1-4', '1 2 3', 'There is no node "4".'],
    ['1-2, 3', '1 2 3', '"3" is not an edge.'],
    ['1 2 3', '1 2 3', '"1 2 3" is not an edge.'],
    [' ', '1 2 3', 'There are no edges.'],
  ])('handles %j', (text, ids, expected) => expect(parse(text, ids)).toBe(expected));
});
