/** Checking answers leaves the page awake: it can be stopped, and another text takes its place. */
import { beforeEach, expect, it } from 'vitest';
import type { LoadedLesson } from '../../../lessons';
import { readLesson } from '../../../lessons';
import type { Pile } from '../../../lessons/testing/answers';
import { CLASS_LESSON, classPile } from '../../../lessons/testing/answers';
import { answersStore, check, stop, takeLesson, takeText } from './answersStore';

let lesson: LoadedLesson;
let pile: Pile;

beforeEach(async () => {
  const read = await readLesson(CLASS_LESSON, 'link');
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  lesson = read.value;
  pile = await classPile();
  takeText(pile.text);
});

it('keeps what is known when somebody stops it', async () => {
  const checking = check(lesson);
  expect(answersStore.getState().progress).not.toBeNull();
  stop();
  await checking;
  const { checked, progress } = answersStore.getState();
  expect(progress).toBeNull();
  expect(checked?.isStopped).toBe(true);
  expect(checked?.answers.length).toBeLessThan(pile.expected.length);
});

it('says nothing of a text that is no longer there', async () => {
  const checking = check(lesson);
  takeText('Nothing');
  await checking;
  expect(answersStore.getState()).toMatchObject({ text: 'Nothing', checked: null, progress: null });
});

it('forgets the lesson with the text, unless somebody has said which it is', () => {
  const choice = { id: 'a', title: 'A', load: () => Promise.resolve(lesson) };
  takeLesson(choice, false);
  takeText('x');
  expect(answersStore.getState().lesson).toBeNull();
  takeLesson(choice, true);
  takeText('y');
  expect(answersStore.getState().lesson).toBe(choice);
});
