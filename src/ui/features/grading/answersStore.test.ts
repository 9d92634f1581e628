/** Tests that grading is asynchronous, can be stopped, and is canceled by a new text. */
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

it("keeps the partial results when stopped", async () => {
  const checking = check(lesson);
  expect(answersStore.getState().progress).not.toBeNull();
  stop();
  await checking;
  const { checked, progress } = answersStore.getState();
  expect(progress).toBeNull();
  expect(checked?.isStopped).toBe(true);
  expect(checked?.answers.length).toBeLessThan(pile.expected.length);
});

it("discards the results for a text that was replaced", async () => {
  const checking = check(lesson);
  takeText('Nothing');
  await checking;
  expect(answersStore.getState()).toMatchObject({ text: 'Nothing', checked: null, progress: null });
});

it("clears the lesson when the text changes, unless the user chose it", () => {
  const choice = { id: 'a', title: 'A', load: () => Promise.resolve(lesson) };
  takeLesson(choice, false);
  takeText('x');
  expect(answersStore.getState().lesson).toBeNull();
  takeLesson(choice, true);
  takeText('y');
  expect(answersStore.getState().lesson).toBe(choice);
});
