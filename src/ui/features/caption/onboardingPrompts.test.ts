/**
 * Tests that onboarding prompts appear one at a time, only when they apply, and disappear once
 * completed.
 */
import { describe, expect, it } from 'vitest';
import { openScenarioDocument } from '../../../session/testing/runScenarioDocument';
import {
  createFakeRun,
  createFakeWorld,
  createUserCommandRecord,
} from '../../lib/testing/fakeRuns';
import { findWinningEvent, getCurrentOnboardingPrompt } from './onboardingPrompts';

const crash = createUserCommandRecord({ do: 'crash', node: 'leader' }, 400_000);

function createRun(leaderSinceUs: number, commands = [crash]) {
  const leadership = { node: 'n3', attempt: 2, sinceUs: leaderSinceUs };
  return createFakeRun(createFakeWorld([{}, {}, {}], [leadership], [], 950_000), { commands });
}

describe('onboarding prompts', () => {
  it('do not appear before the user causes a fault', () => {
    expect(getCurrentOnboardingPrompt([], createRun(900_000, []), false)).toBeNull();
    const scripted = { ...crash, origin: 'script' as const };
    expect(getCurrentOnboardingPrompt([], createRun(900_000, [scripted]), false)).toBeNull();
  });

  it('suggest the explanation only after a new leader is established', () => {
    expect(getCurrentOnboardingPrompt([], createRun(200_000), false)).toBeNull();
    expect(getCurrentOnboardingPrompt([], createRun(900_000), false)).toEqual({
      id: 'why',
      node: 'n3',
    });
  });

  it('then suggest sharing, then nothing', () => {
    expect(getCurrentOnboardingPrompt(['why'], createRun(900_000), false)?.id).toBe('share');
    expect(getCurrentOnboardingPrompt(['why', 'share'], createRun(900_000), false)).toBeNull();
  });

  it('offer an unfinished lesson first, until it is dismissed', () => {
    expect(getCurrentOnboardingPrompt([], createRun(900_000), true)?.id).toBe('lesson');
    expect(getCurrentOnboardingPrompt(['lesson'], createRun(900_000), true)?.id).toBe('why');
  });
});

it.each(['bully', 'chubby', 'successor-watch', 'raft', 'zookeeper'])(
  'explains a win of %s at the winner’s own step, not when the others follow',
  async (algorithm) => {
    const commands = [{ atMs: 3000, do: 'crash', node: 'leader' }];
    const run = await openScenarioDocument({ algorithm, nodes: 5, commands });
    run.seekUs(20_000_000);
    const { node } = run.world.leaderships[0]!;
    const event = findWinningEvent(run, node)!;
    expect(run.world.ids[run.trace.actorOf(event)]).toBe(node);
    expect(run.trace.timeUs(event)).toBeGreaterThan(3_000_000);
  },
);
