/**
 * Tests PaxosLease rules that an uncontested acquisition never reaches. All delays are 10 ms, so
 * event times are exact.
 */
import { describe, expect, it } from 'vitest';
import {
  ballotToAttemptNumber,
  formatBallot,
  encodeBallot,
  getBallotRunCounter,
} from '../../protocol/lease/ballotEncoding';
import { getExtensionDelayUs, getMinUsableLeaseUs } from '../../protocol/lease/proposer';
import { createLeaseRun } from './runScenario';

const ALL = ['n1', 'n2', 'n3'];

describe('ballots', () => {
  it('compare by run counter, then restart counter, then proposer', () => {
    const encode = (run: number, restarts: number, proposer: string): number =>
      encodeBallot({ run, restarts, proposer }, ALL);
    const rising = [
      encode(1, 0, 'n1'),
      encode(1, 0, 'n3'),
      encode(1, 1, 'n1'),
      encode(1, 2, 'n1'),
      encode(2, 0, 'n1'),
    ];
    expect([...rising].sort((a, b) => a - b)).toEqual(rising);
    expect(rising.map((one) => formatBallot(one, ALL))).toEqual([
      '1.n1',
      '1.n3',
      '1.1.n1',
      '1.2.n1',
      '2.n1',
    ]);
    expect(getBallotRunCounter(encode(7, 3, 'n2'))).toBe(7);
    expect(ballotToAttemptNumber(encode(1, 1, 'n1'))).toBe(
      ballotToAttemptNumber(encode(1, 0, 'n1')),
    );
  });
});

describe('the proposer', () => {
  it('LPR4, LPR5: waits for the next retry when acceptors report another owner', () => {
    const run = createLeaseRun({
      leader: 'n1',
      commands: [{ atMs: 100, do: 'timeout', node: 'n2' }],
    });
    run.to(130);
    expect(run.rulesAt('n2')).toEqual([
      'LST6',
      'LRT1',
      'LPR1',
      'LAC1',
      'LPR4',
      'LPR4',
      'LPR5',
      'LPR6',
    ]);
    expect(run.holders()).toEqual(['n1']);
  });

  it('LNK1: retries above the promised ballot after a majority rejects it', () => {
    const commands = [
      { atMs: 5, do: 'timeout', node: 'n1' },
      { atMs: 30, do: 'timeout', node: 'n1' },
    ] as const;
    const params = { proposers: ['n1', 'n2'], proposeAtMs: [5000, 0] };
    const run = createLeaseRun({ params, commands }).to(100);
    // n1's first ballot is lower than the one n2 prepared at time 0, so n1 gets a Nack (rule LNK1)
    // and retries with a higher ballot.
    expect(run.rulesAt('n1')).toContain('LNK1');
    expect(run.rulesAt('n1')).toContain('LPR5');
    expect(formatBallot(run.state('n1').ballot, ALL)).toBe('2.n1');
  });

  it('gives up the lease when its timer expires, even while partitioned', () => {
    const commands = [{ atMs: 500, do: 'partition', groups: [['n1'], ['rest']] }] as const;
    const run = createLeaseRun({ params: { proposers: ['n1'] }, commands }).to(20_000);
    // The 7000 ms lease timer starts with Propose at 20 ms.
    expect(run.holdings()).toEqual([['n1', 40, 7020]]);
  });

  it('LPR6: ignores a reply that arrives when the next retry is due', () => {
    const network = { links: { 'n2>n1': { delayMs: 190 }, 'n3>n1': { delayMs: 190 } } };
    const params = { proposers: ['n1'], retryMs: 200 };
    const run = createLeaseRun({ network, params }).to(999);
    expect(run.rulesAt('n1')).not.toContain('LPR3');
    expect(
      createLeaseRun({ network, params: { ...params, retryMs: 201 } })
        .to(999)
        .rulesAt('n1'),
    ).toContain('LPR3');
  });

  it('also releases a pending extension when it releases the lease', () => {
    // n1 starts extending at 1000 ms and sends Propose at 1020 ms.
    const commands = [
      { atMs: 1025, do: 'act', node: 'n1', action: 'release', args: null },
    ] as const;
    const run = createLeaseRun({ leader: 'n1', params: { proposers: ['n1'] }, commands }).to(1100);
    expect(run.paxos.counts()['Release']).toBe(4);
    for (const id of ALL) expect(run.state(id).accepted, id).toBeNull();
  });
});

describe('the acceptor', () => {
  it('LAC7, LAC8: does not reply for M after a restart', () => {
    const commands = [
      { atMs: 1000, do: 'crash', node: 'n2' },
      { atMs: 1500, do: 'restart', node: 'n2' },
    ] as const;
    const run = createLeaseRun({ leader: 'n1', params: { proposers: ['n1'] }, commands }).to(
      11_499,
    );
    expect(run.state('n2')).toMatchObject({ silent: true, promised: 0, accepted: null });
    run.to(12_600);
    expect(run.state('n2')).toMatchObject({ silent: false, accepted: { owner: 'n1' } });
    expect(run.state('n2').stable).toEqual({ restarts: 1 });
  });

  it('LAC3: promises the ballot that it accepts', () => {
    // n3 never receives n1's Prepare.
    const commands = [{ atMs: 0, do: 'block', types: ['Prepare'], to: 'n3' }] as const;
    const run = createLeaseRun({ params: { proposers: ['n1'] }, commands }).to(50);
    expect(run.state('n3').promised).toBe(run.state('n1').ballot);
  });
});

describe('hints', () => {
  it('LLN3: expire before the lease does, which makes proposers start a round', () => {
    const commands = [{ atMs: 500, do: 'crash', node: 'n1' }] as const;
    const run = createLeaseRun({ leader: 'n1', commands }).to(6499);
    expect(run.rulesAt('n2')).not.toContain('LLN3');
    run.to(6500);
    expect(run.rulesAt('n2')).toContain('LLN3');
    // The acceptors still honor n1's lease.
    run.to(6999);
    expect(run.state('n2').accepted?.owner).toBe('n1');
    run.to(7000);
    expect(run.state('n2').accepted).toBeNull();
  });
});

describe('O-P13: Keyspace constants', () => {
  it('extends a 7000 ms lease after a seventh of the time left and needs 500 ms left to claim it', () => {
    expect(getExtensionDelayUs(7_000_000)).toBe(1_000_000);
    expect(getMinUsableLeaseUs(7_000_000)).toBe(500_000);
    const run = createLeaseRun({ params: { proposers: ['n1'] } }).to(1100);
    // The lease is acquired at 40 ms with 6980 ms left. The holder starts extending it after one
    // seventh of that time.
    const asked = run.paxos.steps.find(({ event }) => event.timer?.name === 'extend');
    expect(asked?.event.us).toBe(40_000 + Math.floor(6_980_000 / 7));
  });

  it('retries every 2000 ms', () => {
    const commands = [{ atMs: 0, do: 'partition', groups: [['n1'], ['rest']] }] as const;
    const run = createLeaseRun({ params: { proposers: ['n1'] }, commands }).to(9000);
    const tries = run.paxos.steps.filter(({ effects }) =>
      effects.some((one) => one.do === 'rule' && one.id === 'LPR1'),
    );
    expect(tries.map(({ event }) => event.us / 1000)).toEqual([0, 2000, 4000, 6000, 8000]);
  });
});
