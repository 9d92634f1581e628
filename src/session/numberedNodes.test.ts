/** Tests scenarios whose nodes are numbers or plain names, from the document to the result. */
import { describe, expect, it } from 'vitest';
import { algorithmRegistry, loadAlgorithm } from '../algorithms/registry';
import { electsOnlyOnce } from '../lib/electsOnlyOnce';
import { getCandidateIds } from '../scenario/expandNodeList';
import type { LoadedScenario } from '../scenario/loadScenario';
import { loadScenarioDocument, loadScenarioLink } from '../scenario/loadScenario';
import { createNumberedNodes, resizeNumberedNodes } from '../scenario/numberedNodes';
import {
  findScenarioLibraryEntry,
  getAlgorithmLibraryEntries,
} from '../scenario/library/scenarioLibrary';
import { encodeShareLink } from '../scenario/links/shareLink';
import { getCurrentVersions } from '../scenario/versions/simulatorVersions';
import { createSession } from './createSession';
import { buildRunSummary } from './runSummary';
import type { Session } from './types';
import { shortenNumberedNodes } from '../scenario/shortenNumberedNodes';

const read = (document: object) =>
  loadScenarioDocument({ v: 2, algorithm: 'ring', ...document }, 'file');

async function load(document: object): Promise<LoadedScenario> {
  const result = await read(document);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.value;
}

function run(
  { scenario, algorithm }: Pick<LoadedScenario, 'scenario' | 'algorithm'>,
  untilMs = 3000,
): Session {
  const session = createSession({ ...scenario, untilMs }, algorithm, undefined, () => []);
  session.computeTo(Infinity, Infinity);
  return session;
}

const getWinners = (session: Session) =>
  buildRunSummary(session).reigns.map(({ leader }) => leader);

describe('the node list', () => {
  it('reads numbers, names and objects', async () => {
    const { scenario } = await load({ nodes: [0, '17', { id: 9 }, { id: '8' }, '07', ' A '] });
    expect(scenario.nodes).toEqual([
      ...[0, 17, 9, 8, 7].map((priority) => ({ id: `${priority}`, priority })),
      { id: 'A' },
    ]);
  });

  it.each([
    [[3, '3'], /Two nodes have the ID 3/],
    [[3, -1], /whole number from 0/],
    [[3, 2.5], /whole number from 0/],
    [[3, 1_000_001], /whole number from 0/],
    [[3, null], /Expected a node/],
    [[3, { id: 4, priority: 5 }], /its number is its priority/],
    [[2, 'A'], /same priority.*only numbers or only names/],
    ['3, 17', /a list such as \[3, 17, 24\]/],
  ])('rejects %j with one clear error', async (nodes, message) => {
    const result = await read({ nodes });
    expect(
      result.ok ? [] : result.problems.map(({ problem, hint }) => `${problem} ${hint}`),
    ).toEqual([expect.stringMatching(message)]);
  });

  it.each([
    ['link', { nodes: [3, '07'] }],
    ['file', { nodes: [3, 7], clocks: { '07': { ppm: 5 } } }],
  ] as const)('explains a leading zero that it cannot drop in a %s', async (mode, document) => {
    const result = await loadScenarioDocument({ v: 2, algorithm: 'ring', ...document }, mode);
    expect(result).toMatchObject({ problems: [{ hint: 'Write 7, without leading zeros.' }] });
  });

  it('reads 17 and "17" alike wherever a node is named, and saves the short form', async () => {
    const write = (a: unknown, b: unknown) => ({
      nodes: [a, b, 3],
      params: { initiators: [a] },
      initial: { leader: b },
      clocks: { 0: { ppm: 5 } },
      network: { links: { '0>17': { delayMs: 5 } } },
      commands: [
        { atMs: 1, do: 'crash', node: [a, b] },
        { atMs: 2, do: 'partition', groups: [[a], [b]] },
        { atMs: 3, do: 'cut', from: a, to: b },
        { atMs: 4, do: 'drop', message: '0>17#1' },
        { atMs: 5, do: 'timeout', node: a, key: b },
      ],
      point: { when: 'seated', node: a },
      view: { select: a },
    });
    const { scenario } = await load(write(0, 17));
    expect(scenario).toEqual((await load(write('0', '17'))).scenario);
    const saved = JSON.parse(JSON.stringify(scenario, shortenNumberedNodes)) as object;
    expect(saved).toMatchObject({ nodes: [0, 17, 3] });
    expect((await load(saved)).scenario).toEqual(scenario);
  });

  it.each([
    [[0, 1, 2], 5, [0, 1, 2, 3, 4]],
    [[3, 2, 1], 5, [5, 4, 3, 2, 1]],
    [[3, 24, 17, 1], 3, [3, 17, 1]],
    [[7], 2, [7, 8]],
  ])('resizes %j to %i nodes', (before, count, after) => {
    expect(resizeNumberedNodes(createNumberedNodes(before), count)).toEqual(
      createNumberedNodes(after),
    );
  });
});

