/** Plays steps, still scenes and rules, and returns to answered questions. */
import { expect, it, vi } from 'vitest';
import { computeCorrectResponse, readLesson } from '../../../lessons';
import { describeMethod } from '../../../lessons/questions/describeAnswer';
import {
  goToLessonScene,
  goToPreviousScene,
  restartLesson,
  retryScene,
} from '../../features/lesson/control/lessonController';
import {
  openAnotherInstance,
  openLessonInstance,
} from '../../features/lesson/control/openLessonInstance';
import {
  getLatestPracticeRoute,
  savePracticeProgress,
} from '../../features/lesson/control/practiceProgress';
import { answerQuestion, findMiss } from '../../features/lesson/control/sceneAnswers';
import { findRulesScene } from '../../features/lesson/control/sceneDisplayRules';
import { buildPresenterNotes } from '../../features/present/buildPresenterNotes';
import { runClickerAction } from '../../features/present/runClickerAction';
import { requireValue } from '../../lib/labels/formatProblems';
import { getActiveApp } from '../../state/context/currentMode';
import type { Tab } from '../testing/appInFakeBrowser';
import { installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';
import { goToSceneTitled } from '../testing/openLessonScene';
import { getLessonStore } from '../../state/stores/lessonStore';
import { setPresenting } from '../../features/present/presentationGuide';

const RULES = ['One', 'Two'].map((word) => `${word} `.repeat(70).trim());
const createQuestion = (...rights: boolean[]): object => ({
  text: 'Which?',
  options: rights.map((right, at) => ({ text: `Option ${at}`, right })),
});
const RAFT = { v: 2, algorithm: 'raft', nodes: 3 };
const scenes = [
  { title: 'Still', scenario: 'bully/tanenbaum', until: { atMs: 0 }, notes: 'Go slowly.' },
  { title: 'First', continues: true, until: { atMs: 0.5 } },
  { title: 'Second', continues: true, until: { when: 'seated' } },
  { title: 'Rules', continues: true, rules: RULES },
  { title: 'Three', scenario: 'bully/tanenbaum', ask: createQuestion(false, true, false) },
  { title: 'Two', scenario: 'bully/tanenbaum', ask: createQuestion(false, true) },
  { title: 'Pair', scenario: RAFT, beside: [{ ...RAFT, nodes: 5 }], until: { atMs: 50 } },
  { title: 'Pair goes on', continues: true, until: { atMs: 400 } },
];
installFakeSite({ 'steps.json': JSON.stringify({ v: 1, title: 'Steps', scenes }) });

const openSteps = (): Promise<Tab> => openTab('?lesson=steps.json');
const getLesson = (tab: Tab) => getLessonStore(tab.app).getState().active!;
const WRONG = { type: 'choice', value: 0 } as const;

it('plays a step to its end when it opens, also after a reload and beside another cluster', async () => {
  let tab = await openSteps();
  expect(getLesson(tab)).toMatchObject({ phase: 'seen', isNarrated: true });
  await goToSceneTitled(tab, 'Second');
  expect(tab.app.session.playhead).toEqual(getLesson(tab).run?.until);
  tab = await tab.load();
  expect(getLesson(tab)).toMatchObject({ at: 2, phase: 'seen', end: tab.app.session.playhead });
  await goToSceneTitled(tab, 'Pair');
  const comparison = getActiveApp(tab.app);
  expect(comparison).not.toBe(tab.app);
  await goToSceneTitled(tab, 'Pair goes on');
  expect(getActiveApp(tab.app)).toBe(comparison);
  expect(getActiveApp(tab.app).session.playhead.us).toBe(400_000);
  expect(getLesson(tab).phase).toBe('seen');
});

it('animates a step on Next, even during another step, but not on Back', async () => {
  const tab = await openSteps();
  window.matchMedia = () => ({ matches: false }) as MediaQueryList;
  vi.stubGlobal('matchMedia', window.matchMedia);
  const read = async (): Promise<unknown> => {
    await vi.dynamicImportSettled();
    return [tab.app.session.playhead.us, tab.app.stores.player.getState().moving];
  };
  goToLessonScene(tab.app, 1);
  expect(await read()).toEqual([0, true]);
  goToLessonScene(tab.app, 2);
  expect(await read()).toEqual([500, true]);
  goToPreviousScene(tab.app);
  expect(await read()).toEqual([500, false]);
});

it('does not go back to the end of a run that homework asks about', async () => {
  const tab = await openSteps();
  const question = { title: 'Asked', sameRunAs: 'Still', ask: createQuestion(true, false) };
  const own = [{ ...scenes[0], until: { atMs: 0.5 } }, scenes[2], question];
  const template = requireValue(
    await readLesson({ v: 1, title: 'Own', mode: 'homework', scenes: own }),
  );
  await openLessonInstance(
    tab.app,
    { template, key: '7', purpose: 'homework' },
    { id: 'file Own', at: 1 },
  );
  await settle();
  goToPreviousScene(tab.app);
  await settle();
  expect(getLesson(tab)).toMatchObject({ at: 0, phase: 'stands' });
  expect(tab.app.session.playhead.us).toBe(0);
});

it('presents each step and each page of rules with one press, in both directions', async () => {
  const tab = await openSteps();
  setPresenting(true);
  const press = async (click: 'on' | 'back', count: number): Promise<string> => {
    const places = [];
    for (let time = 0; time < count; time++) {
      runClickerAction(tab.app, click);
      await settle();
      places.push(`${getLesson(tab).at}.${getLesson(tab).page}`);
    }
    return places.join(' ');
  };
  expect(await press('on', 5)).toBe('1.0 2.0 3.0 3.1 4.0');
  expect(await press('back', 5)).toBe('3.1 3.0 2.0 1.0 0.0');
  expect(buildPresenterNotes(tab.app, null).notes).toBe('Go slowly.');
  goToLessonScene(tab.app, 3, 5);
  await settle();
  expect(buildPresenterNotes(tab.app, null)).toMatchObject({
    notes: '',
    fullText: RULES,
  });
  expect(await press('on', 2)).toBe('3.1 5.0');
});

it('offers the rules in later scenes about the same algorithm', async () => {
  const lesson = getLesson(await openSteps());
  expect([2, 3, 5, 6].map((at) => findRulesScene({ ...lesson, at }))).toEqual([-1, -1, 3, -1]);
});

it.each([
  { name: 'Retry', clear: retryScene },
  { name: 'Restart', clear: restartLesson },
])('shows the given answer after a reload and Back, until $name', async ({ clear }) => {
  let tab = await openSteps();
  await goToSceneTitled(tab, 'Three');
  await answerQuestion(tab.app, WRONG);
  await goToSceneTitled(tab, 'Two');
  tab = await tab.load();
  goToPreviousScene(tab.app);
  await settle();
  expect(getLesson(tab)).toMatchObject({ phase: 'seen', response: WRONG, revealed: true });
  clear(tab.app);
  await goToSceneTitled(tab, 'Three');
  expect(getLesson(tab)).toMatchObject({ phase: 'stands', response: null });
});

it.each(['ring-highest-id', 'ring-list'])('hints at the crashed nodes in %s', async (id) => {
  const tab = await openTab(`#practice=${id}&instance=80076`);
  for (const { title } of getLesson(tab).loaded.lesson.scenes.slice(1)) {
    await goToSceneTitled(tab, title);
    expect(describeMethod(getLesson(tab).run!)).toContain('crashed node');
  }
});

it('gives practice a second try that does not count, unless there are two options', async () => {
  const tab = await openSteps();
  const instance = { template: getLesson(tab).loaded, key: '1', purpose: 'practice' } as const;
  await openLessonInstance(tab.app, instance, { id: 'topic', at: 0 });
  await goToSceneTitled(tab, 'Three');
  await answerQuestion(tab.app, WRONG);
  expect(getLesson(tab)).toMatchObject({ response: null, revealed: false });
  expect(findMiss(getLesson(tab))).toEqual(WRONG);
  await answerQuestion(tab.app, computeCorrectResponse(getLesson(tab).run!)!);
  expect(getLesson(tab)).toMatchObject({ revealed: true, tried: { 4: false } });
  await goToSceneTitled(tab, 'Two');
  await answerQuestion(tab.app, WRONG);
  expect(getLesson(tab)).toMatchObject({ response: WRONG, revealed: true });
});

it('keeps a wrong first answer in another scene, after a reload and in a new tab', async () => {
  const url = '#practice=raft&instance=627073';
  const miss = { type: 'nodes', value: ['S4'] } as const;
  let tab = await openTab(url);
  await answerQuestion(tab.app, miss);
  await goToSceneTitled(tab, 'The result');
  expect(findMiss(getLesson(tab))).toBeUndefined();
  await goToSceneTitled(tab, 'Votes');
  savePracticeProgress(tab.app, getLesson(tab));
  tab = await tab.load();
  expect(findMiss(getLesson(tab))).toEqual(miss);
  tab.close();
  tab = await openTab(url);
  expect(findMiss(getLesson(tab))).toEqual(miss);
  await Promise.all([openAnotherInstance(tab.app), settle()]);
  expect(getLesson(tab).instance?.misses).toEqual({});
  await tab.goTo('#practice=raft&instance=1');
  expect(getLesson(tab).tried).toEqual({});
});

it('continues the practice set that has an answer', async () => {
  const tab = await openTab('#practice=raft&instance=627073');
  expect(getLatestPracticeRoute('raft')).toEqual({ kind: 'practice', id: 'raft' });
  await answerQuestion(tab.app, computeCorrectResponse(getLesson(tab).run!)!);
  savePracticeProgress(tab.app, getLesson(tab));
  await tab.goTo('#learn');
  expect(getLatestPracticeRoute('raft-log')).toEqual({ kind: 'practice', id: 'raft-log' });
  await Promise.all([tab.app.modes.navigate(getLatestPracticeRoute('raft')), settle()]);
  expect(getLesson(tab)).toMatchObject({ instance: { key: '627073' }, tried: { 0: true } });
});
