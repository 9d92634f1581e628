/** Tests the commands that change clocks, link settings, parameters and disks during a run. */
import { describe, expect, it } from 'vitest';
import { Kernel } from '../kernel';
import type { Context, ProtocolLayer, TimerView } from '../protocol';
import { TestClusterDriver, createTestRunSpec } from '../testing/clusterDriver';
import { createTimedCommands, runKernelToEnd, createFaultyToySpec } from '../testing/toyRuns';
import { toyAlgorithm } from '../testing/toyAlgorithm';
import type { ToyState } from '../testing/toyAlgorithm';

/** Runs one node with a 100 ms timer, and changes its clock at 40 ms. */
function runWithClockChange(change: { ppm?: number; jumpMs?: number }): {
  rangUs: number;
  shownUs: number;
  wallUs: number;
  timer: TimerView | undefined;
} {
  const kernel = new Kernel({
    ...createTestRunSpec(toyAlgorithm, { nodes: 1, params: { waitMs: [100, 100] }, timers: true }),
    commands: createTimedCommands([{ atMs: 40, do: 'clock', node: 'n1', ...change }]),
  });
  kernel.step();
  kernel.step();
  const timer = kernel.view.node('n1').timers[0];
  const { localUs: shownUs, wallUs } = kernel.view.node('n1').clock;
  while (kernel.view.node('n1').role !== 'leader' && kernel.step());
  return { rangUs: kernel.us, shownUs, wallUs, timer };
}

describe('clock', () => {
  it('fires a timer sooner on a fast clock: 60 local ms at rate 1.5 take 40 ms', () => {
    expect(runWithClockChange({ ppm: 500_000 })).toMatchObject({ rangUs: 80_000, shownUs: 40_000 });
  });

  it('fires a timer later on a slow clock, rounding up: 60 local ms at rate 0.7', () => {
    const { rangUs } = runWithClockChange({ ppm: -300_000 });
    expect(rangUs).toBe(40_000 + Math.ceil(60_000 / 0.7));
  });

  it('applies a jump to the wall clock but not to the monotonic clock or timers', () => {
    const unmoved = { rangUs: 100_000, shownUs: 40_000 };
    expect(runWithClockChange({ jumpMs: 250 })).toMatchObject({ ...unmoved, wallUs: 290_000 });
    expect(runWithClockChange({ jumpMs: -10 })).toMatchObject({ ...unmoved, wallUs: 30_000 });
  });

  it('shows a jump to a layer that reads the wall clock', () => {
    const { node } = toyAlgorithm.kinds;
    const seen: number[] = [];
    const part: ProtocolLayer = {
      ...(node?.parts['toy'] as ProtocolLayer),
      wallClock: ({ reads }: { reads: boolean }) => reads,
      onRequest: (_s, _op, ctx: Context) => void seen.push(ctx.now),
    };
    for (const reads of [true, false]) {
      const algorithm = {
        ...toyAlgorithm,
        kinds: { node: { parts: { toy: part }, order: ['toy'] } },
        resolveParams: () => ({ reads, waitUs: [100, 100], heartbeatUs: 1 }),
      };
      const driver = new TestClusterDriver(algorithm, { nodes: 1 });
      driver.do({ do: 'clock', node: 'n1', jumpMs: 60 }).request('n1', { get: 'x' });
      expect(driver.facts.find(({ fact }) => fact === 'clock')).toMatchObject({ readsWall: reads });
    }
    expect(seen).toEqual([60_000, 0]);
  });

  it("applies a rate change after a jump to the timer's remaining time", () => {
    const kernel = new Kernel({
      ...createTestRunSpec(toyAlgorithm, {
        nodes: 1,
        params: { waitMs: [100, 100] },
        timers: true,
      }),
      commands: createTimedCommands([
        { atMs: 20, do: 'clock', node: 'n1', jumpMs: -500 },
        { atMs: 40, do: 'clock', node: 'n1', ppm: 500_000 },
        { atMs: 60, do: 'clock', node: 'n1', ppm: 0 },
      ]),
    });
    while (kernel.view.node('n1').role !== 'leader' && kernel.step());
    // The timer's 100 local ms are 40 ms at rate 1, then 20 ms at rate 1.5 (30 local ms), then 30
    // ms at rate 1.
    expect(kernel.us).toBe(90_000);
  });
});

