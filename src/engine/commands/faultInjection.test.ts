/** Tests fault injection on the toy algorithm: messages, links, crashes, disks and pauses. */
import { describe, expect, it } from 'vitest';
import { Kernel } from '../kernel';
import type { Step } from '../protocol';
import { TestClusterDriver, createTestRunSpec } from '../testing/clusterDriver';
import { createTimedCommands, runKernelToEnd, createFaultyToySpec } from '../testing/toyRuns';
import { toyAlgorithm } from '../testing/toyAlgorithm';
import type { ToyState } from '../testing/toyAlgorithm';
import { Trace } from '../packedTrace';

describe('messages', () => {
  it('accounts for every send as delivered, dropped with a reason, or in flight (E3)', () => {
    const { trace, kernel } = runKernelToEnd(createFaultyToySpec());
    const fates = new Map<string, number>();
    for (let sent = 0; sent < trace.sends; sent++) {
      const { fate } = trace.sent(sent);
      fates.set(fate, (fates.get(fate) ?? 0) + 1);
    }
    const flying = (fates.get('flying') ?? 0) + (fates.get('waiting') ?? 0);
    expect(flying).toBe(kernel.flights().length);
    for (const fate of ['delivered', 'lost', 'cut', 'crashed'])
      expect(fates.get(fate)).toBeGreaterThan(0);
  });

  it('drops a lost message halfway to its arrival time', () => {
    const { trace } = runKernelToEnd(
      createFaultyToySpec({ link: { ...createFaultyToySpec().link, loss: 0.5 } }),
    );
    let lost = 0;
    for (let index = 0; index < trace.sends; index++) {
      const sent = trace.sent(index);
      if (sent.fate !== 'lost') continue;
      lost++;
      expect(sent.endedUs).toBe(sent.sentUs + Math.floor((sent.dueUs - sent.sentUs) / 2));
    }
    expect(lost).toBeGreaterThan(20);
  });

  it('applies cuts and crashes at delivery time (E4)', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, delayUs: 1000 });
    driver.do({ do: 'timeout', node: 'n1' }).cut('n1', 'n2').settle();
    const fate = (to: string): string | undefined =>
      Array.from({ length: driver.trace.sends }, (_, index) => driver.trace.sent(index)).find(
        (sent) => sent.from === 'n1' && sent.to === to,
      )?.fate;
    expect(fate('n2')).toBe('cut');
    expect(fate('n3')).toBe('delivered');
  });

  it('delivers a message whose link was cut and restored while it was in flight', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3 });
    driver.hup('n1').cut('n1', 'n2').heal().settle();
    expect(driver.state<ToyState>('n2').leader).toBe('n1');
  });

  it('blocks message types until they are unblocked', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3 });
    driver
      .do({ do: 'block', types: ['Claim'], to: 'n3' })
      .hup('n1')
      .settle();
    expect(driver.state<ToyState>('n2').leader).toBe('n1');
    expect(driver.state<ToyState>('n3').leader).toBe(null);
    driver
      .do({ do: 'unblock', types: ['Claim'], to: 'n3' })
      .fire('n1', 'beat')
      .settle();
    expect(driver.state<ToyState>('n3').leader).toBe('n1');
  });

  it('unblocks only the named messages and keeps blocking the rest', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3 });
    const reached = (): readonly string[] =>
      ['n2', 'n3'].filter((id) => driver.state<ToyState>(id).leader === 'n1');
    driver
      .do({ do: 'block', types: ['Claim'], from: 'n1' })
      .hup('n1')
      .settle();
    expect(reached()).toEqual([]);
    driver
      .do({ do: 'unblock', types: ['Claim'], to: 'n2' })
      .fire('n1', 'beat')
      .settle();
    expect(reached()).toEqual(['n2']);
    driver
      .do({ do: 'unblock', types: ['Claim'] })
      .fire('n1', 'beat')
      .settle();
    expect(reached()).toEqual(['n2', 'n3']);
    driver.do({ do: 'unblock', types: ['Claim'] });
    expect(driver.facts.at(-1)).toMatchObject({ effect: 'missed', why: 'nothingBlocked' });
  });

  it('removes message blocks on heal', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3 });
    driver
      .do({ do: 'block', types: ['Claim'] })
      .heal()
      .hup('n1')
      .settle();
    expect(driver.state<ToyState>('n3').leader).toBe('n1');
  });

  it('drops messages to a crashed node unless crashedInbox is kept', () => {
    for (const crashedInbox of ['lost', 'kept'] as const) {
      const base = { ...createTestRunSpec(toyAlgorithm, { nodes: 3 }), crashedInbox };
      const kernel = new Kernel({
        ...base,
        commands: createTimedCommands([
          { atMs: 1, do: 'timeout', node: 'n1' },
          { atMs: 1, after: 2, do: 'crash', node: 'n2' },
          { atMs: 9, do: 'restart', node: 'n2' },
        ]),
        untilUs: 20_000,
      });
      while (kernel.step());
      const { heard } = kernel.view.node('n2').state as ToyState;
      expect(heard).toBe(crashedInbox === 'kept' ? 1 : 0);
    }
  });
});

