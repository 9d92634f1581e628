/**
 * Checks single-decree Paxos and Multi-Paxos against published and derived results: latency,
 * message counts, dueling proposers and classic replicated log cases. The message delay is a
 * constant 10 ms unless a test overrides it.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { Command, NodeId } from '../../../engine/protocol';
import { listToArray } from '../../../lib/collections/persistentList';
import type { PaxosTestRun } from './runScenario';
import { createPaxosTestRun } from './runScenario';

/** The message delay, called d in the test titles. */
const DELAY_MS = 10;

function put(atMs: number, node: string, value: string): Command {
  return { atMs, do: 'request', node, op: { put: ['x', value] } };
}

const encodePut = (value: string): string => JSON.stringify({ put: ['x', value] });

function getLedger(run: PaxosTestRun, node: NodeId): readonly (string | null)[] {
  return listToArray(run.multi(node).stable.ledger).map(({ command }) => command);
}

/** True if one log is a prefix of the other. */
function areLogsConsistent(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.every((one, i) => i >= b.length || one === b[i]);
}

/** Counts the messages of a type, including those that a node sends to itself. */
function countSends({ steps }: PaxosTestRun, type: string): number {
  return steps.flatMap(({ effects }) =>
    effects.filter((effect) => effect.do === 'send' && effect.message.type === type),
  ).length;
}

describe('O-P1 latency of an uncontested decision', () => {
  it.each([3, 5, 7])('%i nodes: accepted at 3d, known to the proposer at 4d', (nodes) => {
    const run = createPaxosTestRun(nodes, { proposers: ['n1'] });
    const accepted = (): number =>
      run.kernel.view.candidates.filter((id) => run.single(id).stable.maxVal === 'n1').length;
    run.before(3 * DELAY_MS);
    expect(accepted()).toBe(1);
    run.to(3 * DELAY_MS);
    expect(accepted()).toBe(nodes);
    run.before(4 * DELAY_MS);
    expect(run.learnedAt('n1').size).toBe(0);
    expect(
      run
        .to(4 * DELAY_MS)
        .learnedAt('n1')
        .get('n1'),
    ).toBe(4 * DELAY_MS);
  });

  it('informs other learners at 4d if Accepted goes to all nodes, or at 5d via the proposer', () => {
    const all = createPaxosTestRun(5, { proposers: ['n1'], learners: 'all' })
      .to(100)
      .learnedAt('n1');
    const viaProposer = createPaxosTestRun(5, { proposers: ['n1'] })
      .to(100)
      .learnedAt('n1');
    for (const id of ['n2', 'n3', 'n4', 'n5']) {
      expect(all.get(id)).toBe(4 * DELAY_MS);
      expect(viaProposer.get(id)).toBe(5 * DELAY_MS);
    }
  });
});

describe('O-P2 a stable leader', () => {
  it('has its command accepted by a majority at d and learns the result at 2d', () => {
    const run = createPaxosTestRun(
      5,
      { variant: 'multi' },
      { initial: { leader: 'n1' }, commands: [put(100, 'n1', 'a')] },
    );
    const accepted = (): number =>
      run.kernel.view.candidates.filter((id) => run.multi(id).stable.accepted.length === 1).length;
    run.before(100 + DELAY_MS);
    expect(accepted()).toBe(1);
    run.to(100 + DELAY_MS);
    expect(accepted()).toBe(5);
    run.before(100 + 2 * DELAY_MS);
    expect(getLedger(run, 'n1')).toEqual([]);
    expect(getLedger(run.to(100 + 2 * DELAY_MS), 'n1')).toEqual([encodePut('a')]);
  });
});

