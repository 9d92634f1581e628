/**
 * Tests Quiz me with the rest of the app: playback, presenting, faults, branches and other modes.
 * @module-tag full
 */
import { afterEach, expect, it } from 'vitest';
import { narrationTexts } from '../../../narration/narrationTexts';
import { createSession } from '../../../session/createSession';
import { openLessonInstance } from '../../features/lesson/control/openLessonInstance';
import { runClickerAction } from '../../features/present/runClickerAction';
import { currentQuiz } from '../../features/quiz/openQuiz';
import type { Question } from '../../features/quiz/questions';
import '../../features/quiz/QuizPanel';
import type { PageActionId } from '../../state/actions/pageActions';
import { getPageAction } from '../../state/actions/pageActions';
import { noticeStore } from '../../state/stores/noticeStore';
import { closeQuiz } from '../../state/stores/quizStore';
import { initPageTranslations } from '../startup/i18nSetup';
import type { Tab } from '../testing/appInFakeBrowser';
import { createRunLink, installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';
import { isInBranch } from '../testing/branchChecks';
import { createLessonLink, EXERCISE, HOMEWORK, LESSON } from '../testing/modeWalkMaterial';
import { getLessonStore } from '../../state/stores/lessonStore';
import { readCaption } from '../../features/caption/readCaption';

installFakeSite({});
initPageTranslations(narrationTexts);
afterEach(closeQuiz);

async function press(tab: Tab, action: PageActionId): Promise<Tab> {
  getPageAction(action).go(tab.app, '');
  await settle();
  return tab;
}

const openQuiz = async (url = ''): Promise<Tab> => press(await openTab(url), 'quizMe');
const linkTo = (algorithm: string, params = {}): Promise<string> =>
  createRunLink({ v: 2, algorithm, params, nodes: 5, seed: '1' });
const getQuiz = () => currentQuiz.getState()!;
const getPhase = () => currentQuiz.getState()?.view.getState().phase ?? 'closed';

function getQuestion(): Question {
  const view = getQuiz().view.getState();
  if (view.phase !== 'asking') throw new Error(`The quiz is ${view.phase}`);
  return view.question;
}

async function answerAndContinue(how: 'right' | 'wrong' | 'skip'): Promise<void> {
  const { answer } = getQuestion();
  getQuiz().answer({ right: answer, wrong: answer === 0 ? 1 : 0, skip: null }[how]);
  await settle();
  expect(getPhase()).toBe('answered');
  getQuiz().advance();
  await settle();
}

it.each(['bully', 'ring', 'successor-watch', 'chubby', 'raft'])(
  'pauses before each decision of %s, and never changes the run',
  async (id) => {
    const { session } = (await openQuiz(await linkTo(id))).app;
    const untouched = createSession(session.toScenario(), session.algorithm);
    do {
      expect(session.playhead.event).toBe(getQuestion().step.event.number);
      expect(readCaption(getQuiz().app).text).toMatch(/^n\d.* is about to /);
      await answerAndContinue('wrong');
    } while (getPhase() !== 'done');
    untouched.seekEvent(session.playhead.event);
    expect(session.hashAt()).toBe(untouched.hashAt());
  },
);

it('resets the streak at a mistake, keeps it at a skip, and scores a question once', async () => {
  await openQuiz(await linkTo('raft'));
  for (const how of ['right', 'skip', 'right'] as const) await answerAndContinue(how);
  getQuiz().goBack();
  await answerAndContinue('right');
  expect(getQuiz().score.getState().streak).toBe(2);
  await answerAndContinue('wrong');
  expect(getQuiz().score.getState()).toEqual({
    streak: 0,
    best: 2,
    right: 2,
    answered: 3,
    skipped: 1,
  });
});

it('reveals, goes back and continues with a remote', async () => {
  const tab = await openQuiz(await linkTo('raft'));
  const first = getQuestion();
  const click = async (action: 'on' | 'back'): Promise<string> => {
    runClickerAction(tab.app, action);
    await settle();
    return getPhase();
  };
  expect(await click('on')).toBe('answered');
  expect(tab.app.session.world.node(first.node).role).toBe('candidate');
  await click('back');
  expect(getQuestion()).toBe(first);
  expect(tab.app.session.world.node(first.node).role).toBe('follower');
  await click('on');
  await click('on');
  expect(getQuestion().trigger).toBe('RequestVote');
});

it('takes Page Down and Page Up without a presentation', async () => {
  const tab = await openQuiz(await linkTo('raft'));
  await press(tab, 'next');
  expect(getPhase()).toBe('answered');
  await press(tab, 'back');
  expect(getPhase()).toBe('asking');
});

it('follows the playback controls', async () => {
  const tab = await openQuiz(await linkTo('raft'));
  const phases = [];
  for (const action of [
    'eventForward',
    'toggle',
    'toStart',
    'toggle',
    'toggle',
    'escape',
  ] as const) {
    await press(tab, action);
    phases.push(getPhase());
  }
  expect(phases).toEqual(['answered', 'asking', 'paused', 'asking', 'answered', 'closed']);
});

it('withdraws a question after a fault, and asks about the new run', async () => {
  const tab = await openQuiz(await linkTo('raft'));
  const { node } = getQuestion();
  tab.app.controls.act({ do: 'crash', node });
  await settle();
  expect(getPhase()).toBe('paused');
  await press(tab, 'toggle');
  expect(getQuestion().node).not.toBe(node);
});

it('goes into a branch and comes back', async () => {
  const tab = await openQuiz(await createRunLink(EXERCISE));
  const { node } = getQuestion();
  tab.app.controls.act({ do: 'crash', node });
  await settle();
  expect(isInBranch(tab)).toBe(true);
  await press(tab, 'toggle');
  expect(tab.app.session.playhead.event).toBe(getQuestion().step.event.number);
  await press(tab, 'leaveBranch');
  await press(tab, 'toggle');
  expect(getQuestion().node).toBe(node);
});

it('leaves a lesson where it was', async () => {
  const tab = await openTab(createLessonLink(LESSON));
  const { playhead } = tab.app.session;
  await press(tab, 'quizMe');
  await answerAndContinue('skip');
  await press(tab, 'leaveBranch');
  expect([getPhase(), tab.app.session.playhead]).toEqual(['closed', playhead]);
});

it.each(['lessons', 'program', 'compareFive', 'quizMe'] as const)(
  'closes with the action %s',
  async (action) => {
    const tab = await openQuiz();
    expect(getPhase()).toBe('asking');
    await press(tab, action);
    expect(getPhase()).toBe('closed');
  },
);

function expectRefusal(key: string): void {
  expect(getPhase()).toBe('closed');
  expect(JSON.stringify(noticeStore.getState())).toContain(key);
}

it('says which runs have no questions', async () => {
  const tab = await openQuiz();
  await tab.goTo(await linkTo('omega'));
  expectRefusal('quizMe.noAlgorithm');
  await openQuiz(await linkTo('bully', { variant: 'garcia-molina' }));
  expectRefusal('quizMe.noVariant');
});

it('does not open in homework', async () => {
  const tab = await openQuiz(createLessonLink(HOMEWORK));
  expectRefusal('quizMe.noGraded');
  const { instance, id } = getLessonStore(tab.app).getState().active!;
  await Promise.all([
    openLessonInstance(tab.app, { ...instance!, key: 'ada' }, { id, at: 0, tried: {} }),
    settle(),
  ]);
  await press(tab, 'quizMe');
  expectRefusal('quizMe.noGraded');
});
