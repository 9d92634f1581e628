/** Tests which rounds a presented exercise stops at. */
import { expect, it } from 'vitest';
import { getRoundEndUs } from '../../../narration/rounds/rounds';
import { createTestSession } from '../../../drawing/testing/fixtures';
import { isAnswerReached } from '../../../session/exercises/exerciseAnswer';
import { findNextRound, findPreviousRound } from './exerciseRounds';

it('skips the rounds in which nothing happens, in both directions', async () => {
  const session = await createTestSession({
    nodes: 3,
    timing: 'textbook',
    commands: [{ atMs: 20, do: 'timeout', node: 'n1' }],
  });
  const rounds = [0];
  for (let round = findNextRound(session); round !== null; round = findNextRound(session)) {
    session.seekUs(getRoundEndUs(round));
    expect(findPreviousRound(session)).toBe(rounds.at(-1));
    rounds.push(round);
  }
  expect(rounds).toEqual([0, 1, 21, 22, 23, 24, 25]);
  expect(isAnswerReached(session)).toBe(true);
});
