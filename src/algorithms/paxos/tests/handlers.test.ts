/**
 * Tests individual steps of single-decree Paxos and Multi-Paxos where the paper is easy to misread.
 */
import { describe, expect, it } from 'vitest';
import { getListItem, listToArray } from '../../../lib/collections/persistentList';
import { createPaxosTestRun } from './runScenario';
import type { PaxosTestRun } from './runScenario';

function getAppliedRules({ steps }: PaxosTestRun, node: string): readonly string[] {
  return steps.flatMap((step) =>
    step.node !== node
      ? []
      : step.effects.flatMap((effect) => (effect.do === 'rule' ? [effect.id] : [])),
  );
}

describe('single-decree Paxos', () => {
  it('sends no reply until the disk write completes', () => {
    const run = createPaxosTestRun(3, { proposers: ['n1'] }, { disk: { writeMs: 5 } });
    // Phase 1 takes 30 ms: 5 to persist the ballot, 10 to deliver Prepare, 5 to persist the promise
    // and 10 to deliver the reply.
    run.before(30);
    expect(run.single('n1').promises.map(({ from }) => from)).toEqual(['n1']);
    run.to(30);
    expect(run.single('n1').phase).toBe('accepting');
    expect(run.to(54).learnedAt('n1').size).toBe(0);
    expect(run.to(55).learnedAt('n1').get('n1')).toBe(55);
  });

  it('ignores a duplicate Prepare but accepts a duplicate Accept', () => {
    const run = createPaxosTestRun(
      3,
      { proposers: ['n1'] },
      {
        commands: [
          { atMs: 5, do: 'duplicate', message: 'n1>n2#1' },
          { atMs: 25, do: 'duplicate', message: 'n1>n2#2' },
        ],
      },
    ).to(200);
    expect(getAppliedRules(run, 'n2')).toEqual(['ST2', 'PP1', 'PP3', 'AC1', 'AC1', 'CH2']);
    expect(run.single('n1').promises.map(({ from }) => from)).toEqual(['n1', 'n2']);
  });

  it('picks a ballot above all ballots seen or reported in Nacks', () => {
    const run = createPaxosTestRun(
      5,
      { proposers: ['n1', 'n4'], proposeAtMs: [0, 5], retryMs: 200 },
      { commands: [{ atMs: 0, do: 'block', types: ['Accept'] }] },
    );
    expect(run.to(199).single('n1').heard).toBe(4);
    expect(run.to(200).single('n1').ballot).toBe(6);
  });

  it('does not reuse a ballot after a crash', () => {
    const run = createPaxosTestRun(
      3,
      { proposers: ['n1'], retryMs: 50 },
      {
        commands: [
          { atMs: 5, do: 'crash', node: 'n1' },
          { atMs: 6, do: 'restart', node: 'n1' },
        ],
      },
    ).to(56);
    expect(run.facts.flatMap((fact) => (fact.fact === 'attempt' ? [fact.key] : []))).toEqual([
      1, 4,
    ]);
  });

  it('abandons a ballot that cannot win a majority, unless Nacks are off', () => {
    const params = { proposers: ['n1', 'n5'], proposeAtMs: [4, 0], retryMs: 500 };
    expect(getAppliedRules(createPaxosTestRun(5, params).to(60), 'n1')).toContain('NK2');
    const silent = createPaxosTestRun(5, { ...params, nack: false }).to(45);
    expect(silent.counts()['Nack']).toBeUndefined();
    expect(silent.single('n1').phase).toBe('preparing');
  });
});

describe('Multi-Paxos', () => {
  it('sends a restarted node the values it missed', () => {
    const run = createPaxosTestRun(
      3,
      { variant: 'multi' },
      {
        initial: { leader: 'n1' },
        commands: [
          { atMs: 40, do: 'crash', node: 'n3' },
          ...[60, 80, 100].map((atMs) => ({
            ...({ atMs, do: 'request', node: 'n1' } as const),
            op: { put: ['x', `${atMs}`] as const },
          })),
          { atMs: 300, do: 'restart', node: 'n3' },
        ],
      },
    );
    expect(run.to(299).multi('n1').stable.ledger.length).toBe(3);
    run.to(450);
    expect(listToArray(run.multi('n3').stable.ledger)).toEqual(
      listToArray(run.multi('n1').stable.ledger),
    );
    expect(getAppliedRules(run, 'n1')).toContain('MHR2');
  });

  it('buffers a value chosen after a gap until the gap is filled', () => {
    const run = createPaxosTestRun(
      3,
      { variant: 'multi' },
      {
        initial: { leader: 'n1' },
        commands: [
          { atMs: 60, do: 'request', node: 'n1', op: { put: ['x', '1'] } },
          { atMs: 61, do: 'request', node: 'n1', op: { put: ['x', '2'] } },
          // The first Chosen message to n3 is lost and is resent after a heartbeat.
          { atMs: 85, do: 'drop', message: 'n1>n3#5', type: 'Chosen' },
        ],
      },
    );
    run.to(95);
    expect(run.multi('n3').beyond.map(({ slot }) => slot)).toEqual([2]);
    expect(run.multi('n3').stable.ledger.length).toBe(0);
    run.to(300);
    expect(run.multi('n3').stable.ledger.length).toBe(2);
    expect(run.multi('n3').beyond).toEqual([]);
  });

  it('re-proposes every reported slot in the new leader’s ballot', () => {
    const run = createPaxosTestRun(
      3,
      { variant: 'multi' },
      {
        initial: { logs: { n1: [4, 4], n2: [5] } },
        commands: [{ atMs: 20, do: 'timeout', node: 'n3' }],
      },
    ).to(39);
    expect(run.multi('n3').ballot).toBe(6);
    run.to(60);
    expect(getListItem(run.multi('n2').stable.accepted, 0)).toEqual({ bal: 6, command: null });
    expect(run.multi('n3').nextSlot).toBe(3);
  });

  it('rejects a request on a follower and names the leader', () => {
    const run = createPaxosTestRun(
      3,
      { variant: 'multi' },
      {
        initial: { leader: 'n1' },
        commands: [{ atMs: 60, do: 'request', node: 'n2', op: { get: 'x' } }],
      },
    ).to(70);
    const notes = run.steps.flatMap(({ effects }) =>
      effects.flatMap((effect) => (effect.do === 'note' ? [effect.text] : [])),
    );
    expect(notes).toEqual(['refused: ask n1']);
  });
});
