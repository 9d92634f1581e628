/** Checks the Log and Writes cards against Raft's own state: on random runs, and for each wording of a write's row. */
import { describe, expect, it } from 'vitest';
import type { Command, Step } from '../../../engine/protocol';
import { getListItem } from '../../../lib/collections/persistentList';
import type { PersistentList } from '../../../lib/collections/persistentList';
import { RandomStream } from '../../../lib/seededRandomStream';
import { loadAlgorithmWithWorkload } from '../../../scenario/loadWorkload';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import { playMove } from '../../../session/moves/playMove';
import { openHeldRun, playMoves } from '../../../session/testing/playMoves';
import type { Session } from '../../../session/types';
import { buildStageScene } from '../../buildScene';
import { chooseLessonNodeLayout } from '../../layout/chooseLessonNodeLayout';
import type { RecordCardMark } from '../../records/types';
import { createTestSession, createTestViewOptions } from '../../testing/fixtures';
import { readLogContent } from './logContent';

/** The part of a Raft server's state that the cards show. */
interface Server {
  readonly stable: {
    readonly currentTerm: number;
    readonly log: PersistentList<{ readonly term: number; readonly command: string | null }>;
    readonly snapshot: { readonly index: number } | null;
  };
  readonly role: string;
  readonly commitIndex: number;
  readonly machine: { readonly x?: string };
  readonly nextIndex: { readonly [node: string]: number };
}

const getServer = (run: Session, id: string): Server => run.world.node(id).state as Server;
const getEntry = ({ stable }: Server, index: number) => getListItem(stable.log, index - 1);
const isLeader = (run: Session, id: string): boolean =>
  run.world.node(id).up && getServer(run, id).role === 'leader';

const put = (atMs: number, node: string, value: number): Command => ({
  atMs,
  do: 'request',
  node,
  op: { put: ['x', String(value)] },
});

/** Crashes, partitions, loss and slow disks are all within Raft's assumptions. */
function drawScenario(seed: number): Scenario {
  const random = new RandomStream(`log cards ${seed}`);
  const nodes = [1, 3, 3, 5, 5][random.between(0, 4)]!;
  const drawNode = (): string => `n${random.between(1, nodes)}`;
  const commands = Array.from({ length: 24 }, (_, at): Command[] => {
    const atMs = 20 + 70 * at;
    const soon = atMs + random.between(1, 30);
    const faults: Command[] = [
      { atMs: soon, do: 'crash', node: 'leader' },
      { atMs: soon, do: 'restart', node: 'crashed' },
      { atMs: soon, do: 'restart', node: 'crashed' },
      { atMs: soon, do: 'partition', groups: [[drawNode()], ['rest']] },
      { atMs: soon, do: 'heal' },
      { atMs: soon, do: 'timeout', node: drawNode() },
    ];
    const fault = faults[random.between(0, 8)];
    return [put(atMs, random.draw() < 0.6 ? 'leader' : drawNode(), at), ...(fault ? [fault] : [])];
  }).flat();
  return {
    v: 2,
    algorithm: 'raft',
    nodes,
    seed: String(seed),
    initial: { leader: 'n1' },
    params: { noop: seed % 3 === 0, ...(seed % 4 === 0 && { snapshotAfter: 3 }) },
    network: { loss: 0.05 },
    disk: { writeMs: seed % 2 === 0 ? 0 : 12 },
    commands,
    untilMs: 2000,
  };
}

/** Returns the start of each shape with this role that lies in a row of the Log card. */
function listShapes(card: RecordCardMark, role: string, y: number, reach: number) {
  return card.shapes.flatMap((shape) => {
    const [left, top] = /^M([\d.]+) ([\d.]+)/.exec(shape.path)?.slice(1).map(Number) ?? [];
    return shape.role === role && Math.abs(top! - y) < reach ? { x: left!, term: shape.term } : [];
  });
}

