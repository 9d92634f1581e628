/**
 * Reproduces etcd's Raft election tests and Figure 8 of the paper, one message at a time. Some
 * original cases start in term 0 with entries from term 1, which cannot happen in Raft, so their
 * terms are one higher here.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../engine/protocol';
import { createRaftTestCluster } from './testCluster';
import type { RaftTestCluster } from './testCluster';
import type { PersistentState } from '../protocol/types';

describe('C-E1 basic election', () => {
  it('elects n1, whose no-op entry is then stored and committed on all servers', () => {
    const logs = { n1: [1, 1], n2: [1, 1], n3: [1, 1] };
    const c = createRaftTestCluster({ nodes: 3, logs, params: { noop: true } });

    c.hup('n1');
    const voteRequests = c.sent().filter(({ message }) => message.type === 'RequestVote');
    c.settle();

    expect(voteRequests.map(({ to }) => to)).toEqual(['n2', 'n3']);
    expect(voteRequests[0]?.message).toMatchObject({ term: 2, lastLogIndex: 2, lastLogTerm: 1 });
    expect(c.role('n1')).toBe('leader');
    for (const node of c.nodes) {
      expect(c.log(node)).toEqual([1, 1, 2]);
      expect(c.raft(node)).toMatchObject({ commitIndex: 3, leaderHint: 'n1' });
    }
  });

  it('n2 and n3 persist their term and vote before replying', () => {
    const c = createRaftTestCluster({ nodes: 3, writeUs: 5000 });

    c.hup('n1').settle();

    const grants = c.steps.filter((step) =>
      step.effects.some((effect) => effect.do === 'send' && effect.message['granted'] === true),
    );
    expect(grants.map((step) => [step.event.kind, step.node])).toEqual([
      ['written', 'n2'],
      ['written', 'n3'],
    ]);
    for (const node of ['n2', 'n3']) {
      const disk = c.kernel.view.node(node).durable as PersistentState;
      expect(disk).toMatchObject({ currentTerm: 1, votedFor: 'n1' });
    }
  });

  it('n1 becomes the leader after the first granted vote', () => {
    const c = createRaftTestCluster({ nodes: 3 });

    c.hup('n1').settle();

    const won = c.steps.find((step) =>
      step.effects.some((effect) => effect.do === 'becomes' && effect.role === 'leader'),
    );
    expect(won?.from).toBe('n2');
    expect(c.counts()['RequestVoteReply']).toBe(2);
  });
});

describe('C-E2 election with unreachable servers', () => {
  it.each<[string, number, NodeId[], string]>([
    ['(a)', 3, [], 'leader'],
    ['(b)', 3, ['n3'], 'leader'],
    ['(c)', 3, ['n2', 'n3'], 'candidate'],
    ['(d)', 4, ['n3', 'n4'], 'candidate'],
    ['(e)', 5, ['n4', 'n5'], 'leader'],
  ])('%s %i servers without %j: n1 is %s in term 1', (_, nodes, dead, role) => {
    const c = createRaftTestCluster({ nodes });
    if (dead.length > 0) c.crash(...dead);

    c.hup('n1').settle();

    expect(c.role('n1')).toBe(role);
    expect(c.term('n1')).toBe(1);
  });

  it('(f) n1 reverts to follower in the same term when a majority rejects it', () => {
    const c = createRaftTestCluster({ nodes: 5, logs: { n2: [1], n3: [1], n4: [1, 1] } });

    c.hup('n1').settle();

    expect(c.role('n1')).toBe('follower');
    expect(c.term('n1')).toBe(2);
    expect(c.raft('n1').leaderHint).toBeNull();
  });
});

describe('C-E7 overwriting an entry from a newer term', () => {
  /**
   * n1 and n2 have an entry from term 1, and n3 has one from term 2. n4 and n5 have empty logs and
   * voted for n3 in term 2.
   */
  function setUpCluster(): RaftTestCluster {
    const c = createRaftTestCluster({ nodes: 5, logs: { n1: [1], n2: [1] } });
    c.do({ do: 'partition', groups: [['n1', 'n2'], ['rest']] });
    c.hup('n3').settle();
    c.do({ do: 'block', types: ['AppendEntries'] });
    c.put('n3').settle();
    c.crash('n3').heal().restart('n3');
    return c.do({ do: 'unblock', types: ['AppendEntries'] });
  }

  it('n1 loses, then wins, and its log replaces all the others', () => {
    const c = setUpCluster();
    expect(c.nodes.map((node) => c.log(node))).toEqual([[1], [1], [2], [], []]);
    expect(c.raft('n4').stable).toMatchObject({ currentTerm: 2, votedFor: 'n3' });

    c.hup('n1').settle();
    expect([c.role('n1'), c.term('n1')]).toEqual(['follower', 2]);

    c.hup('n1').settle();
    expect([c.role('n1'), c.term('n1')]).toEqual(['leader', 3]);
    c.put('n1').settle();
    for (const node of c.nodes) expect(c.log(node)).toEqual([1, 3]);
  });
});

