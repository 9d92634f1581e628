/** Tests the threshold that the editor and the CLI share for warning about a dominant answer. */
import { expect, it } from 'vitest';
import { hasDominantAnswer } from './answerSpread';

it.each([
  [55, false],
  [60, false],
  [61, true],
])('decides whether an answer in %d of 100 instances is dominant', (count, expected) => {
  const answers = [{ answer: 'yes', count }];
  expect(hasDominantAnswer({ instances: 100, distinctInstances: 100, answers, rejected: [] })).toBe(
    expected,
  );
});
