/** Moves through runs whose events share an instant: held moves, rounds, and a fault at a step. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, expect, it } from 'vitest';
import { narrationTexts } from '../../../narration/narrationTexts';
import type { Scenario } from '../../../scenario/types';
import { listPlayedMoves } from '../../../session/moves/playedMoves';
import { playMoves } from '../../../session/testing/playMoves';
import type { Session } from '../../../session/types';
import '../../features/compare/ComparisonPage';
import { launchComparison } from '../../features/compare/comparisonLauncher';
import { compareWithCorrectAlgorithm } from '../../features/counterexample/bugActions';
import { LeaderBar } from '../../features/leader-bar/LeaderBar';
import { updateLessonProgress } from '../../features/lesson/control/sceneProgress';
import { setPresenting } from '../../features/present/presentationGuide';
import { runClickerAction } from '../../features/present/runClickerAction';
import { startPresenting } from '../../features/present/startPresenting';
import { AppContext } from '../../state/context/appContext';
import { getActiveApp, getComparison } from '../../state/context/currentMode';
import { loadScenarioCode } from '../../state/persistence/openRuns';
import { initPageTranslations } from '../startup/i18nSetup';
import type { Tab } from '../testing/appInFakeBrowser';
import { createRunLink, installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';
import { createLessonLink } from '../testing/modeWalkMaterial';

installFakeSite({});
initPageTranslations(narrationTexts);
afterEach(() => setPresenting(false));

const RAFT: Scenario = { v: 2, algorithm: 'raft', nodes: 3, seed: '11' };
const BUGGY: Scenario = { ...RAFT, bug: 'vote-not-durable' };
/** n3 forgets its vote for n1, so the bug makes n2 a second leader with the last move. */
const MOVES =
  'timeout n1, timeout n2, deliver n1>n3, crash n3, restart n3, deliver n3>n1, deliver n2>n3, deliver n3>n2';
const COUNT = 8;

async function openPaused(scenario: Scenario): Promise<Tab> {
  const tab = await openTab(await createRunLink(scenario));
  tab.app.controls.pause();
  return tab;
}

async function openHeld(): Promise<Tab> {
  const tab = await openPaused(BUGGY);
  tab.app.session.seekUs(20_000);
  tab.app.controls.act({ do: 'hold' });
  playMoves(tab.app.session, MOVES);
  return tab;
}

async function compareWith({ app }: Tab, scenario: Scenario): Promise<void> {
  await launchComparison(app, [{ scenario, algorithm: (await loadScenarioCode(scenario))! }]);
}

const listRuns = ({ app }: Tab): readonly Session[] =>
  getComparison(app)!.sides.map((side) => side.app.session);
const getControls = ({ app }: Tab) => getActiveApp(app).controls;
const listEvents = (tab: Tab) => listRuns(tab).map(({ playhead }) => playhead.event);
const countMoves = (run: Session): number =>
  listPlayedMoves(run).filter(({ first }) => first < run.playhead.event).length;
const listMoveCounts = (tab: Tab) => listRuns(tab).map(countMoves);
const seekToMove = ({ app }: Tab, count: number): void =>
  getActiveApp(app).controls.seekEvent(listPlayedMoves(app.session)[count - 1]!.until);

async function expectSameMoves(tab: Tab, go: () => void, counts: readonly number[]): Promise<void> {
  for (const count of counts) {
    go();
    await settle();
    expect(listMoveCounts(tab)).toEqual([count, count]);
  }
}

it.each([
  ['its correct twin', RAFT],
  ['other settings', { ...BUGGY, params: { noop: true } }],
])('a held run and %s step through the same moves', async (_, other) => {
  const tab = await openHeld();
  await compareWith(tab, { ...other, commands: tab.app.session.toScenario().commands! });
  expect(listMoveCounts(tab)).toEqual([COUNT, COUNT]);
  await expectSameMoves(tab, getControls(tab).storyBack, [7, 6, 5, 4, 3, 2, 1, 0]);
  await expectSameMoves(tab, getControls(tab).storyForward, [1, 2, 3, 4, 5, 6, 7, 8]);
});

it('twins open at the same move, and keep it by event, in a link and after a reload', async () => {
  const tab = await openHeld();
  seekToMove(tab, 3);
  await compareWithCorrectAlgorithm(tab.app);
  expect(listMoveCounts(tab)).toEqual([3, 3]);
  const [event = 0] = listEvents(tab);
  getControls(tab).eventBack();
  expect(listEvents(tab)).toEqual([event - 1, event - 1]);
  getControls(tab).eventForward();
  getControls(tab).eventForward();
  expect(listEvents(tab)).toEqual([event + 1, event + 1]);
  await settle();
  const link = tab.urls().at(-1)!;
  expect(listEvents(await tab.load())).toEqual([event + 1, event + 1]);
  const linked = await openTab(link);
  await expectSameMoves(linked, getControls(linked).storyForward, [5, 6]);
});

