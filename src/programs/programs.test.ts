/** A program behaves as a full algorithm, and runs only if the host allows it. */
import { describe, expect, it } from 'vitest';
import { formatProgramValue } from '../lib/programs/programValues';
import { loadScenarioDocument, loadScenarioLink } from '../scenario/loadScenario';
import { encodeShareLink } from '../scenario/links/shareLink';
import { getCurrentVersions } from '../scenario/versions/simulatorVersions';
import { getProgramHandlers, getProgramOutput } from '../session/programEventDetails';
import { buildRunSummary } from '../session/runSummary';
import { runToEnd } from '../session/runToEnd';
import type { Session } from '../session/types';
import { PROGRAM_EXAMPLES } from './examples';
import { loadProgramDocument, runProgram, withOnStart } from './testing/runProgram';
import { withProgramsAllowed } from './testing/withProgramsAllowed';

const RAFT = PROGRAM_EXAMPLES['raft-election'];
const FAILOVER = [
  { atMs: 600, do: 'crash', node: 'leader' },
  { atMs: 1500, do: 'restart', node: 'crashed' },
];

const listVerdicts = (session: Session) =>
  new Set(session.findings().map(({ verdict }) => verdict));
const readVariables = ({ algorithm, world }: Session, node: string) =>
  Object.fromEntries(
    algorithm.presentation
      .variables(world.part(node, 'custom'))
      .map(({ name, value }) => [name, value]),
  );

describe('the examples', () => {
  it('Chang-Roberts elects the highest ID of a numeric node list', async () => {
    const session = await runProgram(PROGRAM_EXAMPLES['chang-roberts'], {
      nodes: [3, 17, 5],
      untilMs: 6000,
    });
    expect(
      session.leadershipPeriods.map(({ leader }) => session.world.node(leader).priority),
    ).toEqual([17]);
    expect(listVerdicts(session)).toEqual(new Set(['holds']));
  });

  it('Bully hands leadership back to a restarted node', async () => {
    const session = await runProgram(PROGRAM_EXAMPLES.bully, { commands: FAILOVER, untilMs: 6000 });
    expect(session.leadershipPeriods.map(({ leader }) => leader)).toEqual(['n3', 'n2', 'n3']);
    expect(listVerdicts(session)).toEqual(new Set(['holds']));
  });

  it('Raft fails over with a slow disk, and replays from its link', async () => {
    const session = await runProgram(RAFT, {
      commands: FAILOVER,
      disk: { writeMs: 2 },
      untilMs: 5000,
    });
    expect(session.leadershipPeriods).toHaveLength(2);
    expect(listVerdicts(session)).toEqual(new Set(['holds']));
    const link = encodeShareLink({
      scenario: session.toScenario(),
      made: getCurrentVersions(session.algorithm),
    });
    const opened = await withProgramsAllowed(() => loadScenarioLink(link.ok ? link.value : ''));
    if (!opened.ok) throw new Error(opened.problems[0]?.problem);
    expect(runToEnd(opened.value.scenario, opened.value.algorithm).hashAt()).toBe(session.hashAt());
    const { messages } = session.algorithm.presentation;
    expect(
      [true, false].map((granted) => messages['Vote']?.({ type: 'Vote', term: 2, granted })),
    ).toMatchObject([
      { shape: 'grant', carries: 'yes' },
      { shape: 'refusal', carries: 'no' },
    ]);
  });

  it('a slow Raft gets a longer time limit', async () => {
    const slow = RAFT.replace('150, 300', '15000, 30000').replace(
      "'heartbeat', 50",
      "'heartbeat', 5000",
    );
    const session = await runProgram(slow, { untilMs: 400_000 });
    expect(session.algorithm.checks?.timeLimitUs({}, { nodes: 5, edges: 10, diameter: 1 })).toBe(
      300_000_000,
    );
    expect(listVerdicts(session)).toEqual(new Set(['holds']));
  });

  it('the template runs, but fails unless the scenario replaces its properties', async () => {
    const run = (programOptions: object) =>
      runProgram(PROGRAM_EXAMPLES.template, { programOptions, untilMs: 3000 });
    expect(listVerdicts(await run({}))).toContain('stalled');
    expect(listVerdicts(await run({ properties: ['stability'] }))).toEqual(new Set(['holds']));
  });
});

