/** Tests that homework is kept for each lesson, student and instance, with two tabs and when storage fails. */
import { expect, it, onTestFinished } from 'vitest';
import type { Lesson, LoadedLessonScene } from '../../../lessons';
import type { Command } from '../../../engine/protocol';
import { CURRENT_REVISION } from '../../../scenario/versions/formerReleases';
import { installFakeBrowser } from '../../lib/testing/fakeBrowser';
import type { TaskAttempt } from './storedHomework';
import {
  findSavedWork,
  findStudentProfile,
  hasSavedAnswers,
  homeworkStore,
  findOldestRevision,
  loadStudentWork,
  markSubmissionExported,
  saveAttempt,
  saveStudentPosition,
  saveWork,
  startPreviewWork,
} from './homeworkStore';
import { lessonProgressStore } from './lessonProgress';

const browser = installFakeBrowser();
const lesson: Lesson = { v: 1, title: 'Week 1', scenes: [] };
const scene = { questionId: 'Q', instanceHash: 'a', scene: {} } as LoadedLessonScene;
const otherScene = { ...scene, questionId: 'R' };
const response = { type: 'number', value: 7 } as const;
const HEAL: readonly Command[] = [{ atMs: 5, do: 'heal', origin: 'hand' }];

const createAttempt = (commands: readonly Command[], isSolved: boolean): TaskAttempt => ({
  commands,
  playhead: { event: 3, us: 5000 },
  isSolved,
});

function findResponse(id: string, of = lesson, at = scene): unknown {
  loadStudentWork(of, { id, name: '' });
  return findSavedWork(at).response;
}

it('keeps an answer for its lesson, student and instance only', () => {
  loadStudentWork(lesson, { id: 'AB1', name: 'Ada' });
  saveWork(scene, { response });
  expect(findSavedWork({ ...scene, instanceHash: 'b' })).toEqual({});
  expect(findResponse('AB2')).toBeUndefined();
  expect(findResponse('AB1', { ...lesson, title: 'Week 2' })).toBeUndefined();
  expect(findResponse('ab1')).toEqual(response);
});

it('knows whether a lesson has saved answers, which a name alone is not', () => {
  loadStudentWork(lesson, { id: 'AB1', name: 'Ada' });
  expect(hasSavedAnswers(lesson)).toBe(false);
  saveWork(scene, { response });
  expect(hasSavedAnswers(lesson)).toBe(true);
  expect(hasSavedAnswers({ ...lesson, title: 'Week' })).toBe(false);
  saveWork(scene, { response: undefined });
  expect(hasSavedAnswers(lesson)).toBe(false);
});

it('keeps a name and a position for each student', () => {
  loadStudentWork(lesson, { id: 'AB1', name: 'Ada' });
  saveStudentPosition(lesson, 'AB1', 2);
  expect(findStudentProfile(lesson, 'AB2')).toEqual({});
  loadStudentWork(lesson, { id: 'AB2', name: 'Bob' });
  saveStudentPosition(lesson, 'AB2', 1);
  expect(findStudentProfile(lesson, 'ab1')).toEqual({ name: 'Ada', at: 2 });
});

it('stores nothing in a preview', () => {
  startPreviewWork('AB1');
  saveWork(scene, { response });
  expect(findSavedWork(scene).response).toEqual(response);
  expect(Object.keys(browser.local)).toEqual([]);
});

it("leaves another tab's attempt alone until this tab acts", () => {
  loadStudentWork(lesson, { id: 'AB1', name: '' });
  const solved = createAttempt(HEAL, true);
  saveAttempt(scene, solved, []);
  // A tab that opened the task earlier plays it, and even reaches the goal without an action.
  for (const isSolved of [false, true]) saveAttempt(scene, createAttempt([], isSolved), []);
  expect(findSavedWork(scene).attempt).toEqual(solved);
  saveAttempt(scene, createAttempt([], false), HEAL);
  expect(findSavedWork(scene).attempt, 'the action was undone').toBeUndefined();
});

it('marks an attempt as solved when its run gets there, and keeps it solved', () => {
  loadStudentWork(lesson, { id: 'AB1', name: '' });
  saveAttempt(scene, createAttempt(HEAL, false), []);
  for (const isSolved of [true, false]) saveAttempt(scene, createAttempt(HEAL, isSolved), HEAL);
  expect(findSavedWork(scene).attempt?.isSolved).toBe(true);
});

it("keeps another tab's answers when it saves those that storage refused", () => {
  const firstTab = browser.openTab();
  loadStudentWork(lesson, { id: 'AB1', name: '' });
  browser.local.capacity = 0;
  saveWork(scene, { response });
  browser.local.capacity = Infinity;
  browser.openTab();
  saveWork(otherScene, { response });
  firstTab.focus();
  saveWork({ ...scene, questionId: 'S' }, { response });
  expect(browser.asksBeforeClosing()).toBe(false);
  browser.openTab();
  for (const at of [scene, otherScene]) expect(findResponse('AB1', lesson, at)).toEqual(response);
});

it.each([
  ['full', () => (browser.local.capacity = 0)],
  ['blocked', () => browser.blockStorage()],
])('prompts from the first answer until it is submitted, if storage is %s', (_, breakStorage) => {
  breakStorage();
  loadStudentWork(lesson, { id: 'AB1', name: '' });
  expect(homeworkStore.getState().isUnsaved).toBe(true);
  expect(browser.asksBeforeClosing()).toBe(false);
  saveWork(scene, { response });
  expect(findResponse('AB2')).toBeUndefined();
  markSubmissionExported();
  expect(browser.asksBeforeClosing(), 'only the second student has submitted').toBe(true);
  expect(findResponse('AB1')).toEqual(response);
  markSubmissionExported();
  expect(browser.asksBeforeClosing()).toBe(false);
  saveWork(otherScene, { response });
  expect(browser.asksBeforeClosing()).toBe(true);
});

it('opens the name, position and work that the released version stored', () => {
  const before = lessonProgressStore.getState();
  onTestFinished(() => lessonProgressStore.setState(before));
  lessonProgressStore.setState({ places: [{ id: 'file Week 1', at: 1, of: 2, tried: {} }] });
  const work = { response, attempt: createAttempt(HEAL, true), changedAtMs: 1 };
  browser.local.setItem('conclave.homework.Week 1', '{"id":"ab1","name":"Ada"}');
  browser.local.setItem('conclave.homework.Week 1\nab1', JSON.stringify({ 'a Q': work }));
  expect(findStudentProfile(lesson, 'AB2')).toEqual({});
  expect(findStudentProfile(lesson, 'AB1')).toEqual({ name: 'Ada', at: 1 });
  loadStudentWork(lesson, { id: 'AB1', name: 'Ada' });
  expect(findSavedWork(scene)).toEqual(work);
  expect(findOldestRevision([scene, otherScene])).toBe(1);
  saveWork(scene, { response });
  expect(findOldestRevision([scene, otherScene])).toBe(CURRENT_REVISION);
});
