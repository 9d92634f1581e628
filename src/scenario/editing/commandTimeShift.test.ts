/**
 * Tests that `shiftMs` delays the scripted commands and the end of the run by one offset per seed,
 * without affecting other random draws.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../../algorithms/bully/index';
import { algorithm as raft } from '../../algorithms/raft/index';
import { Kernel } from '../../engine/kernel';
import { createSession } from '../../session/createSession';
import { runToEnd } from '../../session/runToEnd';
import { buildRunSummary } from '../../session/runSummary';
import { buildRunSpec } from '../buildRunSpec';
import { validateScenario } from '../validation/validateScenario';
import { getScenarioTimeShiftUs } from './commandTimeShift';
import type { Scenario } from '../types';

const CRASH: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 3,
  commands: [
    { atMs: 700, do: 'crash', node: 'leader' },
    { atMs: [900, 950], do: 'restart', node: 'crashed' },
  ],
  untilMs: 1500,
};

const seeds = Array.from({ length: 60 }, (_, n) => String(n));

function getCommandAndEndTimes(scenario: Scenario): readonly number[] {
  const spec = buildRunSpec(scenario, raft);
  return [...new Kernel(spec).commandTimes(), spec.untilUs ?? -1];
}

describe('shiftMs', () => {
  it('delays all commands and the end by the same offset, which varies by seed', () => {
    const drawn = seeds.map((seed) => {
      const shift = getScenarioTimeShiftUs({ ...CRASH, seed, shiftMs: [100, 400] });
      const moved = getCommandAndEndTimes({ ...CRASH, seed, shiftMs: [100, 400] });
      expect(moved).toEqual(getCommandAndEndTimes({ ...CRASH, seed }).map((us) => us + shift));
      return shift;
    });
    expect(new Set(drawn).size).toBeGreaterThan(50);
    expect(Math.min(...drawn)).toBeGreaterThanOrEqual(100_000);
    expect(Math.max(...drawn)).toBeLessThanOrEqual(400_000);
    expect(Math.max(...drawn) - Math.min(...drawn)).toBeGreaterThan(250_000);
  });

  it('gives every cluster the same offset for the same seed', () => {
    const shift = { seed: '7', shiftMs: [0, 1000] } as const;
    expect(getScenarioTimeShiftUs({ ...CRASH, ...shift })).toBe(
      getScenarioTimeShiftUs({ v: 2, algorithm: 'bully', nodes: 9, ...shift }),
    );
  });

  it('does not change the run before the first command', () => {
    const hashAt = (scenario: Scenario): string => {
      const session = createSession(scenario, raft, undefined, () => []);
      session.seekUs(699_000);
      return session.hashAt();
    };
    expect(hashAt({ ...CRASH, shiftMs: [10, 500] })).toBe(hashAt(CRASH));
    const getFinalHash = (scenario: Scenario) =>
      buildRunSummary(runToEnd(scenario, raft, () => [])).traceHash;
    expect(getFinalHash({ ...CRASH, shiftMs: 0 })).toBe(getFinalHash(CRASH));
    expect(getFinalHash({ ...CRASH, shiftMs: 20 })).not.toBe(getFinalHash(CRASH));
  });

  it('does not shift user commands, so a saved run replays identically', () => {
    const session = createSession({ ...CRASH, shiftMs: [10, 500] }, raft, undefined, () => []);
    session.seekUs(300_000);
    session.act({ do: 'crash', node: 'n1' });
    session.seekUs(2_000_000);
    const reopened = createSession(session.toScenario(), raft, undefined, () => []);
    reopened.seekUs(2_000_000);
    expect(reopened.hashAt()).toBe(session.hashAt());
    expect(reopened.commands.map(({ us }) => us)).toEqual(session.commands.map(({ us }) => us));
    expect(reopened.commands.at(-1)?.outcome?.us).toBe(300_000);
  });

  it("rejects invalid times and accepts the documentation's example", () => {
    expect(validateScenario({ ...CRASH, shiftMs: [3, 1] }, raft, 'link').ok).toBe(false);
    expect(validateScenario({ ...CRASH, shiftMs: -1 }, raft, 'link').ok).toBe(false);
    const page = readFileSync(
      join(import.meta.dirname, '../../../docs/reference/scenarios.md'),
      'utf8',
    );
    const part = page.slice(page.indexOf('## Randomizing the time of faults'));
    const example: unknown = JSON.parse(/```json\n(.*)\n```/.exec(part)?.[1] ?? '');
    expect(validateScenario(example, bully, 'link')).toMatchObject({ ok: true, value: example });
  });
});
