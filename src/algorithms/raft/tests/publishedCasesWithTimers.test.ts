/**
 * Published test cases that run with real timers: elections and replication from MIT's 6.5840 labs
 * 3A and 3B, hashicorp's old leader test, and the invariants of etcd's specification.
 */
import { describe, expect, it } from 'vitest';
import { RandomStream } from '../../../lib/seededRandomStream';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { createRaftTestCluster } from './testCluster';
import type { RaftTestCluster } from './testCluster';
import { runRaftScenario } from './runScenario';

const MS = 1000;
const SECOND = 1_000_000;

function startCluster(nodes: number, seed: string, params = {}): RaftTestCluster {
  return createRaftTestCluster({ nodes, seed, params, timers: true, delayUs: 5 * MS }).advance(
    SECOND,
  );
}

/** Puts each of the given nodes in a partition of its own. */
function isolateEach(c: RaftTestCluster, ...isolated: readonly string[]): RaftTestCluster {
  const rest = c.nodes.filter((node) => !isolated.includes(node));
  return c.do({ do: 'partition', groups: [...isolated.map((node) => [node]), rest] });
}

function findLeadersAmong(c: RaftTestCluster, nodes: readonly string[]): readonly string[] {
  return c.leaders.filter((node) => nodes.includes(node));
}

const nodesExcept = (c: RaftTestCluster, ...isolated: readonly string[]): readonly string[] =>
  c.nodes.filter((node) => !isolated.includes(node));

describe('C-E19 a write on the old leader', () => {
  it('fails with "leadership lost", while a write on the new leader succeeds and the logs converge', () => {
    const c = startCluster(3, 'old', { noop: true });
    const old = c.leaders[0] as string;
    c.put(old, 'a').advance(SECOND);
    isolateEach(c, old).advance(SECOND);
    const next = findLeadersAmong(c, nodesExcept(c, old))[0] as string;
    expect(c.term(next)).toBeGreaterThan(c.term(old));
    c.put(old, 'lost').put(next, 'kept').advance(SECOND);
    expect(c.raft(next).machine).toEqual({ x: 'kept' });

    c.heal().advance(SECOND);
    expect(c.notes(old)).toContain('leadership lost: outcome unknown for 1 pending request');
    for (const node of c.nodes) {
      expect(c.log(node)).toEqual(c.log(next));
      expect(c.raft(node).machine).toEqual({ x: 'kept' });
    }
  });
});

describe('C-E21 MIT ReElection3A', () => {
  it.each(['1', '2', '3'])(
    'reelects a leader among three servers as they disconnect and reconnect (seed %s)',
    (seed) => {
      const c = startCluster(3, seed);
      const first = c.leaders[0] as string;
      isolateEach(c, first).advance(2 * SECOND);
      expect(findLeadersAmong(c, nodesExcept(c, first))).toHaveLength(1);
      c.heal().advance(2 * SECOND);
      expect(c.leaders).toHaveLength(1);

      const second = c.leaders[0] as string;
      const more = nodesExcept(c, second)[0] as string;
      isolateEach(c, second, more).advance(2 * SECOND);
      expect(findLeadersAmong(c, nodesExcept(c, second, more))).toEqual([]);
      isolateEach(c, second).advance(2 * SECOND);
      expect(findLeadersAmong(c, nodesExcept(c, second))).toHaveLength(1);
      c.heal().advance(2 * SECOND);
      expect(c.leaders).toHaveLength(1);
    },
  );
});

describe('C-E22 MIT ManyElections3A', () => {
  it('elects a leader among seven servers in nine rounds with up to three disconnected', () => {
    const c = startCluster(7, 'many');
    const random = new RandomStream('many');
    for (let round = 0; round < 9; round++) {
      const isolated = new Set([1, 2, 3].map(() => `n${random.between(1, 7)}`));
      isolateEach(c, ...isolated).advance(2 * SECOND);
      expect(findLeadersAmong(c, nodesExcept(c, ...isolated)), `round ${round}`).toHaveLength(1);
      c.heal().advance(2 * SECOND);
    }
    expect(c.leaders).toHaveLength(1);
  });
});