describe('C-E8 a leader commits only entries from its own term (Raft Figure 8)', () => {
  /**
   * Two entries from the leader n1 reach only n2. Then n2 is elected while AppendEntries is
   * blocked.
   */
  function setUpCluster(noop: boolean): RaftTestCluster {
    const logs = { n1: [1], n2: [1], n3: [1], n4: [1], n5: [1] };
    const c = createRaftTestCluster({ nodes: 5, leader: 'n1', logs, params: { noop } });
    c.settle();
    for (const node of ['n3', 'n4', 'n5']) c.cut('n1', node);
    c.put('n1').put('n1').settle();
    expect(c.raft('n1').commitIndex).toBe(1);
    c.heal();
    c.do({ do: 'block', types: ['AppendEntries'] });
    c.hup('n2').settle();
    expect([c.role('n2'), c.term('n2')]).toEqual(['leader', 2]);
    expect(c.raft('n2').commitIndex).toBe(1);
    return c.do({ do: 'unblock', types: ['AppendEntries'] });
  }

  it('n2 commits the old entries only together with an entry from its own term', () => {
    const c = setUpCluster(false);

    c.heartbeat('n2').settle();
    expect(c.log('n5')).toEqual([1, 1, 1]);
    expect(c.raft('n2').commitIndex).toBe(1);

    c.put('n2').settle();
    expect(c.raft('n2').commitIndex).toBe(4);
  });

  it('with noop, one heartbeat commits all entries and the next request is entry 5', () => {
    const c = setUpCluster(true);

    c.heartbeat('n2').settle();
    expect(c.raft('n2').commitIndex).toBe(4);

    c.put('n2').settle();
    expect(c.raft('n2').commitIndex).toBe(5);
  });
});

describe('C-E9 dueling candidates', () => {
  it("leaves all servers in term 2 without a leader, because n3's log is too short", () => {
    const c = createRaftTestCluster({ nodes: 3, params: { noop: true } });
    c.cut('n1', 'n3');

    c.hup('n1').hup('n3').settle();
    expect([c.role('n1'), c.term('n1')]).toEqual(['leader', 1]);
    expect([c.role('n3'), c.term('n3')]).toEqual(['candidate', 1]);

    c.heal().hup('n3').settle();
    expect(c.nodes.map((node) => c.role(node))).toEqual(['follower', 'follower', 'follower']);
    expect(c.nodes.map((node) => c.term(node))).toEqual([2, 2, 2]);
    expect(c.nodes.map((node) => c.log(node).length)).toEqual([1, 1, 0]);
  });
});

describe('C-E10 candidate concedes', () => {
  it('n1 follows n3 in the same term and receives its log', () => {
    const c = createRaftTestCluster({ nodes: 3 });
    c.isolate('n1');
    c.hup('n1').hup('n3').settle();
    expect([c.role('n1'), c.role('n3'), c.term('n1')]).toEqual(['candidate', 'leader', 1]);

    c.heal().heartbeat('n3').put('n3').settle();

    expect([c.role('n1'), c.term('n1')]).toEqual(['follower', 1]);
    for (const node of c.nodes) {
      expect(c.log(node)).toEqual([1]);
      expect(c.raft(node).commitIndex).toBe(1);
    }
  });
});

