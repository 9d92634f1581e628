/**
 * Tests leadership periods and election records, derived from scripted facts and from runs of the
 * toy algorithm.
 */
import { describe, expect, it } from 'vitest';
import type { Fact } from '../engine/protocol';
import type { FactWithoutTimestamp } from '../engine/simulationState';
import { TestClusterDriver } from '../engine/testing/clusterDriver';
import { toyAlgorithm } from '../engine/testing/toyAlgorithm';
import { ElectionHistory } from './electionHistory';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

function buildHistory(facts: readonly Fact[], nodes = NODES, seated = false): ElectionHistory {
  return new ElectionHistory(nodes, seated).upTo(facts, 1);
}

describe('election records', () => {
  it('start with the run and end when a leader is established', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 5 });
    driver.hup('n2').settle();
    const { elections, leadershipPeriods } = buildHistory(driver.facts);
    expect(elections).toHaveLength(1);
    expect(elections[0]).toMatchObject({ startUs: 0, winner: 'n2', rounds: 1, electedUs: 0 });
    expect(elections[0]?.endUs).toBe(1000);
    expect(leadershipPeriods).toMatchObject([
      { leader: 'n2', attempt: 1, fromUs: 1000, toUs: null },
    ]);
  });

  it('are not created at the start of a run with an initial leader', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 5, leader: 'n1' });
    const { elections, leadershipPeriods } = buildHistory(driver.facts, NODES, true);
    expect(elections).toEqual([]);
    expect(leadershipPeriods).toMatchObject([{ leader: 'n1', fromUs: 0 }]);
  });

  it('start when the leader crashes and end with its successor', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 5, leader: 'n1' });
    driver.advance(0).do({ do: 'crash', node: 'leader' }).hup('n3').settle();
    const { elections, leadershipPeriods } = buildHistory(driver.facts, NODES, true);
    expect(elections).toMatchObject([{ opener: null, winner: 'n3', rounds: 1 }]);
    const end = driver.facts.find(({ fact }) => fact === 'unseated');
    expect(end).toMatchObject({ node: 'n1', why: 'crashed' });
    expect(leadershipPeriods[0]).toMatchObject({ leader: 'n1', toEvent: end?.event });
    expect(leadershipPeriods[1]).toMatchObject({ leader: 'n3', toUs: null });
  });

  it('start for the side of a partition that lost its leader, and end only on that side', () => {
    const at = (event: number): { event: number; us: number } => ({ event, us: event * 10 });
    const all = NODES.map((node, i): Fact => ({
      ...at(i),
      fact: 'belief',
      node,
      leader: 'n5',
      attempt: 1,
    }));
    const facts: Fact[] = [
      ...all,
      { ...at(4), fact: 'seated', node: 'n5', attempt: 1 },
      {
        ...at(6),
        fact: 'links',
        groups: [
          ['n1', 'n2', 'n3'],
          ['n4', 'n5'],
        ],
        cuts: new Set(
          ['n1', 'n2', 'n3'].flatMap((a) =>
            ['n4', 'n5'].flatMap((b) => [`${a}>${b}`, `${b}>${a}`]),
          ),
        ),
      },
      { ...at(7), fact: 'belief', node: 'n5', leader: 'n5', attempt: 2 },
      { ...at(7), fact: 'unseated', node: 'n5', attempt: 1, why: 'steppedDown' },
      { ...at(7), fact: 'seated', node: 'n5', attempt: 2 },
      { ...at(8), fact: 'attempt', node: 'n3', key: 3 },
      { ...at(8), fact: 'belief', node: 'n3', leader: 'n3', attempt: 3 },
      { ...at(9), fact: 'seated', node: 'n3', attempt: 3 },
    ];
    const { elections, leadershipPeriods } = buildHistory(facts);
    expect(elections).toHaveLength(2);
    expect(elections[1]).toMatchObject({
      startUs: 60,
      opener: 'n1',
      winner: 'n3',
      electedUs: 80,
      endUs: 90,
      rounds: 1,
    });
    expect(
      leadershipPeriods.filter((period) => period.toUs === null).map((period) => period.leader),
    ).toEqual(['n5', 'n3']);
  });

  it('count the attempt with which a node abandons its leader', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3, leader: 'n1' });
    driver.hup('n2').settle();
    const { elections } = buildHistory(driver.facts, ['n1', 'n2', 'n3'], true);
    expect(elections).toMatchObject([{ rounds: 1, winner: 'n2' }]);
  });
});

/** A builder for facts, such as `believe('n1 n2', 'n5', 1)`, at increasing simulation times. */
class FactScript {
  readonly facts: Fact[] = [];
  private event = -1;
  private us = 0;

  at(us: number): this {
    this.us = us;
    this.event++;
    return this;
  }
  believe(nodes: string, leader: string | null, attempt: number | null): this {
    for (const node of nodes.split(' ')) this.add({ fact: 'belief', node, leader, attempt });
    return this;
  }
  add(fact: FactWithoutTimestamp): this {
    this.facts.push({ event: this.event, us: this.us, ...fact });
    return this;
  }
  establish(node: string, attempt: number): this {
    return this.add({ fact: 'seated', node, attempt });
  }
  depose(node: string, attempt: number, why: 'steppedDown' | 'crashed'): this {
    return this.add({ fact: 'unseated', node, attempt, why });
  }
  cut(...cuts: readonly string[]): this {
    return this.add({ fact: 'links', groups: [NODES], cuts: new Set(cuts) });
  }
  /** All nodes follow n5, the established leader in attempt 1. */
  static withLeader(): FactScript {
    return new FactScript().at(0).believe(NODES.join(' '), 'n5', 1).establish('n5', 1);
  }
  records(): ElectionHistory {
    return buildHistory(this.facts, NODES, true);
  }
}

