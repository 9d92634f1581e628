/**
 * Compares fault statistics with a naive count over the whole run, and checks the values that grow
 * with time.
 */
import { describe, expect, it } from 'vitest';
import { Kernel } from '../engine/kernel';
import type { Fact, Step } from '../engine/protocol';
import { createTimedCommands, createFaultyToySpec } from '../engine/testing/toyRuns';
import type { RunSpec } from '../engine/types/runSpec';
import { Trace } from '../engine/packedTrace';
import { FaultStatsTracker } from './faultStatsTracker';

interface TrackedRun {
  readonly kernel: Kernel;
  readonly trace: Trace;
  readonly facts: readonly Fact[];
  readonly keeper: FaultStatsTracker;
}

/**
 * Tracks a run up to `us`, calling `onStep` for each step. Every 50 events the tracker is rewound
 * and replayed, to check that it gives the same result.
 */
function trackRun(
  runSpec: RunSpec,
  us = Infinity,
  onStep: (step: Step) => void = () => undefined,
): TrackedRun {
  const kernel = new Kernel(runSpec);
  const trace = new Trace(runSpec.actors.map(({ id }) => id));
  const facts: Fact[] = [];
  const keeper = new FaultStatsTracker([...runSpec.clocks.values()].map(({ ppm }) => ppm));
  let known = 0;
  const since: { readonly step: Step; readonly facts: readonly Fact[] }[] = [];
  let mark = keeper.mark();
  const take = (step: Step, fresh: readonly Fact[]): void => keeper.see(step, fresh, trace);
  kernel.observe({
    trace,
    facts,
    onStep: (step) => {
      const fresh = facts.slice(known);
      known = facts.length;
      take(step, fresh);
      onStep(step);
      since.push({ step, facts: fresh });
    },
  });
  for (let next = kernel.nextUs(); next !== null && next <= us; next = kernel.nextUs()) {
    kernel.step();
    if (kernel.events % 50 !== 0) continue;
    const here = keeper.at(kernel.us);
    const present = keeper.mark();
    keeper.rewind(mark);
    for (const { step, facts: fresh } of since) take(step, fresh);
    // Partition counts are not compared here, because replayed steps show the current link state.
    const links = { cutNow: here.cutNow, partitions: here.partitions };
    expect({ ...keeper.at(kernel.us), ...links }).toEqual(here);
    keeper.rewind(present);
    since.length = 0;
    mark = keeper.mark();
  }
  return { kernel, trace, facts, keeper };
}