describe('set', () => {
  it('applies a parameter change at its next use and leaves armed timers unchanged', () => {
    const driver = new TestClusterDriver(toyAlgorithm, {
      nodes: 2,
      params: { waitMs: [100, 100] },
      timers: true,
    });
    driver.advance(50_000).do({ do: 'set', params: { waitMs: 7 } });
    expect(driver.kernel.view.node('n1').timers[0]?.dueUs).toBe(100_000);
    driver.do({ do: 'crash', node: 'n2' }).do({ do: 'restart', node: 'n2' });
    expect(driver.kernel.view.node('n2').timers[0]?.dueUs).toBe(57_000);
    expect(driver.kernel.view.params).toMatchObject({ waitUs: [7000, 7000], heartbeatUs: 40_000 });
  });

  it('changes the settings of one link only', () => {
    const { trace } = runKernelToEnd({
      ...createTestRunSpec(toyAlgorithm, { nodes: 3, timers: true, delayUs: 1000 }),
      untilUs: 2_000_000,
      commands: createTimedCommands([
        { atMs: 500, do: 'set', link: { from: 'n1', to: 'n2', loss: 1 } },
      ]).map((one) => ({ ...one, rules: { loss: 1 } })),
    });
    const lostOn = new Set<string>();
    for (let sent = 0; sent < trace.sends; sent++) {
      const { from, to, fate, sentUs } = trace.sent(sent);
      if (fate === 'lost') lostOn.add(`${from}>${to}`);
      if (fate === 'lost') expect(sentUs).toBeGreaterThanOrEqual(500_000);
    }
    expect([...lostOn].sort((a, b) => (a < b ? -1 : 1))).toEqual(['n1>n2', 'n2>n1']);
  });

  it('keeps new messages behind earlier ones after switching to FIFO', () => {
    const baseSpec = createFaultyToySpec({
      commands: createTimedCommands([{ atMs: 300, do: 'set', network: { fifo: true } }]),
    });
    const { trace, steps } = runKernelToEnd({
      ...baseSpec,
      link: { ...baseSpec.link, delay: { dist: 'uniform', loUs: 1000, hiUs: 200_000 } },
      commands: baseSpec.commands.map((one) => ({ ...one, rules: { fifo: true } })),
    });
    const last = new Map<string, number>();
    let overtaken = 0;
    let checked = 0;
    for (const { event } of steps) {
      if (event.kind !== 'deliver' || event.message === null || event.message < 0) continue;
      const { from, to, index, sentUs } = trace.sent(event.message);
      const before = last.get(`${from}>${to}`) ?? -1;
      if (sentUs >= 300_000) {
        expect(index).toBeGreaterThan(before);
        checked++;
      } else if (index < before) overtaken++;
      last.set(`${from}>${to}`, Math.max(index, before));
    }
    expect(overtaken).toBeGreaterThan(3);
    expect(checked).toBeGreaterThan(50);
  });
});

describe('facts', () => {
  it('record the concrete links that a command affected, even if it named a role', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3 }).hup('n2').settle();
    const seen = driver.facts.length;
    const delay = { dist: 'uniform', loUs: 2000, hiUs: 9000 } as const;
    driver
      .do({ do: 'cut', from: 'leader', to: ['n1', 'n2', 'n3'], oneWay: true })
      .do(
        { do: 'set', link: { from: 'leader', to: 'n1', oneWay: true, delayMs: [2, 9] } },
        { delay },
      )
      .do({ do: 'set', network: { loss: 0 } }, { loss: 0 })
      .do({ do: 'block', types: ['Beat'], from: 'leader' })
      .do({ do: 'unblock', types: ['Beat'], from: 'n2' })
      .do({ do: 'set', params: { waitMs: 7 } });
    const facts = driver.facts.slice(seen);
    const of = (kind: string): readonly object[] => facts.filter(({ fact }) => fact === kind);
    expect(of('links')).toMatchObject([{ cuts: new Set(['n2>n1', 'n2>n3']) }]);
    expect(of('rules')).toMatchObject([
      { links: ['n2>n1'], rules: { delayMs: [2, 9] }, delayUs: { min: 2000, max: 9000 } },
      { links: null, rules: { loss: 0 } },
    ]);
    expect(of('blocks')).toMatchObject([
      { blocked: [{ types: ['Beat'], from: ['n2'], to: null }] },
      { blocked: [] },
    ]);
    expect(of('params')).toMatchObject([{ params: { waitMs: [7, 7] } }]);
  });
});