describe('C-E23 MIT FailNoAgree3B and LeaderFailure3B', () => {
  it('commits nothing without a majority, and uses index 2 or 3 for the next entry after healing', () => {
    const c = startCluster(5, 'agree');
    const leader = c.leaders[0] as string;
    c.put(leader, 'a').advance(SECOND);
    const isolated = nodesExcept(c, leader).slice(0, 3);
    isolateEach(c, ...isolated)
      .put(leader, 'b')
      .advance(2 * SECOND);
    expect(c.raft(leader).stable.log.length).toBe(2);
    expect(c.nodes.map((node) => c.raft(node).commitIndex)).toEqual([1, 1, 1, 1, 1]);

    c.heal().advance(2 * SECOND);
    const now = c.leaders[0] as string;
    c.put(now, 'c').advance(SECOND);
    expect([2, 3]).toContain(c.raft(now).stable.log.length);
    expect(c.raft(now).machine).toEqual({ x: 'c' });
  });

  it('commits no request after two leaders are disconnected in turn', () => {
    const c = startCluster(3, 'turn');
    const first = c.leaders[0] as string;
    c.put(first, 'a').advance(SECOND);
    isolateEach(c, first).advance(2 * SECOND);
    const second = findLeadersAmong(c, nodesExcept(c, first))[0] as string;
    c.put(second, 'b').advance(SECOND);
    isolateEach(c, first, second);
    for (const node of c.nodes) c.put(node, 'never');
    c.advance(2 * SECOND);
    for (const node of c.nodes) expect(c.raft(node).machine).not.toEqual({ x: 'never' });
  });
});

describe('C-E24 randomized Figure 8', () => {
  it('committed entries never conflict when leaders repeatedly crash just after a request', () => {
    const random = new RandomStream('figure 8');
    const commands: Command[] = [];
    for (let atMs = 500; atMs < 60_000; atMs += random.between(20, 160)) {
      commands.push({ atMs, do: 'request', node: 'leader', op: { put: ['x', `${atMs}`] } });
      const crashMs = atMs + random.between(1, 13);
      if (random.between(1, 3) === 1) commands.push({ atMs: crashMs, do: 'crash', node: 'leader' });
      if (random.between(1, 3) === 1)
        commands.push({ atMs: crashMs, do: 'restart', node: 'crashed' });
    }
    const scenario: Scenario = {
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      seed: 'figure 8',
      commands,
      network: { delayMs: [1, 27], loss: 0.1 },
    };
    const run = runRaftScenario(scenario).to(60_000);
    expect(run.found.filter(({ id }) => id !== 'R13')).toEqual([]);
    expect(run.facts.filter((fact) => fact.fact === 'crashed').length).toBeGreaterThan(50);
    expect(Math.max(...run.kernel.view.ids.map((id) => run.state(id).commitIndex))).toBeGreaterThan(
      20,
    );
  });
});

describe('C-E25 a non-invariant: a vote does not constrain what the voter commits later', () => {
  it('n3 can commit an entry that is missing from the log of the candidate it voted for', () => {
    const c = createRaftTestCluster({ nodes: 5 });
    c.cut('n1', 'n4').cut('n1', 'n5').cut('n1', 'n2').cut('n2', 'n3');
    c.hup('n1').hup('n2').settle();
    expect(c.role('n2')).toBe('leader');
    expect(c.raft('n3').stable.votedFor).toBe('n1');
    c.do({ do: 'join', from: 'n2', to: 'n3' });
    c.put('n2').settle().heartbeat('n2').settle().heartbeat('n2').settle();
    expect(c.raft('n3').commitIndex).toBe(1);
    expect(c.raft('n3').stable).toMatchObject({ currentTerm: 1, votedFor: 'n1' });
    expect(c.log('n1')).toEqual([]);
  });
});

describe('O-E17 MIT Count3B: RPC counts', () => {
  /** Counts the requests sent so far, excluding replies. */
  const countRpcs = (c: RaftTestCluster): number => {
    const counts = c.counts();
    return (counts['RequestVote'] ?? 0) + (counts['AppendEntries'] ?? 0);
  };

  it('stays within the RPC budget for the first election, ten requests and an idle second', () => {
    const c = createRaftTestCluster({ nodes: 3, timers: true, seed: 'count', delayUs: 5 * MS });
    while (c.leaders.length === 0) c.advance(MS);
    expect(countRpcs(c)).toBeGreaterThanOrEqual(1);
    expect(countRpcs(c)).toBeLessThanOrEqual(30);

    const before = countRpcs(c);
    const leader = c.leaders[0] as string;
    for (let i = 0; i < 10; i++) c.put(leader, `${i}`);
    while (c.raft(leader).commitIndex < 10) c.advance(MS);
    expect(countRpcs(c) - before).toBeLessThanOrEqual((10 + 1 + 3) * 3);

    c.advance(100 * MS);
    const idle = countRpcs(c);
    c.advance(SECOND);
    expect(countRpcs(c) - idle).toBeLessThanOrEqual(60);
  });
});