/** Reads the picture as a user would, by rows and columns, and compares it with each server. */
function expectPictureToEqualState(run: Session): void {
  const card = buildStageScene(run, createTestViewOptions()).cards[0]!;
  const names = card.texts.filter(({ text }) => run.world.ids.includes(text));
  const heading = card.texts.filter(({ y }) => y < card.box.y + 32);
  const columns = heading.filter(({ text }) => /^\d+$/.test(text));
  const hasCommands = heading.some(({ text }) => text === 'Applied');
  const halfColumn = (columns[1]!.x - columns[0]!.x) / 2;
  const [leader] = run.world.ids
    .filter((id) => isLeader(run, id))
    .map((id) => getServer(run, id))
    .sort((a, b) => b.stable.currentTerm - a.stable.currentTerm);
  expect(names.map(({ text }) => text)).toEqual(run.world.ids);
  for (const { text: id, y } of names) {
    const server = getServer(run, id);
    const texts = card.texts.filter((one) => Math.abs(one.y - y) < 20 && one.text !== 'next');
    const read = columns.map(({ text, x }) => {
      const isHere = (at: { readonly x: number }): boolean => Math.abs(at.x - x) < halfColumn;
      const index = Number(text);
      const entry = getEntry(server, index);
      const value = JSON.parse(entry?.command ?? '{}').put?.join('=');
      const words = hasCommands ? [value ?? [], `term ${entry?.term}`].flat() : [`${entry?.term}`];
      const isInSnapshot = index <= (server.stable.snapshot?.index ?? 0);
      const has = (role: string): boolean => listShapes(card, role, y, 26).some(isHere);
      const bars = listShapes(card, 'commit-bar', y, 26);
      const shown = {
        words: isInSnapshot ? [] : texts.filter(isHere).map((one) => one.text),
        isCommitted: isInSnapshot || has('committed'),
        hasBar: bars.some((bar) => bar.x > x && bar.x < x + 2 * halfColumn),
        isNext: has('next'),
      };
      const actual = {
        words: entry && !isInSnapshot ? words : [],
        isCommitted: isInSnapshot || index <= server.commitIndex,
        hasBar: index === server.commitIndex,
        isNext: index === leader?.nextIndex[id],
      };
      return { shown, actual };
    });
    if (texts.some(({ text }) => text.startsWith('ends at')))
      expect(texts.at(-1)?.text).toBe(`ends at ${server.stable.log.length}`);
    else expect(read.map(({ shown }) => shown)).toEqual(read.map(({ actual }) => actual));
    const { x } = server.machine;
    if (hasCommands) expect(texts.at(-1)?.text).toBe(x === undefined ? '–' : `x=${x}`);
  }
}

const hasRule = ({ effects }: Step, id: string): boolean =>
  effects.some((one) => one.do === 'rule' && one.id === id);

/** Returns the writes marked OK that a later leader lacks, and how often each answer was seen. */
async function checkRandomRun(seed: number, bug?: string) {
  const algorithm = (await loadAlgorithmWithWorkload('raft', undefined, bug))!;
  const run = createSession(drawScenario(seed), algorithm, undefined, () => []);
  const [lost, answers, committed] = [
    new Set<string>(),
    new Set<string>(),
    new Map<string, number>(),
  ];
  run.seekUs(10_000);
  while (run.stepForward()) {
    const step = run.step(run.playhead.event - 1);
    const own = step.after as Server | null;
    if (hasRule(step, 'C1'))
      committed.set(`${step.node} ${own!.stable.currentTerm}`, own!.commitIndex);
    for (const { command, node, entry, answer, storedOn } of readLogContent(run)!.writes) {
      answers.add(answer);
      if (entry === undefined) continue;
      const { index, term } = entry;
      const isStoredBy = (id: string): boolean =>
        getEntry(getServer(run, id), index)?.command ===
        JSON.stringify({ put: command.split('=') });
      if (run.world.ids.every((id) => getServer(run, id).stable.snapshot === null)) {
        const copies = run.world.ids.filter(isStoredBy).length;
        const expected =
          copies > 0 ? `^${copies} of ${run.world.ids.length}` : 'Overwritten|No copy left';
        if (!new RegExp(expected).test(storedOn)) expect.fail(`${command}: ${storedOn}`);
      }
      const isCommitted = (committed.get(`${node} ${term}`) ?? 0) >= index;
      if ((answer === 'OK') !== isCommitted && run.scenario.disk?.writeMs === 0)
        expect.fail(`${command}: ${answer}`);
      if (answer !== 'OK') continue;
      for (const id of run.world.ids.filter((one) => isLeader(run, one))) {
        const { currentTerm, snapshot } = getServer(run, id).stable;
        const isCompacted = index < (snapshot?.index ?? 0);
        if (currentTerm >= term && !isCompacted && !isStoredBy(id)) lost.add(`${command} at ${id}`);
      }
    }
    if (bug === undefined && run.playhead.event % 25 === 0) expectPictureToEqualState(run);
  }
  return { lost: [...lost], answers: [...answers] };
}

describe('on random runs', { tags: ['full'] }, () => {
  const SEEDS = Array.from({ length: 12 }, (_, at) => at + 1);

  it('the cards equal the servers, and every later leader has a write that is marked OK', async () => {
    const answers = new Set<string>();
    for (const seed of SEEDS) {
      const result = await checkRandomRun(seed);
      expect(result.lost, `seed ${seed}`).toEqual([]);
      for (const answer of result.answers) answers.add(answer);
    }
    expect([...answers].sort()).toEqual(['No answer', 'OK', 'Refused', 'Unknown']);
  });

  it('the same check finds a lost write once voters ignore the logs', async () => {
    let lost: readonly string[] = [];
    for (const seed of SEEDS)
      if (lost.length === 0) ({ lost } = await checkRandomRun(seed, 'no-up-to-date-check'));
    expect(lost).not.toEqual([]);
  });
});