describe('leader loss', () => {
  it('occurs when a node’s direct link to the leader is down, even if an indirect path exists', () => {
    const script = FactScript.withLeader().at(10).cut('n5>n2');
    expect(script.records().elections).toMatchObject([{ startUs: 10, opener: 'n2', endUs: null }]);
    script.at(20).believe('n2', 'n2', 2).establish('n2', 2);
    expect(script.records().elections).toMatchObject([{ winner: 'n2', electedUs: 20, endUs: 20 }]);
  });

  it('does not occur when a link between followers is down', () => {
    expect(FactScript.withLeader().at(10).cut('n1>n2').records().elections).toEqual([]);
  });

  it('occurs when a node stops following, unless it switches to another established leader', () => {
    const left = FactScript.withLeader().at(10).believe('n1', null, null);
    expect(left.records().elections).toMatchObject([{ opener: 'n1' }]);
    const moved = FactScript.withLeader().at(10).believe('n4', 'n4', 2).establish('n4', 2);
    expect(moved.records().elections).toEqual([]);
  });

  it('does not occur when one of two established leaders steps down', () => {
    const script = FactScript.withLeader().at(10).cut('n1>n5');
    script.at(20).believe('n1', 'n1', 2).establish('n1', 2);
    script.at(30).cut();
    script.at(40).believe('n1', null, null).depose('n1', 2, 'steppedDown');
    const { elections, leadershipPeriods } = script.records();
    expect(elections).toMatchObject([{ opener: 'n1', winner: 'n1', startUs: 10, endUs: 20 }]);
    expect(leadershipPeriods.map(({ leader, fromUs, toUs }) => [leader, fromUs, toUs])).toEqual([
      ['n5', 0, null],
      ['n1', 20, 40],
    ]);
  });

  it('is resolved by any new leader if the node that started the election has crashed', () => {
    const script = FactScript.withLeader().at(10).believe('n1 n2', null, null);
    script.at(20).add({ fact: 'crashed', node: 'n1' });
    script.at(30).add({ fact: 'crashed', node: 'n5' }).depose('n5', 1, 'crashed');
    script.at(40).believe('n4 n2 n3', 'n4', 2).establish('n4', 2);
    expect(script.records().elections).toMatchObject([
      { startUs: 10, opener: 'n1', winner: 'n4', endUs: 40 },
    ]);
  });

  it('does not occur when the same leader moves to a new attempt in one step', () => {
    const script = FactScript.withLeader().at(10).believe('n5', 'n5', 2);
    script.depose('n5', 1, 'steppedDown').establish('n5', 2);
    const { elections, leadershipPeriods } = script.records();
    expect(elections).toEqual([]);
    expect(leadershipPeriods.map(({ attempt, toUs }) => [attempt, toUs])).toEqual([
      [1, 10],
      [2, null],
    ]);
  });
});

describe('rounds', () => {
  it('count the distinct attempts between the start and end times, inclusive', () => {
    const script = FactScript.withLeader().at(5).add({ fact: 'attempt', node: 'n1', key: 7 });
    script.at(10).add({ fact: 'attempt', node: 'n1', key: 8 });
    script.at(10).believe('n1', null, null);
    script.at(15).add({ fact: 'attempt', node: 'n2', key: 8 });
    script.at(15).add({ fact: 'attempt', node: 'n3', key: 9 });
    script.at(20).believe('n1 n2 n3', 'n3', 9).establish('n3', 9);
    script.at(20).add({ fact: 'attempt', node: 'n4', key: 10 });
    script.at(21).add({ fact: 'attempt', node: 'n4', key: 11 });
    expect(script.records().elections).toMatchObject([{ startUs: 10, endUs: 20, rounds: 3 }]);
  });
});

describe('forks', () => {
  it('gives the same records for incremental facts and after a rebuild', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 5, timers: true });
    driver.advance(300_000).do({ do: 'crash', node: 'leader' }).advance(400_000);
    const complete = buildHistory(driver.facts);
    const grown = new ElectionHistory(NODES);
    for (let n = 1; n <= driver.facts.length; n++) {
      // The facts of one event always arrive together.
      const next = driver.facts[n];
      if (next !== undefined && next.event === driver.facts[n - 1]?.event) continue;
      grown.upTo(driver.facts.slice(0, n), 1);
    }
    expect(grown.leadershipPeriods).toEqual(complete.leadershipPeriods);
    expect(grown.elections).toEqual(complete.elections);
    grown.upTo(driver.facts.slice(0, 12), 2);
    expect(grown.leadershipPeriods).toEqual(
      buildHistory(driver.facts.slice(0, 12)).leadershipPeriods,
    );
  });

  it('records which nodes believed they were the leader, and until when', () => {
    const driver = new TestClusterDriver(toyAlgorithm, { nodes: 3 });
    driver.hup('n1').settle().hup('n2').settle();
    const { selfBeliefs } = buildHistory(driver.facts, ['n1', 'n2', 'n3']);
    expect(selfBeliefs.map(({ node, toUs }) => [node, toUs === null])).toEqual([
      ['n1', false],
      ['n2', true],
    ]);
  });
});
