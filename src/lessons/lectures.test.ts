/**
 * Checks the content of the ready lectures.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { LECTURES, loadLectureScenes } from './lectures';

it.each(LECTURES)('every scene of "$title" has speaker notes of its own', async (lecture) => {
  const { scenes } = (await loadLectureScenes(lecture)).lesson;
  expect(scenes.filter(({ notes }) => !notes).map(({ title }) => title)).toEqual([]);
  expect(new Set(scenes.map(({ notes }) => notes)).size).toBe(scenes.length);
});
