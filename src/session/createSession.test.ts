/**
 * Tests the session against a naive oracle: after any user action, the world at the playhead must
 * equal a fresh run with the same commands. Uses the toy algorithm.
 */
import { describe, expect, it } from 'vitest';
import { Kernel } from '../engine/kernel';
import { toyAlgorithm } from '../engine/testing/toyAlgorithm';
import { buildRunSpec } from '../scenario/buildRunSpec';
import type { Scenario } from '../scenario/types';
import { ENGINE_VERSION } from '../engine/types/runSpec';
import { createSession } from './createSession';
import type { Session } from './types';

const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'toy',
  nodes: 5,
  seed: '7',
  network: { loss: 0.03, duplicate: 0.03 },
  disk: { writeMs: [0, 4] },
  commands: [
    { atMs: 500, do: 'crash', node: 'leader' },
    { atMs: 900, do: 'restart', node: 'crashed' },
    { atMs: 1500, do: 'partition', groups: [['leader', 'any'], ['rest']] },
    { atMs: 2200, do: 'heal' },
  ],
};

function open(scenario: Scenario = SCENARIO): Session {
  return createSession(scenario, toyAlgorithm, undefined, () => []);
}

/** Returns the hash after `events` events of a fresh run of the session's scenario. */
function computeFreshHash(session: Session, events = session.playhead.event): string {
  const kernel = new Kernel(buildRunSpec(session.toScenario(), toyAlgorithm));
  while (kernel.events < events) kernel.step();
  return kernel.hash();
}

describe('the playhead', () => {
  it('matches a fresh run after any seek', () => {
    const session = open();
    session.seekUs(3_000_000);
    const end = session.playhead.event;
    expect(end).toBeGreaterThan(600);
    for (const event of [end, 0, 1, 300, 299, 256, 255, 257, end - 1, 17, end]) {
      session.seekEvent(event);
      expect(session.playhead.event).toBe(event);
      expect(session.world.events).toBe(event);
      expect(session.hashAt()).toBe(computeFreshHash(session));
    }
  });

  it('steps back through exactly the states it stepped forward through', () => {
    const session = open();
    const hashes: string[] = [];
    for (let i = 0; i < 320; i++) {
      hashes.push(session.hashAt());
      expect(session.stepForward()).toBe(true);
    }
    for (let i = 319; i >= 0; i--) {
      expect(session.stepBack()).toBe(true);
      expect(session.hashAt()).toBe(hashes[i]);
    }
    expect(session.stepBack()).toBe(false);
  });

  it('reaches all events at a timestamp, however many were already computed', () => {
    const atStart = SCENARIO.nodes as number;
    for (const known of [0, 1, atStart]) {
      const sought = open();
      sought.seekEvent(known);
      sought.seekUs(0);
      expect(sought.playhead, `after a seek from ${known}`).toEqual({ event: atStart, us: 0 });
      const advanced = open();
      advanced.seekEvent(known);
      expect(advanced.advanceTo(0, 100)).toBe(true);
      expect(advanced.playhead, `advanced from ${known}`).toEqual({ event: atStart, us: 0 });
    }
  });

  it('advances within an event budget and reports when the budget runs out', () => {
    const session = open();
    expect(session.advanceTo(1_000_000, 10)).toBe(false);
    expect(session.playhead.event).toBe(10);
    expect(session.advanceTo(1_000_000, 100_000)).toBe(true);
    expect(session.playhead.us).toBe(1_000_000);
    expect(session.trace.timeUs(session.playhead.event - 1)).toBeLessThanOrEqual(1_000_000);
  });

  it('replays the same events after rewinding', () => {
    const session = open();
    session.seekUs(2_500_000);
    const hash = session.hashAt();
    session.seekUs(100_000);
    session.advanceTo(2_500_000, Infinity);
    expect(session.hashAt()).toBe(hash);
  });

  it("stops at the scenario's end time and reports the reason", () => {
    const session = open({ ...SCENARIO, untilMs: 700 });
    expect(session.advanceTo(5_000_000, Infinity)).toBe(true);
    expect(session.playhead.us).toBe(700_000);
    expect(session.ended).toEqual({ reason: 'until', us: 700_000, detail: '' });
    expect(session.stepForward()).toBe(false);
  });
});

describe('details', () => {
  it("recomputes a step's states, effects and message", () => {
    const session = open();
    session.seekUs(1_200_000);
    const delivery = Array.from({ length: session.trace.length }, (_, event) => event).find(
      (event) => session.trace.kind(event) === 'deliver' && event > 150,
    ) as number;
    const step = session.step(delivery);
    expect(step.event).toEqual(session.trace.event(delivery));
    expect(step.after).not.toBe(step.before);
    const sent = session.trace.messageOf(delivery);
    expect(session.message(sent)).toEqual(step.message);
    expect(session.step(delivery).message).toEqual(step.message);
    expect(() => session.step(1_000_000)).toThrow(RangeError);
  });
});