describe('disks', () => {
  const getClaims = (driver: TestClusterDriver): number =>
    driver.state<ToyState>('n1').stable.claims;
  // n1 considers itself the leader only after its disk write completes.
  const isLeader = (driver: TestClusterDriver): boolean =>
    driver.state<ToyState>('n1').leader === 'n1';

  it('blocks a node at its next write while the disk is stuck, and completes the write afterward', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, writeUs: 700 });
    driver.do({ do: 'set', disk: { node: 'n1', stuck: true } });
    expect(driver.kernel.view.node('n1').writingUntilUs).toBeNull();
    driver.hup('n1').advance(50_000);
    expect(driver.kernel.view.node('n1').writingUntilUs).toBe(Infinity);
    expect(isLeader(driver)).toBe(false);
    const beganUs = 50_000;
    driver.do({ do: 'set', disk: { node: 'n1', stuck: false } });
    expect(driver.kernel.view.node('n1').writingUntilUs).toBe(beganUs + 700);
    driver.settle();
    expect(isLeader(driver)).toBe(true);
  });

  it('ignores earlier scheduled completions when the disk gets stuck during a write', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, writeUs: 700 });
    driver.hup('n1');
    driver.do({ do: 'set', disk: { node: 'n1', stuck: true } });
    driver.do({ do: 'set', disk: { node: 'n1', stuck: false } });
    driver.do({ do: 'set', disk: { node: 'n1', stuck: true } });
    driver.advance(50_000);
    expect(isLeader(driver)).toBe(false);
  });

  it.each([
    ['a hold', { do: 'hold', kinds: ['writes'] }, { do: 'unhold' }],
    ['a pause', { do: 'pause', node: 'n1' }, { do: 'resume', node: 'n1' }],
  ] as const)(
    'does not complete a write deferred by %s if the disk gets stuck meanwhile',
    (_, stop, resume) => {
      const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, writeUs: 700 });
      driver.hup('n1');
      driver.do(stop);
      driver.advance(5000);
      driver.do({ do: 'set', disk: { node: 'n1', stuck: true } });
      driver.do(resume);
      driver.advance(5000);
      expect(isLeader(driver)).toBe(false);
      driver.do({ do: 'set', disk: { node: 'n1', stuck: false } });
      driver.settle();
      expect(isLeader(driver)).toBe(true);
    },
  );

  it('applies a new write latency to later writes', () => {
    const list = createTimedCommands([
      { atMs: 1, do: 'set', disk: { node: 'n1', writeMs: 3 } },
      { atMs: 2, do: 'timeout', node: 'n1' },
    ]).map((command) => ({ ...command, disk: { loUs: 3000, hiUs: 3000 } }));
    const kernel = new Kernel({ ...createTestRunSpec(toyAlgorithm, { nodes: 3 }), commands: list });
    while (kernel.us < 2000) kernel.step();
    while (kernel.nextUs() === 2000) kernel.step();
    expect(kernel.view.node('n1').writingUntilUs).toBe(5000);
  });

  it('wipes all but the kept variables, and is skipped for an unknown variable', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3 });
    driver.hup('n1').settle();
    driver.do({ do: 'wipe', node: 'n1', keep: ['claim'] });
    expect(driver.facts.at(-1)).toMatchObject({ effect: 'missed', why: 'noVariable' });
    expect(driver.kernel.view.node('n1').up).toBe(true);
    driver.do({ do: 'wipe', node: 'n1', keep: ['claims'] }).do({ do: 'restart', node: 'n1' });
    expect(getClaims(driver)).toBe(1);
    driver.do({ do: 'wipe', node: 'n1' }).do({ do: 'restart', node: 'n1' });
    expect(getClaims(driver)).toBe(0);
  });
});

