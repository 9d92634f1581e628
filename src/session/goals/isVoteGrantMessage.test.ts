/**
 * Tests that each algorithm declares the messages that it draws as grants.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { algorithmRegistry, loadAlgorithm } from '../../algorithms/registry';
import { createSession } from '../createSession';
import { isVoteGrantMessage } from './isVoteGrantMessage';

it.each(algorithmRegistry.map(({ id }) => id))('%s declares its grants', async (id) => {
  const algorithm = (await loadAlgorithm(id))!;
  const { variantNames } = algorithm;
  for (const params of [{}, ...variantNames.slice(1).map((variant) => ({ variant }))]) {
    const run = createSession(
      { v: 2, algorithm: id, nodes: 4, params },
      algorithm,
      undefined,
      () => [],
    );
    run.seekUs(3e6);
    const { grants = [], messages } = run.algorithm.presentation;
    expect(Object.keys(messages)).toEqual(expect.arrayContaining([...grants]));
    expect(run.trace.sends).toBeGreaterThan(0);
    for (let sent = 0; sent < Math.min(run.trace.sends, 300); sent++) {
      const { type } = run.trace.sent(sent);
      // The votes within a store's own Raft cluster do not count.
      const isGrant =
        !type.startsWith('raft/') && messages[type]?.(run.message(sent)).shape === 'grant';
      expect(isVoteGrantMessage(run, sent), type).toBe(isGrant);
    }
  }
});