describe('wipe', () => {
  it('erases the durable state that survives a crash', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3 }).hup('n1').settle();
    driver.do({ do: 'crash', node: 'n1' });
    expect(driver.state<ToyState>('n1').stable.claims).toBe(1);
    driver.do({ do: 'wipe', node: ['n1', 'n2'] });
    expect(driver.kernel.view.node('n2').up).toBe(false);
    driver.do({ do: 'restart', node: ['n1', 'n2'] });
    for (const node of ['n1', 'n2']) {
      expect(driver.state<ToyState>(node).stable.claims).toBe(0);
      expect(driver.kernel.view.node(node).durable).toEqual({ claims: 0 });
    }
    expect(driver.state<ToyState>('n3').stable.claims).toBe(1);
  });
});

describe('act', () => {
  it('performs a declared action and skips an unknown one', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 2 });
    driver.do({ do: 'act', node: 'n2', action: 'shout', args: 'loud' });
    expect(driver.state<ToyState>('n2').heard).toBe(1000);
    expect(driver.steps.at(-1)).toMatchObject({ node: 'n2', event: { kind: 'act' } });
    driver.do({ do: 'act', node: 'n2', action: 'sing' });
    expect(driver.facts.at(-1)).toMatchObject({ fact: 'command', why: 'noAction' });
  });

  it('is queued until a paused node resumes', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 2 }).do({
      do: 'pause',
      node: 'n2',
    });
    driver.do({ do: 'act', node: 'n2', action: 'shout', args: null });
    expect(driver.state<ToyState>('n2').heard).toBe(0);
    driver.do({ do: 'resume', node: 'n2' });
    expect(driver.state<ToyState>('n2').heard).toBe(1000);
  });
});

describe('resume', () => {
  it.each([
    ['timers', ['timer', 'deliver']],
    // Handling the leader's message first resets the timer, so the timer does not fire.
    ['messages', ['deliver']],
  ] as const)('handles %s first if the pause requested it', (resumeFirst, kinds) => {
    const live = new TestClusterDriver(toyAlgorithm, { nodes: 2, delayUs: 1000, timers: true });
    live.do({ do: 'pause', node: 'n2', resumeFirst }).hup('n1').advance(400_000);
    const before = live.steps.length;
    live.do({ do: 'resume', node: 'n2' });
    const seen = live.steps.slice(before).filter((step) => step.node === 'n2');
    const order = seen.map((step) => step.event.kind).filter((kind) => kind !== 'arrive');
    expect([...new Set(order)]).toEqual(kinds);
  });
});

describe('a node that has not started yet', () => {
  it('queues events until its restart and handles them right afterward', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, delayUs: 10_000 })
      .do({ do: 'hold' })
      .hup('n1');
    driver.do({ do: 'crash', node: 'n2' }).advance(20_000);
    // Both commands run at the same timestamp, so the message is released before the node is back
    // up.
    const before = driver.steps.length;
    driver.doAll([
      { do: 'choose', message: 'n1>n2#1' },
      { do: 'restart', node: 'n2' },
    ]);
    const kinds = driver.steps.slice(before).filter((step) => step.node === 'n2');
    expect(kinds.map((step) => step.event.kind)).toEqual(['arrive', 'restart', 'deliver']);
  });

  it('handles a request and a timeout at 0 ms after it starts', () => {
    const { steps, facts } = runKernelToEnd({
      ...createTestRunSpec(toyAlgorithm, { nodes: 2, timers: true }),
      untilUs: 10_000,
      commands: createTimedCommands([
        { atMs: 0, do: 'request', node: 'n1', op: { get: 'x' } },
        { atMs: 0, do: 'timeout', node: 'n2' },
      ]),
    });
    const kinds = steps.filter((step) => step.node === 'n1').map((step) => step.event.kind);
    expect(kinds).toEqual(['start', 'request', 'deliver']);
    const timer = steps.find((step) => step.event.kind === 'timer');
    expect(timer).toMatchObject({ node: 'n2', event: { us: 0 } });
    expect(facts).not.toContainEqual(expect.objectContaining({ effect: 'missed' }));
  });

  it('loses its inbox in a crash, even if it restarts immediately', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, delayUs: 10_000 }).do({
      do: 'pause',
      node: 'n2',
    });
    driver.hup('n1').advance(20_000);
    driver.doAll([
      { do: 'crash', node: 'n2' },
      { do: 'restart', node: 'n2' },
    ]);
    expect(driver.trace.sent(0)).toMatchObject({ name: 'n1>n2#1', fate: 'crashed' });
    expect(driver.state<ToyState>('n2').heard).toBe(0);
  });
});
