/** Tests of the ID parser, and of the conversion between exercise values and scenarios. */
import { describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../../algorithms/registry';
import type { Algorithm } from '../../engine/protocol';
import { EMPTY_EXERCISE, buildExerciseScenario, readExerciseValues } from './exerciseScenario';
import type { ExerciseValues } from './exerciseScenario';
import { formatIds, orderNodes, parseIds } from './parseIds';
import type { ExerciseNode } from './parseIds';
import { parseZxid } from './parseLogs';

function parse(text: string): readonly ExerciseNode[] {
  const parsed = parseIds(text);
  if (!parsed.ok) throw new Error(parsed.problems[0]?.problem);
  return parsed.value;
}

describe('parseIds', () => {
  it.each([
    [
      ['0-3', '0..3', '0 to 3', '0–3', '0 — 3', '0…3', '0, 1, ..., 3', '{0,1,2,3}.', '00 01 2-3'],
      '0, 1, 2, 3',
    ],
    [
      [
        '3, 17, 24',
        '[3 17 24]',
        '3 → 17 → 24',
        '3->17->24->3',
        '3\r\n17\n24\n',
        '3;17\t24',
        '3, 17 and 24',
        '3-17-24',
      ],
      '3, 17, 24',
    ],
    [['P1 P2 P3', 'P1-P3', 'P1-3', 'P₁, P₂, P₃', 'P1 through p3'], 'P1, P2, P3'],
    [['A-C', 'A to C', '"A", "B", "C"'], 'A, B, C'],
    [['3-1'], '3, 2, 1'],
    [['node-1 node-2'], 'node-1, node-2'],
  ])('reads %j', (texts, names) => {
    for (const text of texts) expect(formatIds(parse(text)), text).toBe(names);
  });

  it.each([
    ['N80 N3 P0', [80, 3, 0]],
    ['C A B', [3, 1, 2]],
    ['Bob Alice', [1, 2]],
  ])('ranks %s as %j', (text, priorities) => {
    expect(parse(text).map(({ priority }) => priority)).toEqual(priorities);
  });

  it.each([
    [' ', 'There are no IDs.'],
    ['1 2 1', '1 is listed twice.'],
    ['P3 N3', 'P3 and N3 have the same ID.'],
    ['0-999999999', 'There are too many nodes.'],
    ['-1', 'cannot be negative'],
    ['3, -1', 'cannot be negative'],
    ['1.5', '"1.5" is not a valid node ID.'],
    ['A-7', '"A-7" is not a range.'],
    ['ring 1 2', '"ring" is not a number'],
    ['leader A', 'reserved word'],
    ['P99999999', 'too large'],
  ])('rejects %j', (text, problem) => {
    expect(() => parse(text)).toThrow(problem);
  });

  it('orders nodes', () => {
    const nodes = parse('3 17 1 24 9 4');
    const order = (...args: [Parameters<typeof orderNodes>[1], string?]) =>
      formatIds(orderNodes(nodes, ...args));
    expect(order('ascending')).toBe('1, 3, 4, 9, 17, 24');
    expect(order('descending')).toBe('24, 17, 9, 4, 3, 1');
    expect(order('random', 'a')).toBe(order('random', 'a'));
    expect(order('random', 'a')).not.toBe(order('random', 'b'));
    expect(orderNodes(orderNodes(nodes, 'random'), 'ascending')).toEqual(
      orderNodes(nodes, 'ascending'),
    );
  });
});

it.each(['2.3', '(2, 3)', '2:3', '0x200000003'])('reads the zxid %s', (text) => {
  expect(parseZxid(text)).toEqual({ ok: true, value: { epoch: 2, counter: 3 } });
});

describe('buildExerciseScenario', () => {
  async function build(id: string, values: Partial<ExerciseValues>) {
    const algorithm = (await loadAlgorithm(id)) as Algorithm;
    return {
      algorithm,
      built: buildExerciseScenario({ ...EMPTY_EXERCISE, algorithm: id, ...values }, algorithm),
    };
  }

  it.each<[string, Partial<ExerciseValues>]>([
    ['bully', { ids: 'P0, P1, P2', leader: 'P2', down: 'P2', starters: 'P0, P1' }],
    ['ring', { variant: 'passive', ids: '3, 1, 2', down: '2', starters: '1', timing: 'realistic' }],
    ['raft', { ids: 'A, B, C', starters: 'A', logs: { A: '1 2', B: '1' }, terms: { C: '5' } }],
    ['raft', { ids: 'A, B, C', starters: 'A', terms: { B: '2', C: '2' }, votes: { B: 'C' } }],
    ['zookeeper-fle', { ids: '1, 2, 3', zxids: { 1: '1.4', 2: '2.1', 3: '0' }, terms: { 2: '3' } }],
  ])('is undone by readExerciseValues for %s', async (id, values) => {
    const { algorithm, built } = await build(id, values);
    if (!built.ok) throw new Error(JSON.stringify(built.problems));
    expect(readExerciseValues(built.scenario, algorithm)).toMatchObject(values);
  });

  it('finds a node by its number or in any case', async () => {
    const { built } = await build('bully', {
      ids: 'P0-P7',
      leader: '7',
      down: 'p7',
      starters: '3-4',
    });
    expect(built).toMatchObject({
      scenario: {
        timing: 'textbook',
        initial: { leader: 'P7', down: ['P7'] },
        commands: [{ atMs: 0, do: 'timeout', node: ['P3', 'P4'] }],
      },
    });
  });

  it.each<[string, Partial<ExerciseValues>, string[]]>([
    ['etcd', {}, ['algorithm']],
    ['bully', { ids: '1 1' }, ['ids']],
    ['bully', { leader: '1 2', down: '9', starters: '' }, ['leader', 'down', 'starters']],
    ['bully', { down: '1' }, ['starters']],
    ['raft', { logs: { 2: '1 x' }, terms: { 3: '-1' } }, ['logs.2', 'terms.3']],
    ['raft', { logs: { 2: '2 1' } }, ['logs.2']],
    ['raft', { logs: { 2: '3' }, terms: { 2: '1' } }, ['terms.2']],
    ['raft', { votes: { 1: '9', 2: '1 3' } }, ['votes.1', 'votes.2']],
    ['zookeeper-fle', { zxids: { 1: '1.0' } }, ['zxids.1']],
  ])('reports the problems of %s %j by field', async (id, values, fields) => {
    const { built } = await build(id, { ids: '1-3', starters: '1', ...values });
    expect(built.ok ? [] : Object.keys(built.problems).toSorted()).toEqual(fields.toSorted());
  });
});