describe('the API', () => {
  it('passes the last persisted value to init after a restart', async () => {
    const source = withOnStart('node.persist(0); node.persist(state.starts);').replace(
      '() => ({ leader: null })',
      '(node, saved = 0) => ({ leader: null, starts: saved + 1 })',
    );
    const commands = ['crash', 'restart'].map((fault, index) => ({
      atMs: index + 1,
      do: fault,
      node: 'n1',
    }));
    const session = await runProgram(source, { commands });
    expect(readVariables(session, 'n1')).toMatchObject({ starts: 2, 'saved value': 2 });
    session.seekEvent(3);
    expect(readVariables(session, 'n1')).toMatchObject({ starts: 1 });
  });

  it.each(['7', '[1]', 'null', '{"type":"x"}', '{"body":1}', '{"a":1}'])(
    'delivers the body %s',
    async (body) => {
      const session = await runProgram(withOnStart(`node.send(node.next, 'PING', ${body});`));
      expect(readVariables(session, 'n1')['received']).toEqual(JSON.parse(body));
    },
  );

  it('keeps sets and maps in the state, in messages and on disk', async () => {
    const source = `const create = () => new Map([[2, new Set([3, 1])], ['gap', undefined], [0, { '@Set': [] }]]);
    export default {
      init: (node, saved) => ({ leader: null, saved, own: create() }),
      onStart(state, node) { node.persist(create()); node.send(node.id, 'WHOLE', create()); },
      onMessage: {
        WHOLE(state, node, whole) { node.send(node.id, 'FIELD', { whole }); },
        FIELD({ own, saved }, node, { whole }) {
          console.log(own.get(2).has(3), 'gap' in own, own.has('gap'), own.get('gap'), Object.keys(own.get(0)));
          console.log(whole, saved);
        },
      },
    };`;
    const commands = [
      { atMs: 100, do: 'crash', node: 'n1' },
      { atMs: 200, do: 'restart', node: 'n1' },
    ];
    const session = await runProgram(source, { nodes: 1, commands });
    const shown = 'Map {2 => Set {3, 1}, "gap" => undefined, 0 => {"@Set":[]}}';
    expect(getProgramOutput(session, session.trace.length - 1)).toEqual([
      'true false true undefined ["@Set"]',
      `${shown} ${shown}`,
    ]);
    expect(formatProgramValue(readVariables(session, 'n1')['own'])).toBe(shown);
  });

  it('knows the previous and the next node of the ring', async () => {
    const session = await runProgram(withOnStart('state.ring = [node.previous, node.next];'), {
      nodes: [5, 9, 2],
    });
    expect(['5', '9', '2'].map((id) => readVariables(session, id)['ring'])).toEqual([
      [2, 9],
      [5, 2],
      [9, 5],
    ]);
  });

  it('prints and copies values as other JavaScript engines do', async () => {
    const lines = {
      '{ best: -Infinity, vote: undefined, mean: NaN }, [-0, 1n]':
        '{"best":-Infinity,"vote":undefined,"mean":NaN} [-0,1n]',
      "'%s has %d%% of', 'n1', 50, 3": 'n1 has 50% of 3',
      'Object.assign([1], { n2: true }), cycle': '[1,"n2":true] {"self":[Circular]}',
      'structuredClone([undefined, NaN, new Set([[1]])])': '[undefined,NaN,Set {[1]}]',
      '((copy) => copy.self === copy && copy !== cycle)(structuredClone(cycle))': 'true',
    };
    const logs = Object.keys(lines).map((values) => `console.log(${values});`);
    const session = await runProgram(
      withOnStart(`const cycle = {}; cycle.self = cycle; ${logs.join(' ')}`),
    );
    expect(getProgramOutput(session, 0)).toEqual(Object.values(lines));
  });

  it('orders ASCII text as an English locale does', async () => {
    const words = [
      'n10',
      'n9',
      'n09',
      'N9',
      'n',
      'B',
      'a',
      'b',
      'a-b',
      'a_b',
      'a b',
      'ab',
      '',
      '~',
      '10',
      '2',
    ];
    const options = [{}, { numeric: true }, { sensitivity: 'base' }] as const;
    const session = await runProgram(
      withOnStart(
        `const words = ${JSON.stringify(words)}; state.orders = ${JSON.stringify(options)}.map((one) => words.toSorted((a, b) => a.localeCompare(b, 'en', one)));`,
      ),
    );
    expect(readVariables(session, 'n1')['orders']).toEqual(
      options.map((one) => words.toSorted(new Intl.Collator('en', one).compare)),
    );
  });

  it('derives randomness from the seed, and the date from the clock', async () => {
    const source = withOnStart(
      'state.values = [Math.random(), node.random(1, 1e6), Date.now(), +new Date()];',
    );
    const commands = [
      { atMs: 1, do: 'crash', node: 'n1' },
      { atMs: 40, do: 'restart', node: 'n1' },
    ];
    const read = async (seed: string) =>
      readVariables(await runProgram(source, { seed, commands }), 'n1')['values'];
    expect(await read('a')).toEqual(await read('a'));
    expect(await read('a')).not.toEqual(await read('b'));
    expect(await read('a')).toEqual([expect.any(Number), expect.any(Number), 40, 40]);
  });

  it('runs TypeScript, and reports the handler and output of an event', async () => {
    const top = "import type { Program } from 'conclave'; interface Unused { a: 1 }";
    const session = await runProgram(
      withOnStart("console.log('id', node.id as number, { a: [1] });", top),
    );
    expect(getProgramOutput(session, 1)).toEqual(['id 2 {"a":[1]}']);
    expect(getProgramHandlers(session, 1)).toMatchObject([
      { id: 'init', sourceLines: { from: 2, to: 2 } },
      { id: 'onStart', sourceLines: { from: 3, to: 5 } },
    ]);
  });

  it('skips a timeout command for a timer that is not set', async () => {
    const commands = [{ atMs: 600, do: 'timeout', node: 'leader' }];
    const summary = buildRunSummary(await runProgram(RAFT, { commands }));
    expect(summary.commands[0]?.why).toBe('the timer is not set');
  });

  it('refuses an initial leader', async () => {
    expect(await loadProgramDocument(RAFT, { initial: { leader: 'n1' } })).toMatchObject({
      problems: [{ path: 'initial' }],
    });
  });
});

