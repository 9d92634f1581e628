/**
 * Tests that a program that does too much work is stopped, and that the remaining tests are skipped.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { findAssignment } from './assignmentCatalog';
import { runAssignment } from './runAssignment';
import type { Assignment } from './types';

const LARGE_PING_PONG = `export default {
  init: () => ({ leader: null }),
  onStart(state, node) { node.broadcast('PING', { n: 0 }); },
  onMessage: {
    PING(state, node, { n }, from) { node.send(from, 'PING', { n: n + 1, text: 'x'.repeat(4000) }); },
  },
};`;

it('stops a program at its work budget, and skips the remaining tests', async () => {
  const { tests } = await runAssignment(findAssignment('bully') as Assignment, LARGE_PING_PONG);
  const [first, ...rest] = tests;
  expect(first).toMatchObject({
    programError: { kind: 'workLimit', line: 5, handler: 'onMessage.PING' },
  });
  expect(rest).not.toEqual([]);
  for (const test of rest)
    expect(test).toMatchObject({
      passed: false,
      runs: 0,
      actual: expect.stringMatching(/^Not run/),
    });
});