describe('fault statistics', () => {
  it('match a naive count over the whole run', () => {
    const { kernel, trace, facts, keeper } = trackRun(createFaultyToySpec());
    const faultStats = keeper.at(kernel.us);
    const sends = Array.from({ length: trace.sends }, (_, index) => trace.sent(index));
    const ended = (fate: string): number => sends.filter((sent) => sent.fate === fate).length;
    const delays = sends
      .filter((sent) => sent.fate === 'delivered')
      .map((sent) => sent.endedUs - sent.sentUs);
    const done = facts.filter((fact) => fact.fact === 'command' && fact.effect === 'done');
    expect(faultStats).toMatchObject({
      delayUsMax: Math.max(...delays),
      lost: ended('lost'),
      cut: ended('cut'),
      blocked: 0,
      duplicated: sends.filter((sent) => sent.name.endsWith('b')).length,
      crashes: 1,
      restarts: 1,
      partitions: 1,
      cutNow: false,
      pauseUsMax: 150_000,
      timersForced: 0,
    });
    expect(faultStats.lost).toBeGreaterThan(5);
    expect(faultStats.duplicated).toBeGreaterThan(5);
    expect(faultStats.reordered).toBeGreaterThan(0);
    expect(done).toHaveLength(5);
    // The automatic end of the pause is the last fault in this run.
    expect(faultStats.lastFaultUs).toBe(1_350_000);
  });

  it('include an ongoing pause and a message still in flight', () => {
    const paused = createFaultyToySpec({
      commands: createTimedCommands([{ atMs: 500, do: 'pause', node: 'n3' }]),
    });
    const { kernel, keeper } = trackRun(paused, 900_000);
    expect(keeper.at(900_000).pauseUsMax).toBe(400_000);
    expect(keeper.at(1_000_000).pauseUsMax).toBe(500_000);
    const oldest = kernel.oldestFlightUs();
    expect(oldest).toBeLessThan(520_000);
    expect(keeper.at(900_000).delayUsMax).toBeLessThan(16_000);
    expect(keeper.at(900_000, oldest).delayUsMax).toBeGreaterThan(380_000);
  });

  it('count a forced timeout as a fault, but not a client request', () => {
    const asked = createFaultyToySpec({
      commands: createTimedCommands([
        { atMs: 300, do: 'timeout', node: 'n1' },
        { atMs: 600, do: 'request', node: 'n1', op: { get: 'k' } },
        { atMs: 700, do: 'restart', node: 'n1' },
      ]),
    });
    const faultStats = trackRun(asked).keeper.at(2_000_000);
    expect(faultStats.timersForced).toBe(1);
    // The restart had no effect, so it is not a fault either.
    expect(faultStats.lastFaultUs).toBe(300_000);
  });

  it('track clock changes and disk wipes', () => {
    const set = createFaultyToySpec({
      commands: createTimedCommands([
        { atMs: 200, do: 'clock', node: 'n1', ppm: 300_000 },
        { atMs: 300, do: 'clock', node: ['n1', 'n2'], ppm: -700, jumpMs: -40 },
        { atMs: 400, do: 'clock', node: 'n3', jumpMs: 15 },
        { atMs: 500, do: 'wipe', node: ['n4', 'n5'] },
        { atMs: 600, do: 'wipe', node: 'n4' },
      ]),
    });
    const { keeper } = trackRun(set);
    expect(keeper.at(2_000_000)).toMatchObject({
      fastestPpm: 1_300_000,
      slowestPpm: 999_300,
      wiped: ['n4', 'n5'],
      crashes: 2,
      byHand: 0,
      lastFaultUs: 600_000,
    });
  });

  it('count each manually scheduled event once', () => {
    const held = createFaultyToySpec({
      commands: createTimedCommands([
        { atMs: 300, do: 'hold', kinds: ['messages'], nodes: 'n2' },
        { atMs: 500, do: 'unhold' },
        { atMs: 900, do: 'timeout', node: 'n3' },
      ]),
    });
    const steps: Step[] = [];
    const { keeper, kernel } = trackRun(held, Infinity, (step) => steps.push(step));
    const ended = steps.filter(
      ({ byHand, event }) => byHand && (event.kind === 'deliver' || event.kind === 'drop'),
    );
    expect(ended.length).toBeGreaterThan(3);
    const faultStats = keeper.at(kernel.us);
    // A timer fired by a `timeout` command is counted separately from other manually scheduled
    // events.
    expect(faultStats).toMatchObject({
      byHand: ended.length,
      timersForced: 1,
      lastFaultUs: 900_000,
    });
    expect(faultStats.delayUsMax).toBeGreaterThan(180_000);
  });

  it('count messages that were manually dropped, delayed, delivered or duplicated', () => {
    const { trace } = trackRun(createFaultyToySpec({ commands: [] }), 1_000_000);
    const sends = Array.from({ length: trace.sends }, (_, index) => trace.sent(index));
    const listInFlight = (atMs: number): readonly string[] =>
      sends
        .filter(({ sentUs, dueUs, fate }) => {
          return fate === 'delivered' && sentUs < atMs * 1000 && dueUs > atMs * 1000 + 2000;
        })
        .map(({ name }) => name)
        .filter((name) => !name.endsWith('b'));
    const atMs = sends.map(({ sentUs }) => Math.ceil(sentUs / 1000)).find(busy) ?? 0;
    function busy(ms: number): boolean {
      return listInFlight(ms).length >= 4;
    }
    const [first = '', second = '', third = '', fourth = ''] = listInFlight(atMs);
    const manualSpec = createFaultyToySpec({
      commands: createTimedCommands([
        { atMs, do: 'drop', message: first },
        { atMs, do: 'delay', message: second, byMs: 100 },
        { atMs, do: 'deliver', message: third },
        { atMs, do: 'duplicate', message: fourth },
        { atMs: atMs + 1, do: 'drop', message: first },
      ]),
    });
    const { keeper, facts, kernel } = trackRun(manualSpec, atMs * 1000 + 300_000);
    const effects = facts.flatMap((fact) => (fact.fact === 'command' ? [fact.effect] : []));
    expect(effects).toEqual(['done', 'done', 'done', 'done', 'missed']);
    expect(keeper.at(kernel.us).byHand).toBe(4);
  });

  it('include initial clock rates and disk write times', () => {
    const slow = createFaultyToySpec({
      clocks: new Map([['n1', { ppm: -500, offsetUs: 0 }]]),
      disk: { loUs: 2000, hiUs: 2000 },
    });
    expect(trackRun(slow).keeper.at(2_000_000)).toMatchObject({
      slowestPpm: 999_500,
      fastestPpm: 1_000_000,
      writeUsMax: 2000,
    });
  });
});
