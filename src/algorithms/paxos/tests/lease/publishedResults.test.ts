/**
 * Checks PaxosLease against published and derived results, including its failure modes. Delays are
 * constant, so the results are exact.
 */
import { describe, expect, it } from 'vitest';
import { withMutatedLayer } from '../../../../fuzz/mutation/mutationHelpers';
import { lateLeaseTimerMutation } from '../leaseMutants';
import { Kernel } from '../../../../engine/kernel';
import type { Algorithm, NodeId } from '../../../../engine/protocol';
import { buildRunSpec } from '../../../../scenario/buildRunSpec';
import type { Scenario } from '../../../../scenario/types';
import { algorithm } from '../../index';
import { naiveLeaseAlgorithm } from './naiveLeaseAlgorithm';
import { createLeaseRun, runLeasePreset } from './runScenario';

/** Runs the given algorithm and returns the nodes that believe they hold the lease at `atMs`. */
function getHoldersAt(scenario: Scenario, played: Algorithm, atMs: number): readonly NodeId[] {
  const kernel = new Kernel(buildRunSpec(scenario, played));
  for (let next = kernel.nextUs(); next !== null && next <= atMs * 1000; next = kernel.nextUs()) {
    kernel.step();
  }
  const { view } = kernel;
  return view.candidates.filter((id) => view.node(id).belief.leader === id);
}

describe('O-P8: acquisition with a constant delay d', () => {
  it.each([1, 10, 50, 200])('holds the lease from 4d to 2d + T with d = %i ms', (d) => {
    const T = 7000;
    const run = createLeaseRun({
      network: { delayMs: d },
      params: { proposers: ['n1'], leaseMs: T },
      // Partition n1 so that it cannot extend its lease.
      commands: [{ atMs: 5 * d, do: 'partition', groups: [['n1'], ['rest']] }],
    }).to(9000);
    expect(run.holdings()).toEqual([['n1', 4 * d, 2 * d + T]]);
    const [[, from, to] = ['', 0, 0]] = run.holdings();
    expect((to ?? 0) - from).toBe(T - 2 * d);
  });

  it('expires the lease on the other acceptors d later than on the holder', () => {
    const run = createLeaseRun({
      params: { proposers: ['n1'] },
      commands: [{ atMs: 50, do: 'partition', groups: [['n1'], ['rest']] }],
    }).to(9000);
    const expiries = run.paxos.steps.filter(({ event }) => event.timer?.name === 'accepted');
    expect(expiries.map(({ node, event }) => [node, event.us / 1000])).toEqual([
      ['n1', 7020],
      ['n2', 7030],
      ['n3', 7030],
    ]);
  });

  it('sends 5(n - 1) messages, including Learn', () => {
    for (const nodes of [3, 5, 9]) {
      const run = createLeaseRun({ nodes, params: { proposers: ['n1'] } }).to(900);
      const each = nodes - 1;
      expect(run.paxos.counts()).toEqual({
        Prepare: each,
        PrepareReply: each,
        Propose: each,
        ProposeReply: each,
        Learn: each,
      });
    }
  });
});

describe('O-P11: the timer is started on acceptance instead of before Propose', () => {
  // n3 accepts immediately, but its reply takes 300 ms. Then n1 is partitioned, and n2 requests the
  // lease from n3.
  const scenario: Scenario = {
    v: 2,
    algorithm: 'paxos',
    nodes: 3,
    seed: '7',
    untilMs: 4000,
    network: { delayMs: 10, links: { 'n3>n1': { delayMs: 300 } } },
    params: {
      variant: 'lease',
      leaseMs: 2000,
      retryMs: 1000,
      proposers: ['n1', 'n2'],
      proposeAtMs: [0, 2335],
    },
    commands: [
      { atMs: 0, do: 'cut', from: 'n1', to: 'n2' },
      { atMs: 700, do: 'partition', groups: [['n1'], ['rest']] },
    ],
  };
  const lease = algorithm.variants?.['lease'];
  const variant = withMutatedLayer({ ...algorithm, ...lease }, lateLeaseTimerMutation);
  const mutated: Algorithm = {
    ...algorithm,
    variants: { ...algorithm.variants, lease: { ...lease, kinds: variant.kinds } },
  };

  it('allows two holders even though all clocks run at the same rate', () => {
    expect(getHoldersAt(scenario, mutated, 2400)).toEqual(['n1', 'n2']);
  });

  it('expires the lease in time when the timer starts before Propose', () => {
    expect(getHoldersAt(scenario, algorithm, 2300)).toEqual(['n1']);
    expect(getHoldersAt(scenario, algorithm, 2400)).toEqual(['n2']);
  });
});