describe('crash and restart', () => {
  it('keeps only persisted state and cancels old timers (E5)', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, timers: true });
    driver.hup('n1').settle();
    driver.do({ do: 'crash', node: 'n1' });
    expect(driver.kernel.view.node('n1').up).toBe(false);
    expect(driver.kernel.view.node('n1').timers).toEqual([]);
    const { stable, leader } = driver.state<ToyState>('n1');
    expect([stable.claims, leader]).toEqual([1, null]);
    const count = driver.steps.length;
    driver.advance(90_000);
    expect(
      driver.steps.slice(count).some((step) => step.node === 'n1' && step.after !== null),
    ).toBe(false);
    driver.do({ do: 'restart', node: 'n1' });
    expect(driver.kernel.view.node('n1').incarnation).toBe(2);
    expect(driver.role('n1')).toBe('follower');
  });

  it('skips an inapplicable command with a reason', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3 });
    driver.do({ do: 'restart', node: 'n1' }).do({ do: 'crash', node: 'leader' }).do({ do: 'heal' });
    const outcomes = driver.facts.filter((fact) => fact.fact === 'command');
    expect(outcomes.map((fact) => fact.why)).toEqual(['notDown', 'noLeader', 'nothingCut']);
  });
});

describe('disk writes', () => {
  it('defers everything after persist() until the write completes', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, writeUs: 5000 });
    driver.hup('n1');
    expect(driver.role('n1')).toBe('follower');
    expect(driver.kernel.view.node('n1').writingUntilUs).toBe(5000);
    expect(driver.expectSent('Claim')).toEqual(['n1>n2', 'n1>n3']);
    driver.settle();
    expect(driver.role('n1')).toBe('leader');
    expect(driver.kernel.view.node('n2').durable).toEqual({ claims: 1 });
  });

  it('keeps the last durable copy if the node crashes before the write ends', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, writeUs: 5000 });
    driver.hup('n1').do({ do: 'crash', node: 'n1' }).do({ do: 'restart', node: 'n1' });
    expect(driver.state<ToyState>('n1').stable.claims).toBe(0);
  });

  it('queues messages in the inbox while a write is in progress', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, writeUs: 5000 });
    driver.hup('n1').hup('n2').settle();
    const arrives = driver.steps.filter((step) => step.event.kind === 'arrive');
    expect(arrives.length).toBeGreaterThan(0);
    expect(driver.kernel.view.node('n1').inbox).toBe(0);
    const handled = driver.steps.filter(
      (step) => step.node === 'n1' && step.event.kind === 'deliver',
    );
    expect(handled[0]?.event.us).toBe(5000);
  });
});

describe('pause', () => {
  it('queues timers and messages, and handles them in the requested order on resume (E11)', () => {
    const order = (resumeFirst: 'timers' | 'messages'): string[] => {
      const kernel = new Kernel({
        ...createTestRunSpec(toyAlgorithm, { nodes: 3, timers: true, params: { waitMs: 50 } }),
        commands: createTimedCommands([
          { atMs: 1, do: 'pause', node: 'n2', forMs: 80, resumeFirst },
          { atMs: 2, do: 'timeout', node: 'n1' },
        ]),
        untilUs: 81_000,
      });
      const steps: Step[] = [];
      const trace = new Trace(['n1', 'n2', 'n3']);
      kernel.observe({ trace, facts: null, onStep: (step) => steps.push(step) });
      while (kernel.step());
      return steps
        .filter((step) => step.node === 'n2' && step.event.us === 81_000)
        .map((step) => step.event.kind);
    };
    expect(order('timers').slice(0, 2)).toEqual(['timer', 'deliver']);
    expect(order('messages')[0]).toBe('deliver');
  });
});

describe('links', () => {
  it('cuts and restores one direction of a link', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3 });
    driver.do({ do: 'cut', from: 'n1', to: ['n2', 'n3'], oneWay: true });
    expect(driver.kernel.view.linked('n1', 'n2')).toBe(false);
    expect(driver.kernel.view.linked('n2', 'n1')).toBe(true);
    expect(driver.kernel.view.groups).toEqual([['n1'], ['n2', 'n3']]);
    driver.do({ do: 'join', from: 'n1', to: ['n2', 'n3'], oneWay: true });
    expect(driver.kernel.view.groups).toEqual([['n1', 'n2', 'n3']]);
  });

  it('puts nodes not named in a partition into one additional group', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 5 });
    driver.do({ do: 'partition', groups: [['n2'], ['n4']] });
    expect(driver.kernel.view.groups).toEqual([['n1', 'n3', 'n5'], ['n2'], ['n4']]);
  });
});