describe('a program on a graph', () => {
  const line = { nodes: [5, 9, 2, 7], topology: { kind: 'line' } };

  it('knows its neighbors and the initiators, and broadcasts only to its neighbors', async () => {
    const source = withOnStart(
      "state.knows = [node.neighbors, node.isInitiator]; if (node.id === 9) node.broadcast('PING', 1);",
    );
    const graph = await runProgram(source, { ...line, params: { initiators: [9] } });
    expect(line.nodes.map((id) => readVariables(graph, String(id)))).toEqual([
      { leader: null, knows: [[9], false], received: 1 },
      { leader: null, knows: [[5, 2], true] },
      { leader: null, knows: [[9, 7], false], received: 1 },
      { leader: null, knows: [[2], false] },
    ]);
    expect(readVariables(await runProgram(source), 'n2')['knows']).toEqual([[1, 3], true]);
  });

  it('reports the line that sends to a node that is not a neighbor', async () => {
    const { ended } = await runProgram(withOnStart("node.send(node.next, 'PING');"), line);
    expect(ended?.programError).toMatchObject({
      kind: 'unknownNode',
      message: 'Node 5 is not a neighbor of node 7.',
      hint: expect.stringContaining('node.neighbors: 2'),
      line: 4,
    });
  });

  it('shows `state.parent` as the spanning tree', async () => {
    const { algorithm, world, leadershipPeriods } = await runProgram(
      PROGRAM_EXAMPLES['echo-election'],
      {
        ...line,
        params: { initiators: [5, 2] },
      },
    );
    expect(leadershipPeriods.map(({ leader }) => leader)).toEqual(['5']);
    expect(
      world.candidates.map((id) => algorithm.presentation.treeParent?.(world.part(id, 'custom'))),
    ).toEqual([null, '5', '9', '2']);
  });
});

describe('consent', () => {
  it('returns the source unexecuted by default, even if it was loaded before', async () => {
    await loadProgramDocument(RAFT);
    const loaded = await loadScenarioDocument(
      { v: 2, algorithm: 'custom', program: RAFT, nodes: 3 },
      'file',
    );
    expect(loaded).toMatchObject({
      ok: false,
      problems: [{ path: 'program', unapprovedProgram: RAFT }],
    });
  });

  it.each([
    { algorithm: 'custom' },
    { algorithm: 'raft', program: RAFT },
    { algorithm: 'custom', program: 1 },
  ])('rejects a program that is missing or misplaced (%#)', async (keys) => {
    const loaded = await loadScenarioDocument({ v: 2, nodes: 3, ...keys }, 'file');
    expect(loaded).toMatchObject({ ok: false, problems: [{ path: 'program' }] });
  });
});