describe('O-P12: the naive majority lease', () => {
  // Each proposer reaches its own acceptor first, so each gets one of the three acceptances.
  const scenario: Scenario = {
    v: 2,
    algorithm: 'paxos',
    nodes: 3,
    seed: '7',
    untilMs: 9000,
    network: { delayMs: 10 },
    params: { variant: 'lease', leaseMs: 2000, retryMs: 2500 },
  };

  it('blocks until T expires, then blocks again', () => {
    for (const atMs of [100, 1000, 1999, 2600, 4400, 5100, 6900, 8900]) {
      expect(getHoldersAt(scenario, naiveLeaseAlgorithm, atMs), `${atMs} ms`).toEqual([]);
    }
  });

  it('does not affect PaxosLease, which has a holder after four delays', () => {
    expect(getHoldersAt(scenario, algorithm, 40)).toEqual(['n3']);
  });
});

describe('C6: an acceptor restarts', () => {
  it('allows two holders without the restart wait M', () => {
    const run = runLeasePreset('lease-amnesia').to(12_000);
    expect(run.overlapped()).toBe(true);
  });

  it('never allows two holders with the restart wait, across 100 seeds', () => {
    for (let seed = 1; seed <= 100; seed++) {
      const run = createLeaseRun({
        seed: String(seed),
        leader: 'n1',
        network: { delayMs: [1, 60] },
        params: { retryMs: [2000, 2500] },
        commands: [
          { atMs: [500, 2500], do: 'partition', groups: [['n1'], ['rest']] },
          { atMs: [2600, 5000], do: 'crash', node: ['n2', 'n3'] },
          { atMs: [5100, 6000], do: 'restart', node: ['n2', 'n3'] },
          { atMs: [6500, 9000], do: 'heal' },
        ],
      }).to(30_000);
      expect(run.overlapped(), `seed ${seed}`).toBe(false);
      expect(run.holders(), `seed ${seed}`).toHaveLength(1);
    }
  });
});

describe('O-L1: safety requires equal clock rates', () => {
  const cutOff = [{ atMs: 1200, do: 'partition', groups: [['n1'], ['rest']] }] as const;

  it('measures T on each node’s own clock', () => {
    // The extension starts at 1000 ms, is proposed at 1020 and accepted at 1030. n1's clock is 1%
    // slow, and the others are 1% fast.
    const clocks = { n1: { ppm: -10_000 }, n2: { ppm: 10_000 }, n3: { ppm: 10_000 } };
    const run = createLeaseRun({ leader: 'n1', clocks, commands: cutOff }).to(20_000);
    const [[, , endsMs] = ['', 0, 0]] = run.holdings();
    const expired = run.paxos.steps.find(
      ({ node, event }) => node === 'n2' && event.timer?.name === 'accepted',
    );
    const asked = 1_000_000 / 0.99;
    expect(endsMs).toBeCloseTo((asked + 20_000 + 7_000_000 / 0.99) / 1000, 1);
    expect((expired?.event.us ?? 0) / 1000).toBeCloseTo(
      (asked + 30_000 + 7_000_000 / 1.01) / 1000,
      1,
    );
    // The acceptor's timer expires over 100 ms before n1's lease does. Another node could acquire
    // the lease in that gap.
    expect((endsMs ?? 0) - (expired?.event.us ?? 0) / 1000).toBeGreaterThan(100);
  });

  it('expires the lease one delay later on the acceptors when rates are equal, regardless of offsets', () => {
    const clocks = { n1: { offsetMs: -4000 }, n2: { offsetMs: 9000 }, n3: { offsetMs: 1 } };
    const run = createLeaseRun({ leader: 'n1', clocks, commands: cutOff }).to(20_000);
    const [[, , endsMs] = ['', 0, 0]] = run.holdings();
    const expired = run.paxos.steps.find(
      ({ node, event }) => node === 'n2' && event.timer?.name === 'accepted',
    );
    expect((expired?.event.us ?? 0) / 1000 - (endsMs ?? 0)).toBe(10);
  });
});
