/** Tests the commands that act on a single in-flight message, using the toy algorithm. */
import { describe, expect, it } from 'vitest';
import type { CommandAction, Fact, NodeId } from '../protocol';
import { TestClusterDriver } from '../testing/clusterDriver';
import { toyAlgorithm } from '../testing/toyAlgorithm';
import type { ToyState } from '../testing/toyAlgorithm';

/**
 * Creates three nodes with a constant 10 ms delay. n1 has just claimed leadership, so two claims
 * are in flight.
 */
function startWithClaimsInFlight(options: { writeUs?: number } = {}): TestClusterDriver {
  return new TestClusterDriver(toyAlgorithm, { nodes: 3, delayUs: 10_000, ...options }).hup('n1');
}

function getLastCommand(driver: TestClusterDriver): Extract<Fact, { fact: 'command' }> {
  const fact = driver.facts.findLast((one) => one.fact === 'command');
  if (fact?.fact !== 'command') throw new Error('No command was executed');
  return fact;
}

function getSkipReason(driver: TestClusterDriver, command: CommandAction): string {
  driver.do(command);
  return getLastCommand(driver).why;
}

function countReceived(driver: TestClusterDriver, node: NodeId): number {
  return driver.state<ToyState>(node).heard;
}

describe('drop', () => {
  it('drops the message immediately and never delivers it', () => {
    const driver = startWithClaimsInFlight();
    driver.advance(3000).do({ do: 'drop', message: 'n1>n2#1' });
    const sent = driver.trace.sent(0);
    expect(sent).toMatchObject({ name: 'n1>n2#1', fate: 'byHand' });
    expect(sent.endedUs).toBe(driver.kernel.us);
    expect(getLastCommand(driver)).toMatchObject({ targets: ['n1', 'n2'], message: 0 });
    driver.settle();
    expect([countReceived(driver, 'n2'), countReceived(driver, 'n3')]).toEqual([0, 1]);
  });

  it('removes a message from the inbox of a paused node', () => {
    const driver = startWithClaimsInFlight().do({ do: 'pause', node: 'n2' });
    driver.advance(20_000);
    expect(driver.kernel.view.node('n2').inbox).toBe(1);
    driver.do({ do: 'drop', message: 'n1>n2#1' });
    expect(driver.kernel.view.node('n2').inbox).toBe(0);
    driver.do({ do: 'resume', node: 'n2' }).settle();
    expect(countReceived(driver, 'n2')).toBe(0);
  });
});

describe('deliver', () => {
  it('delivers immediately and marks the step as manual', () => {
    const driver = startWithClaimsInFlight();
    const { us } = driver.kernel;
    driver.do({ do: 'deliver', message: 'n1>n3#1', type: 'Claim' });
    expect(driver.steps.at(-1)).toMatchObject({ node: 'n3', byHand: true, event: { us } });
    driver.settle();
    expect([countReceived(driver, 'n2'), countReceived(driver, 'n3')]).toEqual([1, 1]);
  });

  it('delivers a message that would have been lost', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, delayUs: 10_000 });
    driver.do({ do: 'set', network: { loss: 1 } }, { loss: 1 }).hup('n1');
    driver.do({ do: 'deliver', message: 'n1>n2#1' }).settle();
    expect([countReceived(driver, 'n2'), countReceived(driver, 'n3')]).toEqual([1, 0]);
  });
});

describe('delay', () => {
  it('postpones the arrival by exactly the given time', () => {
    const driver = startWithClaimsInFlight();
    const arrives = driver.kernel.us + 10_000;
    driver.do({ do: 'delay', message: 'n1>n2#1', byMs: 25 }).settle();
    const step = driver.steps.find((one) => one.node === 'n2' && one.event.kind === 'deliver');
    expect(step).toMatchObject({ byHand: true, event: { us: arrives + 25_000 } });
    const other = driver.steps.find((one) => one.node === 'n3' && one.event.kind === 'deliver');
    expect(other).toMatchObject({ byHand: false, event: { us: arrives } });
  });

  it('is skipped for a message already queued in an inbox', () => {
    const driver = startWithClaimsInFlight().do({ do: 'pause', node: 'n2' });
    driver.advance(20_000);
    expect(getSkipReason(driver, { do: 'delay', message: 'n1>n2#1', byMs: 5 })).toBe('waiting');
    expect(getSkipReason(driver, { do: 'deliver', message: 'n1>n2#1' })).toBe('waiting');
  });
});

describe('duplicate', () => {
  it('creates one copy with its own name and delay', () => {
    const driver = startWithClaimsInFlight();
    driver.advance(4000).do({ do: 'duplicate', message: 'n1>n2#1' });
    const names = driver.kernel.flights().map((flight) => flight.name);
    expect(names).toEqual(['n1>n2#1', 'n1>n3#1', 'n1>n2#1b']);
    driver.settle();
    expect([countReceived(driver, 'n2'), countReceived(driver, 'n3')]).toEqual([2, 1]);
  });

  it('does not duplicate a copy or duplicate a message twice', () => {
    const driver = startWithClaimsInFlight().do({ do: 'duplicate', message: 'n1>n2#1' });
    expect(getSkipReason(driver, { do: 'duplicate', message: 'n1>n2#1' })).toBe('alreadyCopied');
    expect(getSkipReason(driver, { do: 'duplicate', message: 'n1>n2#1b' })).toBe('alreadyCopied');
  });
});

describe('a message that is not in flight', () => {
  it('skips the command with a reason', () => {
    const driver = startWithClaimsInFlight();
    expect(getSkipReason(driver, { do: 'drop', message: 'n1>n2#2' })).toBe('notInFlight');
    expect(getSkipReason(driver, { do: 'drop', message: 'n1>n2#1', type: 'Fine' })).toBe(
      'otherType',
    );
    driver.settle();
    expect(getSkipReason(driver, { do: 'deliver', message: 'n1>n2#1' })).toBe('notInFlight');
  });
});

it('resumes identically from a snapshot taken between a manual command and its effect', () => {
  const driver = startWithClaimsInFlight().do({ do: 'delay', message: 'n1>n2#1', byMs: 25 });
  const snapshot = driver.kernel.snapshot();
  driver.settle();
  const hash = driver.kernel.hash();
  driver.kernel.restore(snapshot);
  driver.settle();
  expect(driver.kernel.hash()).toBe(hash);
});
