/** Checks that each built-in PaxosLease scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import { findLeaseholder } from '../../protocol/lease/findLeaseholder';
import { runLeasePreset } from './runScenario';

describe('presets of PaxosLease', () => {
  it('typical: has no new holder until the lease expires on the acceptors', () => {
    const run = runLeasePreset('lease-typical').to(26_000);
    const [[first, , crashedMs] = ['', 0, 0], [second, againMs] = ['', 0, 0]] = run.holdings();
    expect(first).toBe('n5');
    expect(crashedMs).toBe(3000);
    expect(second).not.toBe('n5');
    // The holder had just extended its lease, so failover takes the rest of the 7 s lease plus a
    // retry timeout of up to 2 s.
    expect(againMs).toBeGreaterThan(3000 + 6000 - 1100);
    expect(againMs).toBeLessThan(3000 + 7000 + 2100);
    expect(run.rulesAt('n5')).toContain('LAC7');
    expect(run.rulesAt('n5')).toContain('LAC8');
    expect(run.overlapped()).toBe(false);
  });

  it('best: acquires the lease in two round trips and keeps it', () => {
    const run = runLeasePreset('lease-best').to(8000);
    expect(run.holdings()).toEqual([['n1', 40, null]]);
  });

  it('worst: has no new holder during the restart wait and never two holders', () => {
    const run = runLeasePreset('lease-worst').to(20_000);
    const [[, , endsMs] = ['', 0, 0], [next, fromMs] = ['', 0]] = run.holdings();
    expect(endsMs).toBeLessThan(1500 + 7000);
    expect(fromMs).toBeGreaterThan(2200 + 10_000);
    expect(['n2', 'n3']).toContain(next);
    expect(run.overlapped()).toBe(false);
  });

  it('too-short: never acquires the lease', () => {
    const run = runLeasePreset('lease-too-short').to(1000);
    expect(run.holdings()).toEqual([]);
    expect(run.rulesAt('n1')).toContain('LPR3');
    expect(run.rulesAt('n1')).toContain('LLE1');
    expect(run.rulesAt('n1')).not.toContain('LPP2');
  });

  it('release: has a new holder five delays later and ignores a second release', () => {
    const run = runLeasePreset('lease-release').to(3570);
    expect(run.holdings()).toEqual([
      ['n1', 0, 2500],
      ['n3', 2550, null],
    ]);
    run.to(8000);
    expect(run.holdings()[1]).toEqual(['n3', 2550, 3575]);
    expect(run.rulesAt('n3')).toContain('LAC6');
    expect(run.rulesAt('n1')).toContain('LRE2');
  });

  it('amnesia: has two holders whose timers are both running', () => {
    const run = runLeasePreset('lease-amnesia').to(12_000);
    expect(run.overlapped()).toBe(true);
    const [[old, , endsMs] = ['', 0, 0], [other, fromMs] = ['', 0]] = run.holdings();
    expect([old, other]).toEqual(['n1', 'n3']);
    expect(fromMs).toBeLessThan(4300);
    expect(endsMs).toBeGreaterThan(7900);
  });

  it('drift: has two holders because their clocks measure the lease differently', () => {
    const run = runLeasePreset('lease-drift').to(14_000);
    expect(run.overlapped()).toBe(true);
    expect(run.holdings().map(([node]) => node)).toContain('n1');
  });

  it('pause: leaves the old holder believing it leads, without authority', () => {
    const run = runLeasePreset('lease-pause').to(12_000);
    expect(run.holders()).toHaveLength(2);
    expect(run.holders()).toContain('n1');
    expect(findLeaseholder(run.paxos.kernel.view)?.leader).not.toBe('n1');
    const now = run.to(18_000).holders();
    expect(now).toHaveLength(1);
    expect(now).not.toContain('n1');
  });

  it('late-answer: has two holders even though M exceeds the lease duration', () => {
    const run = runLeasePreset('lease-late-answer').to(1500);
    expect(run.overlapped()).toBe(true);
    expect(run.holdings()).toEqual([
      ['n1', 1140, 1270],
      ['n5', 870, null],
    ]);
  });
});
