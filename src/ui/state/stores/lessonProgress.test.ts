/** Tests lesson progress with two tabs, full storage and entries from the released version. */
import { afterAll, beforeEach, expect, it } from 'vitest';
import { installFakeBrowser } from '../../lib/testing/fakeBrowser';
import type { LessonProgress } from './lessonProgress';
import { findUnfinishedLesson, lessonProgressStore, parseLessonProgress } from './lessonProgress';
import { saveLessonProgress } from './saveLessonProgress';

const browser = installFakeBrowser();
const before = lessonProgressStore.getState();
beforeEach(() => lessonProgressStore.setState({ places: [] }));
afterAll(() => lessonProgressStore.setState(before));

const readStored = (): readonly LessonProgress[] =>
  parseLessonProgress(browser.local.getItem('conclave.lessons'));
const storeInOtherTab = (...places: LessonProgress[]): void =>
  browser.local.setItem('conclave.lessons', JSON.stringify(places));

it("keeps another tab's lessons and first answers, until the lesson is restarted", () => {
  saveLessonProgress({ id: 'a', at: 0, of: 4, tried: {} });
  const other = { id: 'b', at: 1, of: 2, tried: {} };
  storeInOtherTab({ id: 'a', at: 2, of: 4, tried: { 0: false, 1: true } }, other);
  saveLessonProgress({ id: 'a', at: 1, of: 4, tried: { 0: true } });
  expect(readStored()).toEqual([other, { id: 'a', at: 1, of: 4, tried: { 0: false, 1: true } }]);
  saveLessonProgress({ id: 'a', at: 0, of: 4, tried: {} });
  expect(readStored()[1]?.tried).toEqual({});
});

it('saves the progress that storage refused once there is space', () => {
  storeInOtherTab({ id: 'c', at: 1, of: 4, tried: {} });
  browser.local.capacity = 0;
  saveLessonProgress({ id: 'c', at: 3, of: 4, tried: {} });
  browser.local.capacity = Infinity;
  saveLessonProgress({ id: 'd', at: 1, of: 4, tried: {} });
  expect(readStored()).toMatchObject([{ id: 'c', at: 3 }, { id: 'd' }]);
});

it('offers no unopened lesson as unfinished', () => {
  const places = parseLessonProgress(
    '[{"id":"first","at":5,"of":5,"tried":{"0":true}},{"id":"second","at":0,"of":6}]',
  );
  expect(findUnfinishedLesson(places)).toBeNull();
  const opened = parseLessonProgress('[{"id":"third","at":0,"of":6,"tried":{}}]');
  expect(findUnfinishedLesson(opened)?.id).toBe('third');
});