describe('a write’s row', () => {
  async function readRows(ms: number, commands: Command[], more: Partial<Scenario> = {}) {
    const base = { initial: { leader: 'n1' }, network: { delayMs: 10 } };
    const run = await createTestSession({ ...base, commands, ...more });
    run.seekUs(ms * 1000);
    return readLogContent(run)!.writes.map(({ storedOn, answer }) => `${storedOn}: ${answer}`);
  }
  const write = put(100, 'n1', 1);
  const cutOff: Command[] = [
    { atMs: 90, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
    write,
  ];

  it('follows the copies, the acknowledgments and the commit', async () => {
    expect(await readRows(99, [write])).toEqual([]);
    expect(await readRows(105, [write])).toEqual(['1 of 5, needs 3: No answer']);
    expect(await readRows(115, [write])).toEqual(['5 of 5, 1 confirmed: No answer']);
    expect(await readRows(125, [write])).toEqual(['5 of 5: OK']);
    expect(await readRows(105, [put(100, 'n2', 1)])).toEqual(['–: Refused']);
  });

  it('tells that a stale leader’s write was overwritten', async () => {
    const commands: Command[] = [...cutOff, put(800, 'leader', 2), { atMs: 900, do: 'heal' }];
    expect(await readRows(890, commands)).toEqual(['2 of 5, needs 3: No answer', '3 of 5: OK']);
    expect(await readRows(1200, commands)).toEqual(['Overwritten: Unknown', '5 of 5: OK']);
  });

  it('tells apart two writes with the same index and term', async () => {
    const run = await openHeldRun({ bug: 'votes-twice' });
    playMoves(
      run,
      'timeout n1, timeout n2, deliver n1>n3, deliver n2>n3, deliver n3>n1, deliver n3>n2',
    );
    for (const node of ['n1', 'n2'])
      playMove(run, { do: 'request', node, op: { put: ['y', node] } });
    const rows = readLogContent(run)!.writes.map(({ storedOn }) => storedOn);
    expect(rows).toEqual(['1 of 3, needs 2', '1 of 3, needs 2']);
  });

  it('has no answer to a write that was lost in a crash', async () => {
    const pause: Command = { atMs: 90, do: 'pause', node: 'n1', forMs: 100 };
    const commands: Command[] = [pause, write, { atMs: 110, do: 'crash', node: 'n1' }];
    expect(await readRows(120, commands)).toEqual(['–: No answer']);
  });

  it('never takes a count for a commit', async () => {
    const commands: Command[] = [write, { atMs: 115, do: 'crash', node: 'n1' }];
    expect(await readRows(1000, commands)).toEqual(['5 of 5, older term: No answer']);
  });

  it('waits for a sole voter’s disk', async () => {
    const alone = { nodes: 1, disk: { writeMs: 20 } };
    const crash: Command = { atMs: 110, do: 'crash', node: 'n1' };
    expect(await readRows(900, [write, crash], alone)).toEqual(['No copy left: No answer']);
    expect(await readRows(900, [write], alone)).toEqual(['1 of 1: OK']);
  });

  it('counts only the voters', async () => {
    expect(await readRows(105, [write], { params: { members: 3 } })).toEqual([
      '1 of 3, needs 2: No answer',
    ]);
  });
});

describe('the layout', () => {
  const writes = Array.from({ length: 9 }, (_, at) => put(100 + 50 * at, 'n1', at + 1));
  async function draw(ms: number, view = {}, more: Partial<Scenario> = {}) {
    const run = await createTestSession({ initial: { leader: 'n1' }, commands: writes, ...more });
    run.seekUs(ms * 1000);
    const scene = buildStageScene(run, createTestViewOptions(view));
    return { ...scene, texts: scene.cards.map(({ texts }) => texts.map(({ text }) => text)) };
  }

  it('draws the log once, and folds what everyone has committed', async () => {
    const { texts, logs, nodes } = await draw(700);
    expect(texts[0]).toEqual(expect.arrayContaining(['1–6', 'x=7', 'x=9', 'Applied']));
    expect(texts[1]?.filter((text) => text.startsWith('x='))).toEqual(['x=6', 'x=7', 'x=8', 'x=9']);
    expect([logs, ...nodes.map(({ label }) => label?.cells)].filter(Boolean)).toEqual([]);
  });

  it('shows only terms while a server lags far behind, and votes while nobody leads', async () => {
    const commands: Command[] = [
      ...writes,
      { atMs: 140, do: 'crash', node: 'n5' },
      { atMs: 600, do: 'crash', node: 'n1' },
      { atMs: 610, do: 'timeout', node: 'n2' },
    ];
    const { texts } = await draw(611, {}, { commands });
    expect(texts[0]).not.toContain('Applied');
    expect(texts[1]).toEqual(['Votes for n2 in term 2', 'Yes: n2']);
  });

  it('folds the rows of a large cluster, and has one card on a phone', async () => {
    expect((await draw(200, {}, { nodes: 15 })).texts[0]).toContain('9 more');
    expect((await draw(200, { width: 390, height: 440 })).cards).toHaveLength(1);
  });

  it('gives way to the plain grid in a small lesson', async () => {
    const scene = await draw(
      200,
      { width: 335, height: 330, chooseLayout: chooseLessonNodeLayout },
      { commands: writes.slice(0, 3) },
    );
    expect([scene.cards.length, scene.logs?.rows.length]).toEqual([0, 5]);
  });
});
