/**
 * Tests rules that a fault-free election never reaches: broken connections, stale messages and
 * crashed peers. Message delays are a constant 10 ms, so all timings are exact.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { Algorithm, ProtocolLayer } from '../../../engine/protocol';
import { TestClusterDriver } from '../../../engine/testing/clusterDriver';
import { listToArray } from '../../../lib/collections/persistentList';
import { algorithm } from '../index';
import { layer } from '../protocol/layer';
import { startRun, startRunFromDocument } from './runScenario';
import type { TestRun } from './runScenario';
import {
  countEntriesUpToZxid,
  createLogEntries,
  createZxid,
  formatZxid,
  getNextZxid,
  replaceLogSuffix,
} from '../protocol/zxid';
import { appendToList, emptyList } from '../../../lib/collections/persistentList';
import type { State } from '../protocol/types';

const put = (atMs: number, node = 'n3', value = '1') =>
  ({ atMs, do: 'request', node, op: { put: ['x', value] } }) as const;

describe('zxids', () => {
  it('restart their counter in each epoch', () => {
    const entries = createLogEntries([1, 1, 2, 2, 2, 4]);
    expect(entries.map(({ zxid }) => formatZxid(zxid))).toEqual([
      '1.1',
      '1.2',
      '2.1',
      '2.2',
      '2.3',
      '4.1',
    ]);
    const log = appendToList(emptyList<(typeof entries)[number]>(), ...entries);
    expect(formatZxid(getNextZxid(log, 4))).toBe('4.2');
    expect(formatZxid(getNextZxid(log, 5))).toBe('5.1');
    expect(countEntriesUpToZxid(log, createZxid(2, 2))).toBe(4);
    expect(countEntriesUpToZxid(log, createZxid(3, 1))).toBe(-1);
    expect(replaceLogSuffix(log, createZxid(3, 1), [])).toBeNull();
    const cut = replaceLogSuffix(log, createZxid(1, 1), createLogEntries([7]));
    expect(cut && listToArray(cut).map(({ zxid }) => formatZxid(zxid))).toEqual(['1.1', '7.1']);
  });
});

describe('a broken connection', () => {
  it('BR1: a follower detects a lost proposal on the next ping and rejoins', () => {
    const run = startRun({
      nodes: 3,
      initial: { leader: 'n3' },
      commands: [put(50), { atMs: 55, do: 'drop', message: 'n3>n1#1', type: 'PROPOSAL' }],
    });
    run.to(300);
    expect(run.rules('n1')).toContain('BR1');
    run.to(900);
    expect(run.state('n1').stable.log.length).toBe(1);
    expect(run.state('n1')).toMatchObject({ state: 'FOLLOWING', zab: 'BROADCAST' });
    // The other servers did not start an election.
    expect([run.rules('n2'), run.rules('n3')].flat()).not.toContain('LK1');
  });

  it('a ping reply makes up for a lost ACK', () => {
    const run = startRun({
      nodes: 3,
      initial: { leader: 'n3' },
      commands: [
        { atMs: 0, do: 'crash', node: 'n2' },
        put(50),
        { atMs: 65, do: 'drop', message: 'n1>n3#1', type: 'ACK' },
      ],
    }).to(100);
    expect(run.state('n3').committed).toBe(0);
    run.to(300);
    expect(formatZxid(run.state('n3').committed)).toBe('1.1');
    expect(run.rules('n3')).toContain('PO1');
  });

  it('CL1: the leader removes a follower that closes its connection', () => {
    const run = startRun({
      nodes: 3,
      initial: { leader: 'n3' },
      commands: [
        { atMs: 30, do: 'partition', groups: [['n1'], ['rest']] },
        { atMs: 31, do: 'heal' },
        { atMs: 40, do: 'timeout', node: 'n1' },
      ],
    }).to(52);
    expect(run.rules('n3')).toContain('CL1');
    expect(Object.keys(run.state('n3').learners)).toEqual(['n2', 'n3']);
  });

  it('PI1, PI2: a joining follower counts as responsive until it has been silent for initLimit', () => {
    const joining = {
      nodes: 2,
      params: { pingEveryMs: 35 },
      initial: { leader: 'n2', logs: { n2: [1, 2] } },
    };
    // The first ping is due before NEWLEADER is acknowledged (55 ms).
    const run = startRun(joining).to(45);
    expect(run.rules('n2').slice(-1)).toEqual(['PI1']);
    expect(run.state('n2').learners['n1']).toMatchObject({ acked: null });
    run.to(900);
    expect(run.beliefs()).toEqual(['n2', 'n2']);
    expect(run.rules('n2')).not.toContain('LK1');
    const crash = { atMs: 40, do: 'crash', node: 'n1', how: 'power' } as const;
    const silent = startRun({ ...joining, commands: [crash] });
    expect(silent.to(2000).rules('n2')).not.toContain('PI2');
    expect(silent.to(2200).rules('n2')).toContain('PI2');
  });

  it('FI1, CL2, CN1, CL3: a follower starts a new election after five refused connection attempts', () => {
    const driver = new TestClusterDriver(algorithm, { nodes: 3 });
    driver.settle();
    // Fire the timer on n1 only, so that n1 picks n3 as its leader while n3 is still voting.
    driver.fire('n1', 'finalize').settle();
    for (let tries = 2; tries <= 5; tries++) {
      expect(driver.role('n1')).toBe('joining');
      driver.fire('n1', 'connect').settle();
    }
    expect(driver.role('n1')).toBe('looking');
    expect(driver.state<State>('n1').round).toBe(2);
  });
});

describe('a server crash', () => {
  const crash = (how?: 'power') =>
    startRunFromDocument({
      v: 2,
      algorithm: 'zookeeper-fle',
      nodes: 5,
      network: { delayMs: 10 },
      initial: { leader: 'n5' },
      commands: [{ atMs: 300, do: 'crash', node: 'leader', ...(how && { how }) }],
      untilMs: 4000,
    }).to(4000);
  /** The time in milliseconds from n5's crash until another leader is serving. */
  const getLeaderlessMs = ({ facts }: TestRun): number =>
    (facts.findLast(({ fact }) => fact === 'seated')?.us ?? 0) / 1000 - 300;

  it('CL3: followers notice after one message delay and start an election immediately', () => {
    const run = crash();
    for (const id of ['n1', 'n2', 'n3', 'n4']) {
      expect(run.roles(id).find(([, role]) => role === 'looking')?.[0]).toBe(310);
    }
    // The leaderless time is one 10 ms message delay to notice the crash, two to agree, a 200 ms
    // wait for better votes, and five to activate the leader.
    expect(getLeaderlessMs(run)).toBe(10 + 20 + 200 + 50);
  });

  it('SL1: followers detect a power loss only after syncLimit', () => {
    expect(getLeaderlessMs(crash('power'))).toBeGreaterThan(1000);
  });

  it('CL1, PI2: a leader removes crashed followers and steps down at the next ping', () => {
    const run = startRun({
      initial: { leader: 'n5' },
      commands: [{ atMs: 310, do: 'crash', node: ['n1', 'n2', 'n3'] }],
    }).to(2000);
    expect(run.rules('n5').filter((id) => id === 'CL1')).toHaveLength(3);
    expect(run.roles('n5').find(([, role]) => role === 'looking')?.[0]).toBe(400);
  });
});

