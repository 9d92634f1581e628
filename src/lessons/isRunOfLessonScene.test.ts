/** Tests that grading refuses what only a branch can do. */
import { expect, it } from 'vitest';
import type { Scenario } from '../scenario/types';
import { isRunOfLessonScene } from './isRunOfLessonScene';

const SCENE: Scenario = { v: 2, algorithm: 'bully', nodes: 3, timing: 'textbook' };

it.each<[Partial<Scenario>, boolean]>([
  [{ commands: [{ atMs: 1, do: 'heal', origin: 'hand' }] }, true],
  [{ commands: [{ atMs: 1, do: 'detect', origin: 'hand' }] }, false],
  [{ branch: {} }, false],
])('an answer with %j is accepted: %s', (answer, isAccepted) => {
  expect(isRunOfLessonScene(SCENE, { ...SCENE, ...answer })).toBe(isAccepted);
});
