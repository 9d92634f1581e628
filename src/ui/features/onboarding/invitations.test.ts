/**
 * Tests that onboarding prompts appear one at a time, only when they apply, and disappear once
 * completed.
 */
import { describe, expect, it } from 'vitest';
import { fakeRun, fakeWorld, handCommand } from '../../lib/testing/fakes';
import { doneSoFar, invitationNow } from './invitations';

const five = [{}, {}, {}, {}, {}];
const led = fakeWorld(five, [{ node: 'n2', attempt: 1, sinceUs: 200_000 }], [], 400_000);
const crash = handCommand({ do: 'crash', node: 'leader' }, 400_000);

describe("onboarding prompts", () => {
  it("start with the lessons, whatever run is open", () => {
    expect(invitationNow([], fakeRun(fakeWorld(five)))).toEqual({ id: 'lesson', node: null });
  });

  it("then suggest crashing the leader, but only while there is one", () => {
    expect(invitationNow(['lesson'], fakeRun(led))).toEqual({ id: 'crash', node: 'n2' });
    expect(invitationNow(['lesson'], fakeRun(fakeWorld(five)))).toBeNull();
  });

  it("count any manual crash as completed, but not a scripted one", () => {
    expect(doneSoFar([], fakeRun(led, { commands: [crash] }))).toEqual(['crash']);
    const scripted = { ...crash, origin: 'script' as const };
    expect(doneSoFar([], fakeRun(led, { commands: [scripted] }))).toEqual([]);
  });

  it("suggest the explanation only after a new leader is established", () => {
    const during = fakeRun(fakeWorld([{ up: false }, {}, {}]), { commands: [crash] });
    expect(invitationNow(['lesson', 'crash'], during)).toBeNull();
    const after = fakeWorld(five, [{ node: 'n3', attempt: 2, sinceUs: 900_000 }], [], 950_000);
    expect(invitationNow(['lesson', 'crash'], fakeRun(after, { commands: [crash] }))).toEqual({
      id: 'why',
      node: 'n3',
    });
  });

  it("then suggest a partition, then sharing, then nothing", () => {
    const run = fakeRun(led);
    expect(invitationNow(['lesson', 'crash', 'why'], run)?.id).toBe('cut');
    expect(invitationNow(['lesson', 'crash', 'why', 'cut'], run)?.id).toBe('share');
    expect(invitationNow(['lesson', 'crash', 'why', 'cut', 'share'], run)).toBeNull();
  });

  it("never remove a node needed for a majority or interrupt a script", () => {
    const seat = { node: 'n2', attempt: 1, sinceUs: 200_000 };
    const three = (first: { up?: boolean; paused?: boolean }) =>
      fakeRun(fakeWorld([first, {}, {}], [seat], [], 400_000));
    expect(invitationNow(['lesson'], three({}))).toEqual({ id: 'crash', node: 'n2' });
    expect(invitationNow(['lesson'], three({ up: false }))?.first).toEqual({
      do: 'restart',
      node: 'n1',
    });
    expect(invitationNow(['lesson'], three({ paused: true }))).toBeNull();
    const later = { ...crash, us: 900_000, origin: 'script' as const, outcome: null };
    expect(invitationNow(['lesson'], fakeRun(led, { commands: [later] }))).toBeNull();
  });

  it("return the same list of completed steps if nothing changed", () => {
    const done = ['crash'] as const;
    expect(doneSoFar(done, fakeRun(led))).toBe(done);
  });
});
