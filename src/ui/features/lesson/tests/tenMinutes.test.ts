/** Checks that each scene of the former story, which a lecture reuses, shows what its text claims, and nothing that comes later. */
import { expect, it } from 'vitest';
import { buildStageScene } from '../../../../drawing/buildScene';
import { readNodeKnowledge } from '../../../../drawing/node-view/nodeKnowledge';
import { createTestViewOptions } from '../../../../drawing/testing/fixtures';
import { findFirstDifferenceUs } from '../../../../drawing/testing/nodeInputs';
import { finishSceneDryRun } from '../../../../lessons';
import { FORMER_STORY } from '../../../../lessons/formerStory';
import { loadBuiltInLesson, loadLessonCatalog } from '../../../../lessons/lessonCatalog';
import { playLessonSceneWithCommands } from '../../../../lessons/sceneCheckReport';
import { getSceneSeenBy } from '../../../../lessons/sceneSteps';
import { loadScene } from '../../../../lessons/testing/loadTestLesson';
import { getCountAt } from '../../../../lib/collections/immutableCounterArray';
import { findScenarioLibraryEntry } from '../../../../scenario/library/scenarioLibrary';
import { parseShortLink } from '../../../../scenario/links/shortLinks';
import type { Scenario } from '../../../../scenario/types';
import { seekSessionToPosition } from '../../../../session/seekSessionToPosition';
import { createSession } from '../../../../session/createSession';
import type { Session } from '../../../../session/types';
import type { DatabaseState } from '../../../../workloads/payments/protocol/types';
import { readPanels } from '../../../../workloads/testing/readPanels';
import { playLessonScene } from '../testing/playLessonScene';

const { scenes } = await loadBuiltInLesson(FORMER_STORY);
const findScene = (title: string) => scenes.find(({ scene }) => scene.title === title)!;

function openAt(title: string, moment: 'from' | 'until' = 'until'): Session {
  const loaded = findScene(title);
  const run = createSession(loaded.scenario, loaded.algorithm);
  seekSessionToPosition(run, finishSceneDryRun(loaded)[moment]!);
  return run;
}

/** Runs a scene's scenario with changes, up to `ms`. */
async function vary(title: string, changes: Partial<Scenario>, ms: number): Promise<Session> {
  const scenario = { ...findScene(title).scenario, ...changes, untilMs: ms };
  const loaded = await loadScene({ scenario });
  const run = createSession(loaded.scenario, loaded.algorithm);
  run.seekUs(ms * 1000);
  return run;
}

/** Lists the running servers that believe they lead. */
const listLeaders = ({ world }: Session): readonly string[] =>
  world.candidates.filter((id) => world.node(id).up && world.node(id).belief.leader === id);

it.each([
  ['One server', [], 'Bank: 1 charge for 1 invoice'],
  ['Three servers', [], 'Bank: 3 charges for 1 invoice'],
  ['One leader', ['n3'], 'Bank: 1 charge for 1 invoice'],
  ['A timeout is a guess', ['n2', 'n3'], 'Bank: 2 charges for 1 invoice'],
  ['Demand a majority', ['n2'], 'Bank: 1 charge for 1 invoice'],
  [
    'A frozen leader wakes up',
    ['n2'],
    'Bank: highest token 3, rejected token 1; 1 charge for 1 invoice',
  ],
])('“%s” ends with the leaders %j and “%s”', (title, leaders, bank) => {
  const run = openAt(title);
  expect([listLeaders(run), readPanels(run)[0]]).toEqual([leaders, bank]);
});

it('loses the order after the only server has crashed', () => {
  const [, end] = playLessonScene(findScene('One server'), 0, scenes).moments;
  expect(end!.draw('laptop').stepFigure?.arrows.map(({ fate }) => fate)).toEqual(['lost']);
});

it.each(['crash', 'pause'] as const)('lets n2 take over after a %s of n3', (action) => {
  const loaded = findScene('Crash the leader');
  const from = finishSceneDryRun(loaded).from!;
  const command = { atMs: from.us / 1000, do: action, node: 'n3' };
  const { world } = playLessonSceneWithCommands(loaded, from, [command]);
  expect(['n1', 'n2'].map((id) => world.node(id).belief.leader)).toEqual(['n2', 'n2']);
});

it('gives n1 the same inputs and the same view, whether n3 has crashed, frozen or been cut off', () => {
  const loaded = findScene('You are n1');
  const runs = [loaded, ...loaded.beside!].map((one) => createSession(one.scenario, one.algorithm));
  const [first, ...others] = runs as [Session, ...Session[]];
  const { from, until } = finishSceneDryRun(loaded);
  const view = createTestViewOptions({ seenBy: getSceneSeenBy(loaded) });
  for (const { us } of [from!, until!]) {
    for (const run of runs) run.seekUs(us);
    const truths = runs.map(({ world }) => [
      world.node('n3').up,
      world.node('n3').paused,
      world.linked('n1', 'n3'),
    ]);
    expect(truths).toEqual([
      [false, false, true],
      [true, true, true],
      [true, false, false],
    ]);
    expect(runs.map(listLeaders)).toEqual([[], ['n3'], ['n3']]);
    expect(readNodeKnowledge(first, 'n1', view.words).peers[1]).toMatchObject({
      sent: 'PING',
      received: null,
    });
    for (const run of others)
      expect(buildStageScene(run, view)).toEqual(buildStageScene(first, view));
  }
  // Waiting would not help either.
  for (const run of runs) run.seekUs(10_000_000);
  expect(others.map((run) => findFirstDifferenceUs(first, run, 'n1'))).toEqual([
    Infinity,
    Infinity,
  ]);
});

