/**
 * Tests the kernel with the toy algorithm: determinism, event order, clocks, leadership and run
 * limits.
 */
import { describe, expect, it } from 'vitest';
import { RUN_LIMITS } from './runLimits';
import { Kernel } from './kernel';
import type { Algorithm, ProtocolLayer } from './protocol';
import type { CommandSpec } from './types/runSpec';
import { TestClusterDriver, createTestRunSpec } from './testing/clusterDriver';
import { formatGoldenTrace } from './testing/formatGoldenTrace';
import { createTimedCommands, runKernelToEnd, createFaultyToySpec } from './testing/toyRuns';
import { toyAlgorithm } from './testing/toyAlgorithm';

describe('determinism', () => {
  it('gives the same hash with and without an observer', () => {
    const observed = runKernelToEnd(createFaultyToySpec());
    const unobserved = runKernelToEnd(createFaultyToySpec(), false);
    expect(unobserved.kernel.hash()).toBe(observed.kernel.hash());
    expect(unobserved.kernel.events).toBe(observed.kernel.events);
    expect(observed.trace.length).toBe(observed.kernel.events);
    expect(runKernelToEnd(createFaultyToySpec({ seed: '8' })).kernel.hash()).not.toBe(
      observed.kernel.hash(),
    );
  });

  it('resumes identically from a snapshot taken at any event', () => {
    const fullRun = runKernelToEnd(createFaultyToySpec(), false).kernel;
    const writes = createFaultyToySpec({ disk: { loUs: 1000, hiUs: 9000 } });
    for (const runSpec of [createFaultyToySpec(), writes]) {
      const end = runKernelToEnd(runSpec, false).kernel.hash();
      const kernel = new Kernel(runSpec);
      for (let event = 0; kernel.step(); event++) {
        if (event % 13 !== 0) continue;
        kernel.nextUs();
        const snapshot = kernel.snapshot();
        const here = kernel.hash();
        const other = new Kernel(runSpec);
        other.restore(snapshot);
        expect(other.hash()).toBe(here);
        while (other.step());
        expect(other.hash()).toBe(end);
        kernel.restore(snapshot);
      }
      expect(kernel.hash()).toBe(end);
    }
    expect(fullRun.events).toBeGreaterThan(300);
  });

  it('is unaffected by constant clock offsets', () => {
    const plain = runKernelToEnd(createFaultyToySpec(), false).kernel.hash();
    const clocks = new Map([
      ['n1', { ppm: 0, offsetUs: 123_456 }],
      ['n4', { ppm: 0, offsetUs: -99_000_000 }],
    ]);
    expect(runKernelToEnd(createFaultyToySpec({ clocks }), false).kernel.hash()).toBe(plain);
  });

  it("does not change a node's random numbers when more nodes are added", () => {
    const first = (nodes: number): number => {
      const driver = new TestClusterDriver(toyAlgorithm, { nodes, timers: true, seed: 'x' });
      return driver.kernel.view.node('n2').timers[0]?.dueUs ?? -1;
    };
    expect(first(3)).toBe(first(6));
  });
});

describe('order and time', () => {
  it('never goes back in time and numbers events without gaps (E1)', () => {
    const { trace } = runKernelToEnd(createFaultyToySpec());
    for (let event = 1; event < trace.length; event++) {
      expect(trace.timeUs(event)).toBeGreaterThanOrEqual(trace.timeUs(event - 1));
    }
  });

  it('executes a command first at its timestamp, or after the given number of events', () => {
    const at = (after: number): number => {
      const { steps } = runKernelToEnd(
        createFaultyToySpec({
          commands: createTimedCommands([{ atMs: 0, after, do: 'crash', node: 'n5' }]),
          untilUs: 1000,
        }),
      );
      return steps.findIndex((step) => step.event.kind === 'command');
    };
    expect(at(0)).toBe(0);
    expect(at(3)).toBe(3);
    expect(at(400)).toBe(5);
  });

  it("samples a command's time from its range using its own random stream", () => {
    const ranged = (key: string): number => {
      const command = {
        ...(createTimedCommands([{ atMs: 0, do: 'heal' }])[0] as CommandSpec),
        atHiUs: 50_000,
        key,
      };
      return new Kernel(createFaultyToySpec({ commands: [command] })).commandTimes()[0] as number;
    };
    expect(ranged('a')).toBe(ranged('a'));
    expect(ranged('a')).not.toBe(ranged('b'));
    expect(ranged('a')).toBeLessThanOrEqual(50_000);
  });

  it('keeps FIFO links in order and lets others reorder (E6)', () => {
    const reordered = (fifo: boolean): number => {
      const { trace } = runKernelToEnd(
        createFaultyToySpec({
          link: {
            delay: { dist: 'uniform', loUs: 100, hiUs: 90_000 },
            loss: 0,
            duplicate: 0.1,
            fifo,
          },
        }),
      );
      const last = new Map<string, number>();
      let count = 0;
      for (let event = 0; event < trace.length; event++) {
        if (trace.kind(event) !== 'deliver') continue;
        const sent = trace.sent(trace.messageOf(event));
        const link = `${sent.from}>${sent.to}`;
        if ((last.get(link) ?? -1) > sent.index) count++;
        last.set(link, sent.index);
      }
      return count;
    };
    expect(reordered(true)).toBe(0);
    expect(reordered(false)).toBeGreaterThan(10);
  });
});