describe('O-P3 messages of a decision', () => {
  it.each([3, 4, 5, 9])(
    'sends 4n messages with %i acceptors, including the proposer’s to itself',
    (nodes) => {
      const run = createPaxosTestRun(nodes, { proposers: ['n1'] }).to(100);
      for (const type of ['Prepare', 'Promise', 'Accept', 'Accepted']) {
        expect(countSends(run, type), type).toBe(nodes);
        expect(run.counts()[type], type).toBe(nodes - 1);
      }
      expect(run.counts()['Chosen']).toBe(nodes - 1);
    },
  );

  it.each([3, 4, 5, 9])('sends 2n messages with %i acceptors and a stable leader', (nodes) => {
    const run = createPaxosTestRun(
      nodes,
      { variant: 'multi' },
      { initial: { leader: 'n1' }, commands: [put(100, 'n1', 'a')] },
    ).to(200);
    expect(countSends(run, 'Accept') + countSends(run, 'Accepted')).toBe(2 * nodes);
    expect(run.counts()['Prepare']).toBeUndefined();
  });
});

describe('O-P7 message overhead', () => {
  it('uses at most 75 messages per command over 500 sequential commands', () => {
    const commands = Array.from({ length: 500 }, (_, i) => put(100 + 30 * i, 'n1', `${i}`));
    const run = createPaxosTestRun(
      5,
      { variant: 'multi' },
      { initial: { leader: 'n1' }, commands },
    );
    run.to(100 + 30 * 500);
    for (const id of run.kernel.view.candidates) expect(getLedger(run, id)).toHaveLength(500);
    const delivered = run.steps.filter(
      ({ event, from, node }) => event.kind === 'deliver' && from !== node,
    ).length;
    expect(delivered / 500).toBeLessThanOrEqual(75);
    // Each command takes 12 messages, and each heartbeat takes 8.
    expect(delivered / 500).toBeGreaterThan(12);
    expect(delivered / 500).toBeLessThan(18);
  });
});

/**
 * Creates two proposers with a fixed retry timeout. `retry` and the second proposer's `offset` are
 * in message delays.
 */
function createDuel(retry: number, offset: number, nodes: number): PaxosTestRun {
  return createPaxosTestRun(nodes, {
    proposers: ['n1', 'n2'],
    proposeAtMs: [0, offset * DELAY_MS],
    retryMs: retry * DELAY_MS,
  });
}

const isDecided = (run: PaxosTestRun): boolean => run.beliefs().every((leader) => leader !== null);

describe('C6 dueling proposers', () => {
  it('livelocks with retry timeout R = 3d and an offset of 1.5d', () => {
    const run = createDuel(3, 1.5, 3).to(20_000);
    expect(run.beliefs()).toEqual([null, null, null]);
    expect(run.ballots()).toBeGreaterThan(1300);
  });

  it('decides with retry timeout R = 4.2d and an offset of 1.5d', () => {
    const run = createDuel(4.2, 1.5, 3).to(200);
    expect(isDecided(run)).toBe(true);
    expect(new Set(run.beliefs()).size).toBe(1);
  });

  /**
   * Let d be the message delay, R the retry timeout and delta the offset between the two proposers.
   * A ballot's Accept arrives after 3d and a competing Prepare after d, so a competitor that starts
   * within 2d preempts the ballot. The gaps between ballots alternate between delta and R - delta,
   * so the duel is endless exactly when neither exceeds 2d. That is impossible for R > 4d, and
   * needs delta = 2d for R = 4d.
   */
  it.each([3, 5])(
    'duels forever on %i nodes exactly when no gap between ballots exceeds 2d',
    (nodes) => {
      for (const retry of [2.2, 2.6, 3, 3.4, 3.8, 4.2, 4.6, 5, 6]) {
        for (let offset = 1.1; offset < retry - 0.05; offset += 0.2) {
          const longest = Math.max(offset, retry - offset);
          if (Math.abs(longest - 2) < 0.05) continue;
          const run = createDuel(retry, Math.round(offset * 10) / 10, nodes).to(3000);
          expect(isDecided(run), `R = ${retry}d, ${offset}d apart`).toBe(longest > 2);
        }
      }
    },
  );

  it('makes a lone proposer preempt itself with R = 2d and decide at 4d with a larger R', () => {
    const lone = (retry: number): PaxosTestRun =>
      createPaxosTestRun(3, { proposers: ['n1'], retryMs: retry * DELAY_MS }).to(3000);
    expect(isDecided(lone(2))).toBe(false);
    // The proposer is in its second ballot when the first ballot's acceptances arrive, and it still
    // counts them.
    for (const retry of [2.1, 3, 3.9])
      expect(lone(retry).learnedAt('n1').get('n1')).toBe(4 * DELAY_MS);
  });
});