it('a presentation of twins stops at each move', async () => {
  const tab = await openHeld();
  await compareWithCorrectAlgorithm(tab.app);
  seekToMove(tab, 2);
  setPresenting(true);
  startPresenting(getActiveApp(tab.app));
  await expectSameMoves(tab, () => runClickerAction(getActiveApp(tab.app), 'on'), [3, 4, 5]);
  await expectSameMoves(tab, () => runClickerAction(getActiveApp(tab.app), 'back'), [4, 3, 2, 1]);
});

it('a lesson opens its clusters at the same move, and ends a scene at its move', async () => {
  const scenario = (await openHeld()).app.session.toScenario();
  const { bug: _, ...twin } = scenario;
  const scene = {
    title: 'Votes',
    scenario,
    beside: [twin],
    from: { when: 'crashes' },
    until: { when: 'delivered', type: 'RequestVoteReply' },
  };
  const tab = await openTab(createLessonLink({ v: 1, title: 'Held', scenes: [scene] }));
  expect(listMoveCounts(tab)).toEqual([4, 4]);
  getControls(tab).toEnd();
  await settle();
  updateLessonProgress(getActiveApp(tab.app));
  expect(listMoveCounts(tab)).toEqual([6, 6]);
});

it('twins show the same part of an exercise’s round', async () => {
  const exercise: Scenario = {
    ...BUGGY,
    timing: 'textbook',
    commands: [{ atMs: 0, do: 'timeout', node: 'n2', timer: 'election' }],
  };
  const tab = await openPaused(exercise);
  await compareWithCorrectAlgorithm(tab.app);
  tab.app.session.computeTo(1000, Infinity);
  const event = tab.app.session.trace.countAt(1000) - 1;
  getControls(tab).seekEvent(event);
  expect(listEvents(tab)).toEqual([event, event]);
});

it('different algorithms share their clock, and step back out of a shared instant', async () => {
  const commands = [
    { atMs: 900, do: 'crash', node: 'n1' },
    { atMs: 900, do: 'pause', node: 'n2' },
    { atMs: 900, do: 'partition', groups: [['n3'], ['rest']] },
  ] as const;
  const tab = await openPaused({ ...RAFT, commands });
  await compareWith(tab, { ...RAFT, algorithm: 'bully', commands });
  getControls(tab).seekUs(900_000);
  await settle();
  for (let step = 0; step < 6; step++) {
    getControls(tab).storyBack();
    expect(new Set(listRuns(tab).map(({ playhead }) => playhead.us)).size).toBe(1);
  }
  expect(tab.app.session.playhead.us).toBeLessThan(900_000);
});

it('presented twins start at the step at which their fault was injected', async () => {
  const source = await openPaused(BUGGY);
  source.app.controls.nextLeader();
  const stop = source.app.session.playhead;
  source.app.controls.act({ do: 'crash', node: 'leader' });
  const commands = source.app.session.commands.map(({ command: { origin: _, ...one } }) => one);
  const tab = await openPaused({ ...BUGGY, commands });
  await compareWithCorrectAlgorithm(tab.app);
  getControls(tab).seekUs(2_000_000);
  await settle();
  setPresenting(true);
  startPresenting(getActiveApp(tab.app));
  expect(listRuns(tab).map(({ playhead }) => playhead)).toEqual([stop, stop]);
  runClickerAction(getActiveApp(tab.app), 'on');
  await settle();
  expect(listEvents(tab)).toEqual([stop.event + 1, stop.event + 1]);
});

it('the presented leader bar does not mark later moves', async () => {
  const tab = await openHeld();
  setPresenting(true);
  const readBar = (move: number): string => {
    seekToMove(tab, move);
    return renderToStaticMarkup(
      createElement(AppContext, { value: tab.app }, createElement(LeaderBar)),
    );
  };
  expect(readBar(3)).not.toMatch(/crash/i);
  expect(readBar(4)).toMatch(/crash/i);
});

it('editing a later move leaves the playhead at its move', async () => {
  const tab = await openHeld();
  const { session, controls } = tab.app;
  seekToMove(tab, 2);
  controls.amend(session.toScenario().commands!.slice(0, -1));
  await settle();
  expect(countMoves(session)).toBe(2);
});
