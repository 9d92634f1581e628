/** Tests how far the search for an explained violation simulates a run without an end time. */
import { expect, it } from 'vitest';
import { createSession } from '../../session/createSession';
import { findExplainedViolation } from './findExplainedViolation';
import { loadSearchTarget } from './searchTarget';

it('stops soon after a run goes quiet, so that the time axis stays readable', async () => {
  const scenario = {
    v: 2,
    algorithm: 'bully',
    nodes: 3,
    timing: 'textbook',
    commands: [{ atMs: 0, do: 'timeout', node: 'n1' }],
  } as const;
  const session = createSession(scenario, (await loadSearchTarget(scenario)).algorithm);
  expect(findExplainedViolation(session, 'G1')).toBeNull();
  expect(session.ended?.reason).toBe('quiet');
  expect(session.frontier.us).toBeLessThan(100_000);
});
