/**
 * Tests that looking ahead to the next event never decides anything that a command could still
 * change.
 */
import { describe, expect, it } from 'vitest';
import { Kernel } from './kernel';
import type { RunSpec } from './types/runSpec';
import { createTestRunSpec } from './testing/clusterDriver';
import { createTimedCommands, createFaultyToySpec } from './testing/toyRuns';
import { toyAlgorithm } from './testing/toyAlgorithm';
import { Trace } from './packedTrace';

/** Creates a single-node run, whose only events between commands come from its timer. */
function createSingleNodeSpec(list: Parameters<typeof createTimedCommands>[0]): RunSpec {
  return {
    ...createTestRunSpec(toyAlgorithm, { nodes: 1, timers: true, params: { waitMs: 100 } }),
    commands: createTimedCommands(list),
    untilUs: 300_000,
  };
}

/** Returns the times, in milliseconds, at which timers fired. */
function getTimerFireTimes(kernel: Kernel, trace: Trace): number[] {
  kernel.observe({ trace, facts: null, onStep: null });
  while (kernel.nextUs() !== null && kernel.step());
  return Array.from({ length: trace.length }, (_, event) => event)
    .filter((event) => trace.kind(event) === 'timer')
    .map((event) => trace.timeUs(event) / 1000);
}

describe('a timer of a paused node', () => {
  it('fires on time if the node resumes before it is due', () => {
    const resumed = createSingleNodeSpec([
      { atMs: 10, do: 'pause', node: 'n1' },
      { atMs: 50, do: 'resume', node: 'n1' },
    ]);
    expect(getTimerFireTimes(new Kernel(resumed), new Trace(['n1']))[0]).toBe(100);
  });

  it('fires on resume if it became due during the pause', () => {
    const resumed = createSingleNodeSpec([
      { atMs: 10, do: 'pause', node: 'n1' },
      { atMs: 150, do: 'resume', node: 'n1' },
    ]);
    expect(getTimerFireTimes(new Kernel(resumed), new Trace(['n1']))[0]).toBe(150);
  });
});

describe('the oldest in-flight message', () => {
  it('has the earliest send time, or null if nothing is in flight', () => {
    const kernel = new Kernel(createFaultyToySpec());
    expect(kernel.oldestFlightUs()).toBe(null);
    for (let event = 0; event < 400; event++) {
      kernel.step();
      const sent = kernel.flights().map(({ sentUs }) => sentUs);
      expect(kernel.oldestFlightUs()).toBe(sent.length === 0 ? null : Math.min(...sent));
    }
  });
});

describe('a truncated trace', () => {
  it('restores which messages were queued and which were in flight', () => {
    const writes = createFaultyToySpec({ disk: { loUs: 3000, hiUs: 9000 } });
    const start = (): { kernel: Kernel; trace: Trace; fates: () => string[] } => {
      const kernel = new Kernel(writes);
      const trace = new Trace(writes.actors.map(({ id }) => id));
      kernel.observe({ trace, facts: null, onStep: null });
      const fates = (): string[] =>
        Array.from({ length: trace.sends }, (_, index) => trace.sent(index).fate);
      return { kernel, trace, fates };
    };
    const reference = start();
    const waiting: number[] = [];
    while (reference.kernel.step()) {
      if (reference.fates().includes('waiting')) waiting.push(reference.kernel.events);
    }
    expect(waiting.length).toBeGreaterThan(10);
    for (const events of waiting.filter((_, index) => index % 5 === 0)) {
      const { kernel, trace, fates } = start();
      while (kernel.events < events && kernel.step());
      const earlierFates = fates();
      while (kernel.events < events + 100 && kernel.step());
      expect(fates()).not.toEqual(earlierFates);
      trace.truncate(events);
      expect(fates()).toEqual(earlierFates);
    }
  });
});