describe('an initial leader with lagging followers', () => {
  const FULL = [1, 2, 2];
  const LAGGING = [
    ['one proposal behind', [1, 2]],
    ['behind by an epoch', []],
    ['with a diverged log', [1, 1]],
  ] as const;
  const start = (log: readonly number[]) => ({
    leader: 'n3',
    logs: { n1: FULL, n2: FULL, n3: FULL, n4: log, n5: log },
  });
  const findLeaders = ({ facts }: TestRun) =>
    facts.flatMap((fact) => (fact.fact === 'seated' ? [[fact.node, fact.us / 1000] as const] : []));

  it.each(LAGGING)('is replaced within 0.3 s of a crash: %s', (_, log) => {
    for (const atMs of [0, 1, 50]) {
      const commands = [{ atMs, do: 'crash', node: ['n3', 'n5'] } as const];
      const run = startRun({ initial: start(log), commands }).to(1000);
      expect(findLeaders(run).at(-1)).toEqual(['n2', atMs + 280]);
    }
  });

  it.each(LAGGING)('brings them up to date without an election: %s', (_, log) => {
    for (const commands of [[], [put(20, 'n3')]]) {
      const run = startRun({ initial: start(log), commands }).to(500);
      const [leader, follower] = ['n3', 'n4'].map((id) => run.kernel.view.node(id));
      expect(follower?.durable).toEqual(leader?.durable);
      expect(follower?.role).toBe('following');
      expect(run.rules('n4')).not.toContain('LK1');
    }
  });
});

describe('a server that crashes before it is elected', () => {
  const findGiveUpMs = (how?: 'power') =>
    startRun({ commands: [{ atMs: 150, do: 'crash', node: 'n5', ...(how && { how }) }] })
      .to(3000)
      .roles('n1')
      .find(([ms, role]) => ms > 0 && role === 'looking')?.[0];

  it('refuses five connections, whereas a power loss takes initLimit to notice', () => {
    // n1 picks its leader at 220 ms. It gives up after five connection attempts of 20 ms each, with
    // 100 ms between them.
    expect(findGiveUpMs()).toBe(220 + 5 * 20 + 4 * 100);
    expect(findGiveUpMs('power')).toBe(220 + 2000);
  });
});

