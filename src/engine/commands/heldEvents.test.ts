/**
 * Tests the `hold`, `choose` and `unhold` commands: held events wait, chosen events happen, and
 * released events keep their order.
 */
import { describe, expect, it } from 'vitest';
import type { Fact } from '../protocol';
import { TestClusterDriver } from '../testing/clusterDriver';
import { toyAlgorithm } from '../testing/toyAlgorithm';
import type { ToyState } from '../testing/toyAlgorithm';

/**
 * Creates a cluster in which all events are held back and n1 has sent two leadership claims (10 ms
 * delay).
 */
function startWithHold(options: { writeUs?: number; timers?: boolean } = {}): TestClusterDriver {
  const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, delayUs: 10_000, ...options });
  return driver.do({ do: 'hold' }).hup('n1');
}

function getLastCommand(driver: TestClusterDriver): Extract<Fact, { fact: 'command' }> {
  const fact = driver.facts.findLast((one) => one.fact === 'command');
  if (fact?.fact !== 'command') throw new Error('No command was executed');
  return fact;
}

const countReceived = (driver: TestClusterDriver): number[] =>
  ['n1', 'n2', 'n3'].map((node) => driver.state<ToyState>(node).heard);

/** Formats each pending event as a short string. */
const listPending = (driver: TestClusterDriver): string[] =>
  driver.kernel.pending().map((one) => {
    const what =
      one.what === 'message' ? one.flight.name : one.what === 'timer' ? one.timer.name : 'write';
    return `${what}@${one.node} ${one.held ? 'held' : 'free'}`;
  });

describe('hold', () => {
  it('stops due events from happening and reports the run as held', () => {
    const driver = startWithHold();
    expect(driver.kernel.view.holding).toEqual(['messages', 'timers', 'writes']);
    const { events } = driver.kernel;
    driver.advance(1_000_000);
    expect(driver.kernel.events).toBe(events);
    expect(driver.kernel.ended).toMatchObject({ reason: 'held' });
    expect(driver.kernel.flights().map(({ name, held: isHeld }) => [name, isHeld])).toEqual([
      ['n1>n2#1', true],
      ['n1>n3#1', true],
    ]);
    expect(countReceived(driver)).toEqual([0, 0, 0]);
  });

  it('covers only the kinds and nodes it names', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, delayUs: 10_000 });
    driver
      .do({ do: 'hold', kinds: ['messages'], nodes: ['n2'] })
      .hup('n1')
      .advance(50_000);
    expect(countReceived(driver)).toEqual([1, 0, 1]);
  });

  it('releases events that a second hold does not cover', () => {
    const driver = startWithHold().advance(20_000);
    driver.do({ do: 'hold', nodes: ['n2'] });
    expect(countReceived(driver)).toEqual([0, 0, 1]);
    expect(listPending(driver)).toContain('n1>n2#1@n2 held');
  });

  it('holds due timers but still fires manually triggered ones', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, delayUs: 10_000, timers: true });
    driver.do({ do: 'hold', kinds: ['timers'] }).advance(1_000_000);
    expect(driver.trace.sends).toBe(0);
    driver.hup('n2');
    expect(driver.role('n2')).toBe('leader');
  });
});

describe('choose', () => {
  it('delivers an overdue message immediately', () => {
    const driver = startWithHold().advance(30_000);
    driver.do({ do: 'choose', message: 'n1>n3#1' });
    expect(driver.steps.at(-1)).toMatchObject({ node: 'n3', byHand: true, event: { us: 30_000 } });
    expect(countReceived(driver)).toEqual([0, 0, 1]);
    expect(getLastCommand(driver).message).toBe(1);
  });

  it('releases only the chosen event, at its due time', () => {
    const driver = startWithHold();
    const due = driver.kernel.us + 10_000;
    driver.do({ do: 'choose', message: 'n1>n2#1' }).advance(100_000);
    expect(countReceived(driver)).toEqual([0, 1, 0]);
    const step = driver.steps.at(-1);
    expect(step).toMatchObject({ node: 'n2', byHand: false, event: { us: due } });
  });

  it('fires a held timer, but not one that has since been canceled', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, delayUs: 10_000, timers: true });
    driver.do({ do: 'hold' }).advance(500_000);
    driver.do({ do: 'choose', node: 'n3', timer: 'wait' });
    expect(driver.role('n3')).toBe('leader');
    // n3 canceled its `wait` timer when it claimed leadership. Its heartbeat timer is set but not
    // yet due.
    driver.do({ do: 'choose', node: 'n3', timer: 'wait' });
    expect(getLastCommand(driver).why).toBe('notPending');
  });

  it('completes a held disk write', () => {
    const driver = startWithHold({ writeUs: 2000 }).advance(20_000);
    expect(driver.kernel.view.node('n1').writingUntilUs).not.toBeNull();
    driver.do({ do: 'choose', node: 'n1', write: true });
    expect(driver.kernel.view.node('n1').writingUntilUs).toBeNull();
    expect(driver.role('n1')).toBe('leader');
  });

  it('is skipped if the event is not pending or there is no hold', () => {
    const driver = startWithHold();
    driver.do({ do: 'choose', message: 'n1>n2#7' });
    expect(getLastCommand(driver).why).toBe('notPending');
    driver.do({ do: 'choose', node: 'n2', write: true });
    expect(getLastCommand(driver).why).toBe('notPending');
    driver.do({ do: 'unhold' }).do({ do: 'choose', message: 'n1>n2#1' });
    expect(getLastCommand(driver).why).toBe('notHolding');
  });
});

describe('unhold', () => {
  it('releases all events in the order in which they became due', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, delayUs: 10_000, timers: true });
    driver.do({ do: 'hold' }).hup('n1').advance(15_000);
    driver.hup('n2').advance(500_000);
    const before = driver.steps.length;
    const dues = driver.kernel.pending().filter(({ dueUs }) => dueUs <= driver.kernel.us);
    driver.do({ do: 'unhold' });
    const happened = driver.steps.slice(before + 1).filter((step) => step.byHand);
    expect(happened.length).toBeGreaterThan(3);
    expect(happened[0]?.node).toBe(dues[0]?.node);
    expect(driver.kernel.view.holding).toEqual([]);
    expect(driver.kernel.ended).toBeNull();
  });

  it('discards the timers and writes of a node that crashed during the hold', () => {
    const driver = startWithHold({ writeUs: 2000 }).advance(20_000);
    driver.do({ do: 'crash', node: 'n1' });
    expect(listPending(driver).filter((one) => !one.startsWith('wait'))).toEqual([
      'n1>n2#1@n2 held',
      'n1>n3#1@n3 held',
    ]);
    driver.do({ do: 'unhold' });
    expect(driver.kernel.view.node('n1').role).toBe('down');
    driver.settle();
    expect(countReceived(driver)).toEqual([0, 1, 1]);
  });
});

it('restores the hold and its held and chosen events from a snapshot', () => {
  const driver = startWithHold({ timers: true }).advance(30_000);
  driver.do({ do: 'choose', message: 'n1>n3#1' });
  const snapshot = driver.kernel.snapshot();
  const seen = listPending(driver);
  driver.do({ do: 'unhold' }).advance(300_000);
  driver.kernel.restore(snapshot);
  expect(listPending(driver)).toEqual(seen);
  const names = driver.kernel.flights().map(({ name, held: isHeld }) => [name, isHeld]);
  expect(names).toEqual([
    ['n1>n2#1', true],
    ['n3>n1#1', true],
  ]);
});