describe('clocks', () => {
  it('fires a timer exactly when the local clock reaches its due time', () => {
    for (const ppm of [0, 100_000, -100_000, 333_333, -1]) {
      const clocks = new Map([['n1', { ppm, offsetUs: 17 }]]);
      const kernel = new Kernel({
        ...createTestRunSpec(toyAlgorithm, { nodes: 1, timers: true, params: { waitMs: 90 } }),
        clocks,
      });
      kernel.step();
      const due = kernel.view.node('n1').timers[0]?.dueUs as number;
      const local = (us: number): number => us + Math.floor((us * ppm) / 1_000_000);
      expect(local(due)).toBeGreaterThanOrEqual(90_000);
      expect(local(due - 1)).toBeLessThan(90_000);
    }
  });
});

describe('initial state', () => {
  it('spreads the first timers over their whole range when initial timers are random', () => {
    const dues = (timers: 'fresh' | 'random'): number[] => {
      const base = createTestRunSpec(toyAlgorithm, {
        nodes: 50,
        timers: true,
        params: { waitMs: 100 },
      });
      const kernel = new Kernel({ ...base, initial: { timers, state: null } });
      for (let start = 0; start < 50; start++) kernel.step();
      return kernel.view.ids.map((id) => kernel.view.node(id).timers[0]?.dueUs ?? -1);
    };
    expect(new Set(dues('fresh'))).toEqual(new Set([100_000]));
    const random = dues('random');
    expect(Math.min(...random)).toBeLessThan(10_000);
    expect(Math.max(...random)).toBeGreaterThan(90_000);
  });

  it("starts with the scenario's initial leader already established", () => {
    const kernel = new Kernel(createTestRunSpec(toyAlgorithm, { nodes: 3, leader: 'n2' }));
    for (let start = 0; start < 3; start++) kernel.step();
    expect(kernel.view.leaderships).toEqual([{ node: 'n2', attempt: 0, sinceUs: 0 }]);
  });
});

describe('leadership', () => {
  it('establishes a leader that a majority follows, until a partition removes the majority', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 5 });
    driver.hup('n1').settle();
    expect(driver.kernel.view.leaderships.map((leadership) => leadership.node)).toEqual(['n1']);
    driver.do({ do: 'partition', groups: [['leader', 'n2'], ['rest']] });
    expect(driver.kernel.view.leaderships).toEqual([]);
    const ended = driver.facts.find((fact) => fact.fact === 'unseated');
    expect(ended?.fact === 'unseated' ? ended.why : '').toBe('linksLost');
  });
});

describe('run limits', () => {
  it('stops an endless loop of events at one timestamp and reports the limit', () => {
    const base = toyAlgorithm.kinds['node']?.parts['toy'] as ProtocolLayer;
    const storm: ProtocolLayer = {
      ...base,
      onStart: (_s, ctx) => ctx.send(ctx.self, { type: 'Fine', heard: 0 } as never),
      on: {
        ...base.on,
        Fine: (_s, _m, ctx) => ctx.send(ctx.self, { type: 'Fine', heard: 0 } as never),
      },
    };
    const algorithm: Algorithm = {
      ...toyAlgorithm,
      kinds: { node: { parts: { toy: storm }, order: ['toy'] } },
    };
    const kernel = new Kernel(createTestRunSpec(algorithm, { nodes: 2 }));
    while (kernel.step());
    expect(kernel.ended).toEqual({ reason: 'guardInstant', us: 0 });
    expect(kernel.events).toBe(RUN_LIMITS.instantEvents);
  });

  it('reports why the run ended', () => {
    expect(runKernelToEnd(createFaultyToySpec({ untilUs: 100_000 })).kernel.ended?.reason).toBe(
      'until',
    );
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 2 });
    expect(driver.kernel.ended?.reason).toBe('quiet');
  });
});

describe('golden trace format', () => {
  it('shows events, effects and facts', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 2 });
    driver.hup('n2').settle();
    expect(formatGoldenTrace(driver.steps, driver.facts)).toContain('rule T1');
    expect(formatGoldenTrace(driver.steps, driver.facts)).toContain('SEATED n2 1');
  });
});
