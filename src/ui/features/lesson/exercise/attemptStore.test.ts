/** Tests that the answers to an exercise survive a reload, and that bad storage does no harm. */
import { expect, it } from 'vitest';
import { writeSessionStorage } from '../../../lib/browserStorage';
import { installFakeBrowser } from '../../../lib/testing/fakeBrowser';
import type { Attempt } from './attemptStore';
import { attemptStore } from './attemptStore';

installFakeBrowser();

const attempt: Attempt = {
  key: 'run',
  at: 1,
  responses: { 0: { type: 'node', value: null } },
  misses: { 1: { type: 'number', value: 9 } },
};

it('stores the answers until they are cleared', () => {
  attemptStore.save(attempt);
  expect(attemptStore.read()).toEqual(attempt);
  attemptStore.clear();
  expect(attemptStore.read()).toBeNull();
});

it.each([
  '{"key":',
  'null',
  JSON.stringify({ ...attempt, at: -1 }),
  JSON.stringify({ ...attempt, misses: null }),
  JSON.stringify({ ...attempt, responses: { 0: { type: 'nodes', value: 1 } } }),
])('ignores the damaged text %s', (text) => {
  writeSessionStorage('exerciseAttempt', text);
  expect(attemptStore.read()).toBeNull();
});