describe('user actions', () => {
  it('applies an action immediately, and the exported scenario replays identically', () => {
    const session = open();
    session.seekUs(1_100_000);
    const { index, dropped } = session.act({ do: 'crash', node: 'n2' });
    expect([index, dropped]).toEqual([4, []]);
    expect(session.world.node('n2').up).toBe(false);
    session.advanceTo(2_800_000, Infinity);
    expect(session.hashAt()).toBe(computeFreshHash(session));
    const copy = open(session.toScenario());
    copy.seekEvent(session.playhead.event);
    expect(copy.hashAt()).toBe(session.hashAt());
  });

  it('drops later manual commands when acting in the past, keeps scripted ones, and restores them on undo', () => {
    const session = open();
    session.seekUs(1_100_000);
    session.act({ do: 'crash', node: 'n2' });
    session.advanceTo(3_000_000, Infinity);
    const before = session.hashAt();
    session.seekUs(700_000);
    const { dropped } = session.act({ do: 'crash', node: 'n3' });
    expect(dropped.map((record) => record.command.do)).toEqual(['crash']);
    expect(session.commands.map((record) => record.origin)).toEqual([
      'script',
      'script',
      'script',
      'script',
      'hand',
    ]);
    expect(session.frontier.event).toBe(session.playhead.event);
    session.advanceTo(3_000_000, Infinity);
    const forked = session.hashAt();
    expect(forked).not.toBe(before);
    expect(session.undo()?.kind).toBe('act');
    expect(session.playhead.us).toBe(700_000);
    session.seekUs(3_000_000);
    expect(session.hashAt()).toBe(before);
    expect(session.redo()?.kind).toBe('act');
    session.seekUs(3_000_000);
    expect(session.hashAt()).toBe(forked);
  });

  it('undoes opening another scenario', () => {
    const session = open();
    session.seekUs(1_000_000);
    const hash = session.hashAt();
    session.open({ ...SCENARIO, seed: '8' }, toyAlgorithm);
    expect(session.scenario.seed).toBe('8');
    session.undo();
    expect(session.scenario.seed).toBe('7');
    expect(session.playhead.us).toBe(1_000_000);
    expect(session.hashAt()).toBe(hash);
  });
});

describe('documents with manual commands', () => {
  const withManualCommands: Scenario = {
    ...SCENARIO,
    commands: [
      { atMs: 2000, do: 'crash', node: 'n1', origin: 'hand' },
      { atMs: 600, do: 'crash', node: 'any' },
      { atMs: 1800, do: 'heal', origin: 'hand' },
    ],
  };

  it('keep manual commands listed before scripted ones, so indices never change', () => {
    const session = open(withManualCommands);
    session.seekUs(1_000_000);
    const past = session.hashAt();
    const { index, dropped } = session.act({ do: 'restart', node: 'crashed' });
    expect(dropped.map(({ index: place }) => place)).toEqual([2]);
    expect(index).toBe(2);
    expect(session.commands.map(({ command }) => command.do)).toEqual([
      'crash',
      'crash',
      'restart',
    ]);
    session.stepBack();
    expect(session.hashAt()).toBe(past);
    session.seekUs(2_500_000);
    expect(session.hashAt()).toBe(computeFreshHash(session));
  });

  it('are exported unchanged except for their view settings', () => {
    const session = open({ ...withManualCommands, view: { at: 12, pace: 'auto' } });
    session.seekUs(2_500_000);
    expect(session.toScenario()).toEqual(withManualCommands);
    const { at, made, scenario } = session.toLink();
    expect(scenario).toEqual(withManualCommands);
    expect(at).toEqual({ event: session.playhead.event, hash: session.hashAt(), us: 2_500_000 });
    expect(made).toEqual({ engine: ENGINE_VERSION, algorithm: 1 });
    session.seekEvent(12);
    expect(session.toLink().at).toEqual({ event: 12, hash: session.hashAt() });
  });
});

describe('several actions at the same time', () => {
  it('run in the order in which they were issued', () => {
    const session = open({ ...SCENARIO, commands: [{ atMs: 800, do: 'crash', node: 'n5' }] });
    session.seekUs(700_000);
    session.advanceTo(799_999, Infinity);
    session.act({ do: 'crash', node: 'n1' });
    session.act({ do: 'restart', node: 'n1' });
    session.act({ do: 'crash', node: 'n2' });
    expect(session.commands.map(({ outcome }) => outcome?.effect ?? null)).toEqual([
      null,
      'done',
      'done',
      'done',
    ]);
    session.seekUs(900_000);
    expect(session.hashAt()).toBe(computeFreshHash(session));
    expect(session.commands[0]?.outcome?.effect).toBe('done');
    expect(session.undo()?.kind).toBe('act');
    expect(session.world.node('n2').up).toBe(true);
    expect(session.hashAt()).toBe(computeFreshHash(session));
  });
});

describe('opening a scenario', () => {
  it('can start at a given event and can be undone', () => {
    const session = open();
    session.open({ ...SCENARIO, seed: '9' }, toyAlgorithm, 123);
    expect(session.playhead.event).toBe(123);
    expect(session.undo()?.kind).toBe('edit');
    expect(session.scenario.seed).toBe('7');
    expect(session.redo()?.kind).toBe('edit');
    expect(session.scenario.seed).toBe('9');
    expect(session.playhead.event).toBe(123);
    expect(session.redo()).toBe(null);
  });

  it('increments the revision on every change to the run, but not on seeks', () => {
    const session = open();
    const seen = [session.revision];
    const changed = (): boolean => {
      seen.push(session.revision);
      return seen.at(-1) !== seen.at(-2);
    };
    session.seekUs(900_000);
    session.stepBack();
    expect(changed()).toBe(false);
    session.act({ do: 'heal' });
    expect(changed()).toBe(true);
    session.undo();
    expect(changed()).toBe(true);
    session.open(SCENARIO, toyAlgorithm);
    expect(changed()).toBe(true);
  });
});
