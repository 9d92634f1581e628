/** Plays puzzles in the lesson player: the win and its replay, what is forbidden, and the saved moves. */
import { expect, it } from 'vitest';
import { listOwnMoves } from '../../../lessons/puzzles/replayMoves';
import { narrationTexts } from '../../../narration/narrationTexts';
import { findOfferedMove } from '../../../session/testing/playMoves';
import { readCaption } from '../../features/caption/readCaption';
import {
  goToLessonScene,
  restartLesson,
  retryScene,
} from '../../features/lesson/control/lessonController';
import { previewLesson } from '../../features/lesson/control/openLessonInstance';
import { isSceneSolved } from '../../features/lesson/control/saveProgress';
import { answerQuestion } from '../../features/lesson/control/sceneAnswers';
import {
  getLessonTaskState,
  updateLessonProgress,
} from '../../features/lesson/control/sceneProgress';
import { setPresenting } from '../../features/present/presentationGuide';
import { runClickerAction } from '../../features/present/runClickerAction';
import {
  getAvailableActions,
  isChoiceAllowed,
  keepAllowedActions,
} from '../../state/actions/clusterActions';
import { getPageAction, pageActionList } from '../../state/actions/pageActions';
import { buildPaletteActionEntries } from '../../state/actions/paletteEntries';
import { saveWork } from '../../state/stores/homeworkStore';
import { getLessonStore } from '../../state/stores/lessonStore';
import { getUserCommands } from '../../../lessons/submission';
import { initPageTranslations } from '../startup/i18nSetup';
import type { Tab } from '../testing/appInFakeBrowser';
import { installFakeSite, settle } from '../testing/appInFakeBrowser';
import { openLessonScene } from '../testing/openLessonScene';

initPageTranslations(narrationTexts);
installFakeSite({});

const FORGETFUL = 'The forgetful voter';
const OPENING = 'timeout n2, timeout n3, deliver n2>n1, deliver n1>n2';
const ENDING = 'crash n1, restart n1, deliver n3>n1, deliver n1>n3';

const openLevel = (title: string): Promise<Tab> => openLessonScene('course/be-the-network', title);
const getLesson = ({ app }: Tab) => getLessonStore(app).getState().active!;
const countMoves = ({ app }: Tab): number => listOwnMoves(app.session).length;

async function play({ app }: Tab, moves: string): Promise<void> {
  for (const move of moves.split(', ')) {
    app.controls.act(findOfferedMove(app.session, move));
    updateLessonProgress(app);
  }
  await settle();
}

it('shows a win beside the real rule, at the first move that differs, and shares it as a run', async () => {
  const tab = await openLevel(FORGETFUL);
  await play(tab, OPENING);
  expect(getLesson(tab).phase).toBe('stands');
  await play(tab, ENDING);
  expect(getLesson(tab)).toMatchObject({ phase: 'seen', replay: { shownMove: 6 } });
  expect(tab.app.controls.act({ do: 'crash', node: 'n2' })).toBeNull();

  const hash = tab.app.session.hashAt();
  const link = await tab.app.runAccess.link('students');
  const shared = await tab.load(link.ok ? link.value : '');
  expect(shared.app.mode.getState().kind).toBe('run');
  expect(shared.app.session.hashAt()).toBe(hash);
});

it('only shows the win of a level without a bug, which stays solved after Retry', async () => {
  const tab = await openLevel('Elect n1');
  await play(tab, 'timeout n1, deliver n1>n2, deliver n2>n1');
  expect(getLesson(tab).phase).toBe('seen');
  expect(getLesson(tab).replay).toBeUndefined();
  retryScene(tab.app);
  await settle();
  expect(getLesson(await tab.load())).toMatchObject({ phase: 'stands', tried: { 0: true } });
});

it('keeps a level solved when the puzzles are finished and reopened, or start over', async () => {
  let tab = await openLevel(FORGETFUL);
  const listSolved = () => [...Array(9).keys()].filter((at) => isSceneSolved(getLesson(tab), at));
  await play(tab, `${OPENING}, ${ENDING}`);
  goToLessonScene(tab.app, 10);
  await settle();
  tab = await tab.load('#learn');
  await tab.goTo('#learn=course/be-the-network');
  expect([getLesson(tab).at, listSolved()]).toEqual([0, [5]]);
  await play(tab, 'timeout n1, deliver n1>n2, deliver n2>n1');
  goToLessonScene(tab.app, 3);
  await settle();
  restartLesson(tab.app);
  await settle();
  tab = await tab.load();
  expect([getLesson(tab).at, getLesson(tab).tried, listSolved()]).toEqual([0, {}, [0, 5]]);
});

it('drops a replay that is still loading when the learner retries', async () => {
  const tab = await openLevel(FORGETFUL);
  for (const move of `${OPENING}, ${ENDING}`.split(', '))
    tab.app.controls.act(findOfferedMove(tab.app.session, move));
  updateLessonProgress(tab.app);
  retryScene(tab.app);
  await settle();
  expect([getLesson(tab).phase, getLesson(tab).replay, countMoves(tab)]).toEqual([
    'stands',
    undefined,
    0,
  ]);
});