it('gives Raft the partition that split Bully, in which n3 asks for votes in vain', () => {
  const [bully, raft] = ['A timeout is a guess', 'Demand a majority'].map(findScene);
  expect(raft!.scenario.commands).toEqual(bully!.scenario.commands);
  const { world } = openAt('Demand a majority');
  expect(world.node('n3').role).toBe('candidate');
  expect(world.node('n1').belief.leader).toBe('n2');
});

it.each([
  [3, ['n3'], 1],
  [3, ['n3', 'n2'], 0],
  [5, ['n3', 'n2'], 1],
  [5, ['n3', 'n2', 'n1'], 0],
])('Raft with %i servers that loses %j has %i leader', async (nodes, node, count) => {
  const commands = [{ atMs: 100, do: 'crash', node }] as const;
  const run = await vary('Demand a majority', { nodes, commands }, 1500);
  expect(listLeaders(run)).toHaveLength(count);
});

it('lets the smaller side stop answering, or else give an old answer', async () => {
  const title = 'The price of a majority';
  expect(readPanels(openAt(title)).slice(-2)).toEqual([
    'waiting: u2 writes n2 5',
    'waiting: u3 reads timed out –',
  ]);
  const workload = { ...findScene(title).scenario.workload!, reads: 'local' };
  expect(readPanels(await vary(title, { workload }, 475)).join()).toContain('u3 reads n3 stale 0');
});

it('keeps the first name in etcd until its lease is no longer renewed', async () => {
  const title = 'Don’t write this yourself';
  expect(listLeaders(openAt(title))).toEqual(['n1']);
  expect(listLeaders(await vary(title, {}, 8000))).toEqual(['n1']);
  const commands = [{ atMs: 700, do: 'crash', node: 'n1' }] as const;
  expect(listLeaders(await vary(title, { commands }, 8000))).toEqual(['n2']);
});

it('freezes n1 before its charge, which only the bank’s fence stops', async () => {
  const title = 'A frozen leader wakes up';
  const before = openAt(title, 'from');
  expect([before.world.node('n1').paused, listLeaders(before)]).toEqual([true, ['n1', 'n2']]);
  expect(readPanels(before).slice(1, -1)).toEqual(['waiting: Invoice 1 n2 3']);
  const workload = { ...findScene(title).scenario.workload!, fence: 'none' };
  expect(readPanels(await vary(title, { workload }, 3600))).toContain('Charged twice');
});

it('queues requests at the leader while the others idle', () => {
  const { world, algorithm } = openAt('What a leader costs');
  const counts = world.candidates.map((id) =>
    algorithm.presentation
      .decorations(world.node(id).state, world, id)
      .find(({ kind }) => kind === 'count'),
  );
  const idle = { word: 'register.count.idle' };
  expect(counts).toMatchObject([{ word: 'register.count.queue', value: 4 }, idle, idle]);
});

it('charges once without a leader if charges carry an idempotency key', async () => {
  const workload = { ...findScene('Three servers').scenario.workload!, idempotency: true };
  const run = await vary('Three servers', { workload }, 390);
  expect([listLeaders(run), readPanels(run)[0]]).toEqual([[], 'Bank: 1 charge for 1 invoice']);
});

it('draws no timer, term or token before the scene that introduces it', () => {
  const pictures = scenes.map((one, at) =>
    playLessonScene(one, at, scenes).moments.map(({ draw }) => draw('laptop')),
  );
  const findFirst = (pattern: RegExp): string | undefined =>
    scenes[pictures.findIndex((one) => pattern.test(JSON.stringify(one)))]?.scene.title;
  expect([/"kind":"countdown"/, /"term \d/, /"Token"|token \d/].map(findFirst)).toEqual([
    'Demand a majority',
    'Demand a majority',
    'A frozen leader wakes up',
  ]);
});

it('has four things to do, and shows every other scene without playing', () => {
  const played = scenes.filter((one) => !finishSceneDryRun(one).isStill);
  expect(played.map(({ scene }) => Boolean(scene.ask ?? scene.task))).toEqual(Array(4).fill(true));
});

it('links only to material that exists', async () => {
  const lessons = (await loadLessonCatalog()).map(({ id }) => id);
  const links = scenes.flatMap(({ scene }) => scene.links ?? []);
  expect(links.length).toBeGreaterThan(0);
  for (const { to } of links) {
    const { kind, id } = parseShortLink(to)!;
    expect(
      kind === 'lesson' ? lessons.includes(id) : await findScenarioLibraryEntry(id),
      to,
    ).toBeTruthy();
  }
});

it('recommends a lock and an idempotency key with the conditions under which they work', async () => {
  const { table, say } = findScene('Which to choose').scene;
  // n1 checks that it leads, freezes, and writes after n2 has taken over.
  const title = 'A frozen leader wakes up';
  const countMarks = async (fence: string): Promise<number> => {
    const workload = { ...findScene(title).scenario.workload!, fence };
    const { world } = await vary(title, { workload }, 3700);
    return getCountAt((world.node('d1').state as DatabaseState).stable.paid, 0);
  };
  expect([await countMarks('none'), await countMarks('database')]).toEqual([2, 1]);
  expect(table!.find((row) => row.includes('A lock'))).toMatch(/each write .* same transaction/);
  expect(say).toMatch(/all servers send the same .*idempotency key/);
});