describe('runs with numbered nodes', () => {
  const NUMBERS = [24, 0, 600_000, 7, 310];

  it.each(algorithmRegistry.map(({ id }) => id))('%s fails over if it can', async (algorithm) => {
    const commands = [{ atMs: 10_000, do: 'crash', node: 'leader' }];
    // Between equal capacities, the wireless election compares IDs.
    const params = {
      ring: { variant: 'list' },
      paxos: { variant: 'multi' },
      wireless: { capacity: 1 },
    }[algorithm];
    const loaded = await load({
      algorithm,
      nodes: NUMBERS,
      commands,
      ...(params && { params }),
    });
    const winners = getWinners(
      run(loaded, algorithm === 'consul' || algorithm === 'etcd' ? 80_000 : 32_000),
    );
    const expected = electsOnlyOnce(loaded.algorithm) ? ['600000'] : ['600000', '310'];
    expect(new Set(winners).size).toBeGreaterThanOrEqual(expected.length);
    if (loaded.algorithm.ranksNodes) expect([...new Set(winners)].slice(-2)).toEqual(expected);
  });

  it.each(['bully', 'ring'])('%s elects node 0 if no other node can win', async (algorithm) => {
    const document =
      algorithm === 'ring'
        ? { params: { winner: 'min' } }
        : { commands: [{ atMs: 0, do: 'crash', node: 5 }] };
    expect(getWinners(run(await load({ algorithm, nodes: [5, 0], ...document })))).toEqual(['0']);
  });

  it('accepts a number as the argument of a Raft action', async () => {
    const commands = [
      { atMs: 590, do: 'act', node: 0, action: 'remove', args: 9 },
      { atMs: 300, do: 'act', node: 5, action: 'transfer', args: { to: 0 } },
    ];
    const session = run(
      await load({ algorithm: 'raft', nodes: [5, 0, 9, 2], initial: { leader: 5 }, commands }),
      600,
    );
    expect(buildRunSummary(session).commands.map(({ why }) => why)).toEqual(['', '']);
    expect(getWinners(session)).toEqual(['5', '0']);
  });

  it('moves a node together with its ID when the order is random', async () => {
    const { world } = run(await load({ nodes: NUMBERS, params: { placement: 'random' } }), 1);
    expect(world.candidates).not.toEqual(NUMBERS.map(String));
    expect(world.candidates.map((id) => String(world.node(id).priority))).toEqual(world.candidates);
  });
});

describe('names that suggest IDs', () => {
  it('give a note in a file and in a link, and do not change the run', async () => {
    const file = await read({ nodes: ['N3', 'N80', 'N6'] });
    if (!file.ok) throw new Error('The scenario is invalid');
    const { scenario, algorithm } = file.value;
    expect(file.notes).toMatchObject([
      {
        problem: expect.stringContaining('N80 has ID 2, not 80'),
        hint: expect.stringContaining('[3, 80, 6]'),
      },
    ]);
    const link = encodeShareLink({ scenario, made: getCurrentVersions(algorithm) });
    expect(await loadScenarioLink(link.ok ? link.value : '')).toMatchObject({ notes: file.notes });
    expect(getWinners(run(file.value))).toEqual(['N6']);
  });

  it.each([
    { nodes: ['P1', 'P2', 'P3'] },
    { nodes: ['east1', 'west1'] },
    {
      nodes: [
        { id: 'n1', priority: 5 },
        { id: 'n2', priority: 4 },
      ],
    },
    { nodes: ['N80', 'N6'], algorithm: 'raft' },
  ])('give no note for %j', async (document) => {
    expect(await read(document)).toEqual({ ok: true, value: expect.anything() });
  });
});

describe('the ring library', () => {
  it('lists only rings with numbered nodes', async () => {
    for (const entry of getAlgorithmLibraryEntries((await loadAlgorithm('ring'))!)) {
      const loaded = entry.load();
      expect(loaded.ok && getCandidateIds(loaded.value.scenario.nodes).join(''), entry.id).toMatch(
        /^\d+$/,
      );
    }
  });

  it.each([
    ['typical', '1b149a42a00bbeed59ade2eddd6df5bc'],
    ['best', '34269aead036cfac8093198805630697'],
    ['worst', '7d7d97121837104831dd0c252e1a8923'],
    ['lost-token', '89f899491dcb979e34e629840da6d015'],
    ['orphan', '92a4373bc042d3b6d87983bbf7327512'],
    ['passive', '2f3117fc43587b37c5c6f99fec8263ab'],
    ['list', '83e39fe14bf7b22c576d8a44f1627e40'],
    ['two-lists', '2279c1a81643f2d66711342acea05d3b'],
    ['two-rings', 'bc4df1c4818ab0b60454eacae589f787'],
    ['hirschberg-sinclair', '999db093430a3202f0b7457c5e898ece'],
    ['peterson', '9213ba1f60fe60e98d8052b56f198e46'],
  ])('still opens ring/%s with its released run', async (id, traceHash) => {
    const loaded = (await findScenarioLibraryEntry(`ring/${id}`))?.load();
    expect(loaded?.ok && buildRunSummary(run(loaded.value)).traceHash).toBe(traceHash);
  });
});