describe('C-P1 majority and minority', () => {
  const cut = (atMs: number, group: readonly NodeId[]): Command => ({
    atMs,
    do: 'partition',
    groups: [[...group], ['rest']],
  });

  it('makes progress only in a majority partition and preserves chosen values', () => {
    const run = createPaxosTestRun(
      5,
      { variant: 'multi' },
      {
        initial: { leader: 'n1' },
        commands: [
          cut(100, ['n1', 'n2', 'n3']),
          put(150, 'n1', 'majority'),
          cut(1000, ['n1', 'n2']),
          put(1050, 'n1', 'minority'),
          { atMs: 3100, do: 'heal' },
          put(4000, 'leader', 'healed'),
          cut(5000, ['n1', 'n2', 'n3']),
          put(6000, 'n3', 'three'),
          cut(7000, ['n3', 'n4', 'n5']),
          { atMs: 8000, do: 'request', node: ['n3', 'n4', 'n5'], op: { get: 'x' } },
        ],
      },
    );
    run.to(1000);
    expect(getLedger(run, 'n1')).toEqual([encodePut('majority')]);
    expect(getLedger(run, 'n4')).toEqual([]);
    // The request in the minority partition is still not chosen after more than two seconds.
    run.to(3090);
    expect(getLedger(run, 'n1')).toEqual([encodePut('majority')]);
    run.to(4900);
    for (const id of run.kernel.view.candidates) {
      expect(getLedger(run, id)).toContain(encodePut('healed'));
      expect(areLogsConsistent(getLedger(run, 'n3'), getLedger(run, id))).toBe(true);
    }
    const before = getLedger(run.to(6900), 'n3');
    run.to(9000);
    const read = getLedger(run, 'n4');
    expect(read).toContain(JSON.stringify({ get: 'x' }));
    expect(read.slice(0, before.length)).toEqual(before);
  });
});

describe('C-P3 single server, message loss and repeated partitions', () => {
  it('decides on a single server', () => {
    expect(createPaxosTestRun(1, {}).to(10).beliefs()).toEqual(['n1']);
    const run = createPaxosTestRun(1, { variant: 'multi' }, { commands: [put(500, 'n1', 'a')] }).to(
      600,
    );
    expect(getLedger(run, 'n1')).toEqual([encodePut('a')]);
  });

  it('makes progress with 20 percent message loss and keeps the logs consistent', () => {
    for (const seed of ['1', '2', '3', '4']) {
      const commands = Array.from({ length: 40 }, (_, i) => put(1000 + 200 * i, 'leader', `${i}`));
      const run = createPaxosTestRun(
        5,
        { variant: 'multi' },
        { seed, network: { delayMs: [5, 15], loss: 0.2 }, commands },
      ).to(12_000);
      const logs = run.kernel.view.candidates.map((id) => getLedger(run, id));
      for (const log of logs) expect(areLogsConsistent(logs[0] ?? [], log)).toBe(true);
      expect(Math.max(...logs.map(({ length }) => length))).toBeGreaterThan(20);
    }
  });

  it('makes progress with a new partition every 700 ms and keeps the logs consistent', () => {
    const commands: Command[] = [];
    for (let round = 0; round < 12; round++) {
      const atMs = 700 * (round + 1);
      const first = (round * 3) % 5;
      const group = [0, 1, 2].map((i) => `n${((first + i) % 5) + 1}`);
      commands.push({ atMs, do: 'partition', groups: [group, ['rest']] });
      commands.push(put(atMs + 650, 'leader', `${round}`));
    }
    const run = createPaxosTestRun(
      5,
      { variant: 'multi' },
      { network: { delayMs: [5, 15] }, commands },
    );
    run.to(700 * 14);
    const logs = run.kernel.view.candidates.map((id) => getLedger(run, id));
    for (const a of logs) for (const b of logs) expect(areLogsConsistent(a, b)).toBe(true);
    const done = logs.flat().filter((command) => command !== null);
    expect(new Set(done).size).toBeGreaterThanOrEqual(10);
  });
});