describe('C-E24 Figure 8 with five servers', () => {
  /**
   * Runs the paper's Figure 8 up to step (c), where n1 leads again and has replicated its term 2
   * entry to a majority.
   */
  function runToFigure8c(): RaftTestCluster {
    const logs = { n1: [1], n2: [1], n3: [1], n4: [1], n5: [1] };
    const c = createRaftTestCluster({ nodes: 5, logs });
    c.hup('n1').settle();
    for (const node of ['n3', 'n4', 'n5']) c.cut('n1', node);
    c.put('n1', 'a').settle(); // Figure 8 (a): n1 leads term 2, and its entry is on n1 and n2.
    c.heal().crash('n1');
    c.cut('n2', 'n5');
    c.hup('n5').settle();
    expect([c.role('n5'), c.term('n5')]).toEqual(['leader', 3]);
    c.do({ do: 'block', types: ['AppendEntries'], from: 'n5' });
    c.put('n5', 'b').settle(); // Figure 8 (b): n5 leads term 3 with the votes of n3 and n4, and its entry is only on n5.
    c.heal().crash('n5').restart('n1');
    c.hup('n1').settle();
    // n1 may need a second election, because n3 and n4 have already voted in term 3.
    if (c.role('n1') !== 'leader') c.hup('n1').settle();
    expect([c.role('n1'), c.term('n1')]).toEqual(['leader', 4]);
    c.cut('n1', 'n4');
    c.heartbeat('n1').settle();
    expect([c.log('n1'), c.log('n2'), c.log('n3')]).toEqual([
      [1, 2],
      [1, 2],
      [1, 2],
    ]);
    return c;
  }

  it('(c) the old entry is on a majority and still not committed', () => {
    expect(runToFigure8c().raft('n1').commitIndex).toBeLessThan(2);
  });

  it('(d) n5 can win and overwrite it', () => {
    const c = runToFigure8c();
    c.heal().crash('n1').restart('n5');
    c.do({ do: 'unblock', types: ['AppendEntries'], from: 'n5' });

    c.hup('n5').settle();
    if (c.role('n5') !== 'leader') c.hup('n5').settle();
    c.put('n5', 'c').settle();

    expect(c.role('n5')).toBe('leader');
    expect(c.log('n2')).toEqual([1, 3, 5]);
    expect(c.log('n3')).toEqual([1, 3, 5]);
  });

  it('(e) n5 can no longer win once an entry from term 4 is on a majority', () => {
    const c = runToFigure8c();
    c.put('n1', 'c').settle();
    expect(c.raft('n1').commitIndex).toBe(3);
    c.heal().crash('n1').restart('n5');

    for (let attempt = 0; attempt < 3; attempt++) {
      c.hup('n5').settle();
      expect(c.role('n5')).not.toBe('leader');
    }
  });
});

describe('O-E16 message count of an uncontested election', () => {
  it.each([3, 5, 7])(
    '%i servers exchange one round each for votes, the no-op entry and the commit index',
    (nodes) => {
      const c = createRaftTestCluster({ nodes, params: { noop: true } });

      c.hup('n1').settle();

      expect(c.counts()).toEqual({
        RequestVote: nodes - 1,
        RequestVoteReply: nodes - 1,
        AppendEntries: 2 * (nodes - 1),
        AppendEntriesReply: 2 * (nodes - 1),
      });
    },
  );
});

describe('O-E18 leaders under loss of quorum (without CheckQuorum)', () => {
  it('elects no leader without a majority, and an isolated leader does not step down', () => {
    const c = createRaftTestCluster({
      nodes: 5,
      leader: 'n1',
      timers: true,
      seed: 'quorum',
      delayUs: 10_000,
    });
    c.advance(300_000);

    c.do({ do: 'partition', groups: [['n1'], ['n2', 'n3'], ['n4', 'n5']] });
    const events = c.facts.length;
    c.advance(20_000_000);

    const later = c.facts.slice(events);
    expect(later.filter((fact) => fact.fact === 'seated')).toEqual([]);
    expect(later.filter((fact) => fact.fact === 'role' && fact.role === 'leader')).toEqual([]);
    expect(later.filter((fact) => fact.fact === 'attempt').length).toBeGreaterThan(50);
    expect([c.role('n1'), c.term('n1')]).toEqual(['leader', 1]);
  });
});

describe('O-E20 an isolated follower (without PreVote)', () => {
  it('increments its term every 1.5 E on average and deposes the leader once on rejoining', () => {
    const c = createRaftTestCluster({
      nodes: 5,
      leader: 'n1',
      timers: true,
      seed: 'alone',
      delayUs: 10_000,
    });
    c.advance(300_000);
    c.isolate('n5');
    const spanUs = 60_000_000;

    c.advance(spanUs);
    const terms = c.term('n5') - 1;
    // Timeouts are uniform on [E, 2E]: mean 1.5 E, standard deviation E / sqrt(12).
    const meanUs = spanUs / terms;
    const toleranceUs = (3 * (150_000 / Math.sqrt(12))) / Math.sqrt(terms);
    expect(Math.abs(meanUs - 225_000)).toBeLessThan(toleranceUs + 225_000 / terms);
    expect([c.role('n1'), c.term('n1')]).toEqual(['leader', 1]);

    const before = c.facts.length;
    c.heal().advance(5_000_000);
    const later = c.facts.slice(before);
    expect(later.filter((fact) => fact.fact === 'unseated')).toHaveLength(1);
    expect(later.filter((fact) => fact.fact === 'seated')).toHaveLength(1);
    expect(c.term('n1')).toBeGreaterThan(terms);
  });
});
