/**
 * Checks Bully against published and derived message counts and election times, for every cluster
 * size and every node that can detect the crash first. Delays are constant, so the results are
 * exact.
 */
import { describe, expect, it } from 'vitest';
import { TestClusterDriver } from '../../../engine/testing/clusterDriver';
import { algorithm } from '../index';

const DELAY_MS = 10;
const OK_WAIT_MS = 50;

type Params = { readonly [name: string]: boolean | string | number };

/** A cluster of n nodes whose leader, the highest node, has just crashed. */
function createClusterAfterLeaderCrash(n: number, params: Params = {}): TestClusterDriver {
  const cluster = new TestClusterDriver(algorithm, {
    nodes: n,
    leader: `n${n}`,
    delayUs: DELAY_MS * 1000,
    timers: true,
    params: { ...params, okWaitMs: OK_WAIT_MS },
  });
  return cluster.do({ do: 'crash', node: `n${n}` });
}

/**
 * Runs an election that node k starts after detecting the leader's crash. Stops once all nodes
 * agree, well before the next ping.
 */
function runElection(n: number, k: number, params: Params = {}): TestClusterDriver {
  return createClusterAfterLeaderCrash(n, params).hup(`n${k}`).advance(400_000);
}

/**
 * The time at which the last live node learned of the leader, in ms after the crash was detected.
 */
function getAgreementTimeMs(cluster: TestClusterDriver, leader: string): number {
  const learned = cluster.facts.filter((fact) => fact.fact === 'belief' && fact.leader === leader);
  return Math.max(...learned.map((fact) => fact.us)) / 1000;
}

const CLUSTER_SIZES = [3, 4, 5, 6, 7, 8, 9, 10];
const cases = CLUSTER_SIZES.flatMap((n) =>
  Array.from({ length: n - 1 }, (_, i) => [n, i + 1] as const),
);

describe('O-B1, O-B2, O-B3: message counts of one election', () => {
  it.each(cases)('n = %i, n%i detects the crash first', (n, k) => {
    const m = n - k;

    const cluster = runElection(n, k);

    expect(cluster.counts()).toEqual({
      ELECTION: (m * (m + 1)) / 2, // Expected number of ELECTION messages (see O-B1 in the published results).
      ...(m > 1 ? { OK: (m * (m - 1)) / 2 } : {}), // Expected number of OK messages (see O-B2 in the published results).
      COORDINATOR: n - 2, // Expected number of COORDINATOR messages (see O-B3 in the published results).
    });
    for (let i = 1; i < n; i++) {
      expect(cluster.kernel.view.node(`n${i}`).belief.leader).toBe(`n${n - 1}`);
    }
  });
});

describe('O-B5: the best case', () => {
  it.each(CLUSTER_SIZES)('n = %i: n - 2 messages and one delay with the shortcut', (n) => {
    const cluster = runElection(n, n - 1, { shortcut: true });

    expect(cluster.counts()).toEqual({ COORDINATOR: n - 2 });
    expect(getAgreementTimeMs(cluster, `n${n - 1}`)).toBe(DELAY_MS);
  });

  it('does not take the shortcut if a higher node is alive', () => {
    expect(runElection(5, 3, { shortcut: true }).counts()).toEqual(runElection(5, 3).counts());
  });
});

describe('O-B6: the worst case', () => {
  it.each(CLUSTER_SIZES)(
    'n = %i: n² - n - 1 messages when the lowest node detects the crash',
    (n) => {
      const counts = runElection(n, 1).counts();

      const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
      expect(total).toBe(n * n - n - 1);
    },
  );
});

describe('O-B9: restart of the highest node', () => {
  it.each(CLUSTER_SIZES)(
    'n = %i: n - 1 COORDINATOR messages, no ELECTION messages and one message delay',
    (n) => {
      const cluster = runElection(n, n - 1);
      const before = cluster.counts();

      cluster.do({ do: 'restart', node: `n${n}` }).advance(DELAY_MS * 1000);

      const after = cluster.counts();
      expect((after['COORDINATOR'] ?? 0) - (before['COORDINATOR'] ?? 0)).toBe(n - 1);
      expect(after['ELECTION']).toBe(before['ELECTION']);
      expect(after['OK']).toBe(before['OK']);
      const restart = cluster.facts.findLast((fact) => fact.fact === 'up');
      expect(getAgreementTimeMs(cluster, `n${n}`)).toBe((restart?.us ?? 0) / 1000 + DELAY_MS);
      const stepDown = cluster.facts.findLast((fact) => fact.fact === 'unseated');
      expect(stepDown).toMatchObject({ node: `n${n - 1}`, why: 'steppedDown' });
    },
  );
});

describe('O-B10: election time does not depend on the cluster size', () => {
  it.each(cases)('n = %i, n%i detects the crash first', (n, k) => {
    const cluster = runElection(n, k);

    const expectedMs = k === n - 1 ? OK_WAIT_MS + DELAY_MS : DELAY_MS + OK_WAIT_MS + DELAY_MS;
    const actualMs = n > 2 ? getAgreementTimeMs(cluster, `n${n - 1}`) : 0;
    expect(actualMs).toBe(expectedMs);
  });
});

describe('O-B12: a partition', () => {
  it.each([
    [5, 2],
    [5, 3],
    [7, 1],
    [10, 5],
  ])('n = %i, lowest %i nodes partitioned: the split brain is permanent', (n, size) => {
    const low = Array.from({ length: size }, (_, i) => `n${i + 1}`);
    const cluster = new TestClusterDriver(algorithm, { nodes: n, leader: `n${n}`, timers: true });
    cluster.do({ do: 'partition', groups: [low, ['rest']] }).advance(3_000_000);
    const leaders = cluster.kernel.view.leaderships.map(({ node }) => node);
    expect(leaders).toEqual([`n${n}`, `n${size}`]);

    cluster.heal().advance(300_000_000);

    expect(cluster.kernel.view.leaderships.map(({ node }) => node)).toEqual(leaders);
    for (const id of cluster.kernel.view.candidates) {
      const leader = low.includes(id) ? `n${size}` : `n${n}`;
      expect(cluster.kernel.view.node(id).belief.leader).toBe(leader);
    }
  });

  it('the split brain ends when a node starts an election after the partition heals', () => {
    const cluster = new TestClusterDriver(algorithm, { nodes: 5, leader: 'n5', timers: true });
    cluster.do({ do: 'partition', groups: [['n1', 'n2'], ['rest']] }).advance(3_000_000);
    cluster.heal().hup('n1').advance(1_000_000);

    expect(cluster.kernel.view.leaderships.map(({ node }) => node)).toEqual(['n5']);
  });
});

describe('an OK timeout shorter than the round trip', () => {
  it.each(CLUSTER_SIZES)('n = %i: at least two nodes announce themselves', (n) => {
    const cluster = new TestClusterDriver(algorithm, {
      nodes: n + 1,
      leader: `n${n + 1}`,
      delayUs: 10_000,
      timers: true,
      params: { okWaitMs: 19 },
    });

    cluster
      .do({ do: 'crash', node: `n${n + 1}` })
      .hup('n2')
      .advance(500_000);

    const announced = new Set(
      cluster.steps.flatMap((step) =>
        step.effects.some((effect) => effect.do === 'send' && effect.message.type === 'COORDINATOR')
          ? [step.node]
          : [],
      ),
    );
    expect(announced.size).toBeGreaterThanOrEqual(2);
  });
});
