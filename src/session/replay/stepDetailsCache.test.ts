/**
 * Tests that step details are correct in any access order, and that each step's world view stays
 * fixed.
 */
import { describe, expect, it } from 'vitest';
import { toyAlgorithm } from '../../engine/testing/toyAlgorithm';
import type { Scenario } from '../../scenario/types';
import { createSession } from '../createSession';
import { runFromStart, serializeWorld } from '../testing/freshRunOracle';
import type { Session } from '../types';

const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'toy',
  nodes: 5,
  seed: '3',
  network: { loss: 0.05, duplicate: 0.05 },
  disk: { writeMs: [0, 6] },
  commands: [
    { atMs: 400, do: 'crash', node: 'leader' },
    { atMs: 700, do: 'restart', node: 'crashed' },
    { atMs: 900, do: 'pause', node: 'leader', forMs: 100 },
  ],
  untilMs: 3000,
};

function runScenario(): Session {
  const session = createSession(SCENARIO, toyAlgorithm, undefined, () => []);
  session.seekUs(3_000_000);
  return session;
}

/** Returns a deterministic, scattered sequence of indices. */
function getScatteredIndices(count: number, below: number): number[] {
  return Array.from({ length: count }, (_, i) => (i * 7919 + 13) % below);
}

describe('a step', () => {
  it('is the same regardless of the order in which steps are requested', () => {
    const session = runScenario();
    const { steps } = runFromStart(session, session.frontier.event);
    const forwards = steps.map((_, event) => event);
    const backwards = [...forwards].reverse();
    for (const order of [getScatteredIndices(300, steps.length), backwards, forwards]) {
      for (const event of order) {
        const { world: _w, ...step } = session.step(event);
        const { world: _v, ...expected } = steps[event] as (typeof steps)[number];
        expect(step).toEqual(expected);
      }
    }
  });

  it('keeps its own world state while other steps are requested', () => {
    const session = runScenario();
    const numbers = getScatteredIndices(12, session.frontier.event);
    const savedSteps = numbers.map((event) => session.step(event));
    session.seekEvent(1);
    for (const [i, event] of numbers.entries()) {
      const { world } = savedSteps[i] as (typeof savedSteps)[number];
      const { kernel } = runFromStart(session, event + 1);
      expect(serializeWorld(world)).toEqual(serializeWorld(kernel.view));
      expect(world.linked('n1', 'n2')).toBe(kernel.view.linked('n1', 'n2'));
      expect(world.part('n1', 'toy')).toEqual(kernel.view.part('n1', 'toy'));
    }
    expect(session.world.events).toBe(1);
  });

  it('throws RangeError for an event outside the run', () => {
    const session = runScenario();
    for (const event of [-1, session.frontier.event, NaN]) {
      expect(() => session.step(event)).toThrow(RangeError);
    }
    expect(() => session.hashAt(session.frontier.event + 1)).toThrow(RangeError);
    expect(session.hashAt(session.frontier.event)).toBe(session.hashAt());
  });

  it('reflects the new timeline after a fork', () => {
    const session = runScenario();
    const event = session.trace.countAt(500_000) + 20;
    const before = session.step(event);
    session.seekUs(500_000);
    session.act({ do: 'crash', node: 'n3' });
    session.seekUs(3_000_000);
    const after = session.step(event);
    expect(after.event).toEqual(session.trace.event(event));
    expect(after).not.toEqual(before);
  });
});

describe('a message', () => {
  it('has its fields even if a disk write deferred its sending', () => {
    const session = runScenario();
    const { steps } = runFromStart(session, session.frontier.event);
    let seen = 0;
    for (const step of steps) {
      for (const effect of step.effects) {
        if (effect.do !== 'send' || effect.sent < 0) continue;
        expect(session.message(effect.sent)).toEqual(effect.message);
        seen++;
      }
    }
    expect(seen).toBe(session.trace.sends);
    expect(() => session.message(seen)).toThrow(RangeError);
  });
});
