/**
 * Tests that onboarding prompts appear one at a time, only when they apply, and disappear once
 * completed.
 */
import { describe, expect, it } from 'vitest';
import { createFakeRun, createFakeWorld, createUserCommandRecord } from '../../lib/testing/fakes';
import { updateCompletedSteps, getCurrentOnboardingPrompt } from './onboardingPrompts';

const five = [{}, {}, {}, {}, {}];
const worldWithLeader = createFakeWorld(
  five,
  [{ node: 'n2', attempt: 1, sinceUs: 200_000 }],
  [],
  400_000,
);
const crash = createUserCommandRecord({ do: 'crash', node: 'leader' }, 400_000);

describe('onboarding prompts', () => {
  it('start with the lessons, whatever run is open', () => {
    expect(getCurrentOnboardingPrompt([], createFakeRun(createFakeWorld(five)))).toEqual({
      id: 'lesson',
      node: null,
    });
  });

  it('then suggest crashing the leader, but only while there is one', () => {
    expect(getCurrentOnboardingPrompt(['lesson'], createFakeRun(worldWithLeader))).toEqual({
      id: 'crash',
      node: 'n2',
    });
    expect(getCurrentOnboardingPrompt(['lesson'], createFakeRun(createFakeWorld(five)))).toBeNull();
  });

  it('count any manual crash as completed, but not a scripted one', () => {
    expect(updateCompletedSteps([], createFakeRun(worldWithLeader, { commands: [crash] }))).toEqual(
      ['crash'],
    );
    const scripted = { ...crash, origin: 'script' as const };
    expect(
      updateCompletedSteps([], createFakeRun(worldWithLeader, { commands: [scripted] })),
    ).toEqual([]);
  });

  it('suggest the explanation only after a new leader is established', () => {
    const during = createFakeRun(createFakeWorld([{ up: false }, {}, {}]), { commands: [crash] });
    expect(getCurrentOnboardingPrompt(['lesson', 'crash'], during)).toBeNull();
    const after = createFakeWorld(
      five,
      [{ node: 'n3', attempt: 2, sinceUs: 900_000 }],
      [],
      950_000,
    );
    expect(
      getCurrentOnboardingPrompt(['lesson', 'crash'], createFakeRun(after, { commands: [crash] })),
    ).toEqual({
      id: 'why',
      node: 'n3',
    });
  });

  it('then suggest a partition, then sharing, then nothing', () => {
    const run = createFakeRun(worldWithLeader);
    expect(getCurrentOnboardingPrompt(['lesson', 'crash', 'why'], run)?.id).toBe('cut');
    expect(getCurrentOnboardingPrompt(['lesson', 'crash', 'why', 'cut'], run)?.id).toBe('share');
    expect(getCurrentOnboardingPrompt(['lesson', 'crash', 'why', 'cut', 'share'], run)).toBeNull();
  });

  it('never remove a node needed for a majority or interrupt a script', () => {
    const leadership = { node: 'n2', attempt: 1, sinceUs: 200_000 };
    const three = (first: { up?: boolean; paused?: boolean }) =>
      createFakeRun(createFakeWorld([first, {}, {}], [leadership], [], 400_000));
    expect(getCurrentOnboardingPrompt(['lesson'], three({}))).toEqual({ id: 'crash', node: 'n2' });
    expect(getCurrentOnboardingPrompt(['lesson'], three({ up: false }))?.first).toEqual({
      do: 'restart',
      node: 'n1',
    });
    expect(getCurrentOnboardingPrompt(['lesson'], three({ paused: true }))).toBeNull();
    const later = { ...crash, us: 900_000, origin: 'script' as const, outcome: null };
    expect(
      getCurrentOnboardingPrompt(['lesson'], createFakeRun(worldWithLeader, { commands: [later] })),
    ).toBeNull();
  });

  it('return the same list of completed steps if nothing changed', () => {
    const done = ['crash'] as const;
    expect(updateCompletedSteps(done, createFakeRun(worldWithLeader))).toBe(done);
  });
});