it('keeps the moves through a reload and another level, and can still undo each', async () => {
  let tab = await openLevel(FORGETFUL);
  await play(tab, OPENING);
  const hash = tab.app.session.hashAt();
  tab = await tab.load();
  for (const at of [0, 5]) {
    goToLessonScene(tab.app, at);
    await settle();
  }
  expect(tab.app.session.hashAt()).toBe(hash);
  for (const left of [3, 2, 1, 0, 0]) {
    tab.app.controls.undo();
    expect(countMoves(tab)).toBe(left);
  }
  expect(tab.app.session.algorithm.bug?.id).toBe('vote-not-durable');
});

it('reopens a student’s saved attempt in homework', async () => {
  const tab = await openLevel(FORGETFUL);
  await play(tab, OPENING);
  const { session } = tab.app;
  const attempt = { commands: getUserCommands(session.toScenario()), playhead: session.playhead };
  const { loaded } = getLesson(tab);
  const homework = { ...loaded, lesson: { ...loaded.lesson, mode: 'homework' } } as const;
  await previewLesson(tab.app, homework, 'homework', 5, 's1');
  await settle();
  expect(countMoves(tab)).toBe(0);
  saveWork(getLesson(tab).loaded.scenes[5]!, { attempt: { ...attempt, isSolved: false } });
  goToLessonScene(tab.app, 5);
  await settle();
  await play(tab, ENDING);
  expect([getLesson(tab).phase, countMoves(tab)]).toEqual(['seen', 8]);
});

it('offers no menu item or shortcut that makes a forbidden move or lets time pass', async () => {
  const tab = await openLevel('The generous voter');
  await play(tab, OPENING);
  const { app } = tab;
  const guide = app.guide.getState();
  const commands = keepAllowedActions(guide, [
    ...getAvailableActions(app.session, {}, { of: 'node', node: 'n1' }),
    ...getAvailableActions(app.session, {}, { of: 'link', from: 'n1', to: 'n2' }),
    ...getAvailableActions(app.session, {}, { of: 'network' }),
  ]).flatMap(({ choices }) => choices.flatMap((one) => ('views' in one ? [] : [one])));
  expect(new Set(commands.map((one) => 'command' in one && one.command.do))).toEqual(
    new Set(['timeout']),
  );

  const { playhead } = app.session;
  const leaves = ['undo', 'redo', 'timeout', 'back', 'next', 'present', 'notes'];
  const offered = pageActionList.filter(
    ({ id }) => guide.offersAction!(id) && !leaves.includes(id),
  );
  expect(offered.map(({ id }) => id)).toContain('crash');
  for (const action of offered) action.go(app, 'Digit1');
  await settle();
  expect(app.session.playhead).toEqual(playhead);
});

it.each([
  ['Slow is not dead', 'timeout n2'],
  ['The lost write', 'request n1, timeout n2, crash n3'],
  ['Two decisions', 'deliver n1>n2, duplicate n1>n3'],
])('Search offers nothing in “%s” that grading would reject', async (title, opening) => {
  const tab = await openLevel(title);
  await play(tab, opening);
  const { app } = tab;
  const commands = buildPaletteActionEntries(app.session, {}, '').flatMap(({ choice }) =>
    'command' in choice && isChoiceAllowed(app.guide.getState(), choice) ? choice.command : [],
  );
  expect(commands.length).toBeGreaterThan(2);
  for (const command of commands) {
    expect(app.controls.act(command)).not.toBeNull();
    expect(getLessonTaskState(app)?.foul, JSON.stringify(command)).toBeNull();
    app.controls.undo();
  }
});

it('takes the shortcuts for Time out and Crash as moves', async () => {
  const { app } = await openLevel('The lost write');
  getPageAction('crash').go(app, '');
  getPageAction('select').go(app, 'Digit2');
  getPageAction('timeout').go(app, '');
  expect(getLessonTaskState(app)).toMatchObject({ acts: 2, foul: null });
});

it('lets a presenter play without a pause for predictions, and come back to the moves', async () => {
  const tab = await openLevel(FORGETFUL);
  setPresenting(true);
  await play(tab, `${OPENING}, crash n1`);
  expect(readCaption(tab.app)).toMatchObject({
    text: expect.stringMatching(/^n1 crashes/),
    when: '',
  });
  expect(readCaption(tab.app).prompt).toBeUndefined();
  for (const [click, at] of [
    ['on', 6],
    ['back', 5],
  ] as const) {
    runClickerAction(tab.app, click);
    await settle();
    expect(getLesson(tab).at).toBe(at);
  }
  expect(countMoves(tab)).toBe(5);
});

it('keeps free play open before and after its question', async () => {
  const tab = await openLevel('The real thing');
  await play(tab, OPENING);
  await answerQuestion(tab.app, { type: 'choice', value: 2 });
  await play(tab, ENDING);
  expect(getLesson(tab)).toMatchObject({ phase: 'stands', tried: { 9: true } });
  expect(countMoves(tab)).toBe(8);
});