describe('a new connection', () => {
  /**
   * Runs 300 elections in which the best candidate, n5, is partitioned for up to 25 ms at the
   * start. Returns how many another server wins.
   */
  const countWinsByOthers = (algorithm?: Algorithm): number => {
    let count = 0;
    for (let seed = 1; seed <= 300; seed++) {
      const { facts } = startRunFromDocument(
        {
          v: 2,
          algorithm: 'zookeeper-fle',
          nodes: 5,
          seed: String(seed),
          network: { delayMs: [5, 20] },
          commands: [
            { atMs: [0, 20], do: 'partition', groups: [['n5'], ['rest']] },
            { atMs: 25, do: 'heal' },
          ],
        },
        algorithm,
      ).to(600);
      const first = facts.find((fact) => fact.fact === 'seated');
      if (first?.fact === 'seated' && first.node !== 'n5') count += 1;
    }
    return count;
  };

  it('LK3: resends the latest vote, so votes lost in a partition do not change the result', () => {
    expect(countWinsByOthers()).toBe(0);
    const { onConnect: _, ...layerWithoutResend } = layer;
    const parts = { fle: layerWithoutResend as ProtocolLayer };
    const without = { ...algorithm, kinds: { replica: { parts, order: ['fle'] } } };
    expect(countWinsByOthers(without)).toBe(95);
  });
});

describe('slow links', () => {
  /** Runs for one minute and returns the final leaders and the number of leadership periods. */
  const summarizeLeadership = (delayMs: number) => {
    const { facts, kernel } = startRun({ network: { delayMs }, untilMs: 60_000 }).to(60_000);
    const times = facts.filter(({ fact }) => fact === 'seated').length;
    return { leaders: kernel.view.leaderships.map(({ node }) => node), times };
  };

  it('elects a leader at a 450 ms delay, because initLimit applies to each activation phase separately', () => {
    expect(summarizeLeadership(450)).toEqual({ leaders: ['n5'], times: 1 });
  });

  it('IL1: a server gives up initLimit after the start of an unanswered phase', () => {
    const run = startRun({
      nodes: 3,
      commands: [{ atMs: 0, do: 'block', types: ['NEWLEADER'] }],
    }).to(3000);
    // The election ends at 220 ms. The new epoch is proposed at 230 ms, accepted at 240 ms and
    // acknowledged at 250 ms.
    const findTimeoutMs = (node: string) =>
      run.roles(node).find(([ms, role]) => ms > 0 && role === 'looking')?.[0];
    expect([findTimeoutMs('n1'), findTimeoutMs('n3')]).toEqual([2240, 2250]);
  });
});

describe('stale messages', () => {
  it('WR2, NO3, NO1: a server in an older round receives a reply and catches up', () => {
    const run = startRun({
      nodes: 3,
      initial: { leader: 'n3' },
      commands: [
        { atMs: 10, do: 'crash', node: 'n3' },
        { atMs: 20, do: 'timeout', node: 'n1' },
        { atMs: 60, do: 'crash', node: 'n2' },
        { atMs: 80, do: 'restart', node: 'n2' },
      ],
    }).to(700);
    expect(run.rules('n1')).toContain('WR2');
    expect(run.rules('n2')).toContain('NO1');
    expect(run.beliefs()).toEqual(['n2', 'n2']);
    expect(run.state('n1').round).toBe(run.state('n2').round);
  });

  it('a leader lists a restarted follower among its learners after it reconnects', () => {
    const driver = new TestClusterDriver(algorithm, { nodes: 3, leader: 'n3' });
    driver.do({ do: 'crash', node: 'n1' });
    driver.do({ do: 'restart', node: 'n1' }).settle();
    const { learners } = driver.state<State>('n3');
    expect(Object.keys(learners).sort()).toEqual(['n1', 'n2', 'n3']);
  });
});

describe('requests', () => {
  it('RQ1, PR1, CO1, CM1: all servers commit a request once a quorum has stored it', () => {
    const run = startRun({
      nodes: 3,
      initial: { leader: 'n3' },
      commands: [put(50), put(52, 'n3', '2')],
    });
    run.to(69);
    expect(run.state('n3').committed).toBe(0);
    run.to(100);
    expect(['n1', 'n2', 'n3'].map((id) => formatZxid(run.state(id).committed))).toEqual([
      '1.2',
      '1.2',
      '1.2',
    ]);
  });

  it('RQ2: a follower rejects a request and names its leader', () => {
    const run = startRun({ nodes: 3, initial: { leader: 'n3' }, commands: [put(50, 'n1')] }).to(90);
    expect(run.rules('n1')).toContain('RQ2');
    const notes = run.steps.flatMap(({ effects }) =>
      effects.flatMap((effect) => (effect.do === 'note' ? [effect.text] : [])),
    );
    expect(notes).toEqual(['refused: ask n3']);
    expect(run.state('n3').stable.log.length).toBe(0);
  });
});

describe('write ordering', () => {
  it('persists the epoch before sending ACKEPOCH and the log before sending ACK', () => {
    const run = startRun({ nodes: 3, disk: { writeMs: 5 } }).to(600);
    for (const { effects, node, world, event } of run.steps) {
      for (const effect of effects) {
        if (effect.do !== 'send') continue;
        const { type, epoch } = effect.message;
        if (type === 'ACKEPOCH') expect(event.kind).toBe('written');
        if (type === 'ACK') expect(event.kind).toBe('written');
        if (type === 'LEADERINFO' && node !== null) expect(epoch).toBe(1);
      }
      expect(world.us).toBeGreaterThanOrEqual(event.us);
    }
    expect(run.beliefs()).toEqual(['n3', 'n3', 'n3']);
  });
});
