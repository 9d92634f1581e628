/**
 * Tests that downtime counts only time with no established leader. A node merely suspecting its
 * leader adds no downtime.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../algorithms/raft/index';
import { loadAlgorithm, algorithmRegistry } from '../../algorithms/registry';
import type { Algorithm } from '../../engine/protocol';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import type { LoadedScenario } from '../../scenario/loadScenario';
import type { Scenario } from '../../scenario/types';
import { findLeaderlessSpans, sumSpansInRange } from './leaderlessTime';
import { getMetricAt } from './lessonMetrics';
import { runToEnd } from '../../session/runToEnd';
import { buildRunSummary } from '../../session/runSummary';

function runAndSummarize(scenario: Scenario, algorithm: Algorithm) {
  const run = runToEnd(scenario, algorithm, () => []);
  const summary = buildRunSummary(run);
  const end = { event: summary.events, us: 1000 * summary.endMs };
  return { ...summary, leaderlessMs: getMetricAt(run, 'leaderlessMs', end) };
}

describe('leaderless time ranges', () => {
  const periods = [
    { fromUs: 10, toUs: 40 },
    { fromUs: 20, toUs: 30 },
    { fromUs: 40, toUs: 50 },
    { fromUs: 70, toUs: 80 },
  ];

  it('cover all time outside leadership periods, up to the end', () => {
    expect(findLeaderlessSpans(periods, 100)).toEqual([
      { fromUs: 0, toUs: 10 },
      { fromUs: 50, toUs: 70 },
      { fromUs: 80, toUs: 100 },
    ]);
    expect(findLeaderlessSpans([{ fromUs: 0, toUs: null }], 100)).toEqual([]);
    expect(findLeaderlessSpans([], 100)).toEqual([{ fromUs: 0, toUs: 100 }]);
  });

  it('sum to the same total as a microsecond-by-microsecond count', () => {
    const spans = findLeaderlessSpans(periods, 100);
    const isIn = (us: number): boolean => spans.some((one) => one.fromUs <= us && us < one.toUs);
    for (let from = 0; from <= 100; from += 5) {
      for (let to = from; to <= 100; to += 5) {
        const counted = Array.from({ length: to - from }, (_, n) => from + n).filter(isIn).length;
        expect(sumSpansInRange(spans, from, to)).toBe(counted);
      }
    }
  });
});

describe('a follower isolated for eight seconds', () => {
  const createIsolationScenario = (preVote: boolean): Scenario => ({
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    initial: { leader: 'n1' },
    params: { preVote },
    commands: [
      { atMs: 1000, do: 'partition', groups: [['n1', 'n2'], ['n3']] },
      { atMs: 9000, do: 'heal' },
    ],
    untilMs: 10_000,
  });

  it('causes a long election but no downtime with PreVote', () => {
    const { reigns, elections, leaderlessMs } = runAndSummarize(
      createIsolationScenario(true),
      raft,
    );
    expect(reigns).toMatchObject([{ leader: 'n1', fromMs: 0, toMs: null }]);
    expect(elections).toMatchObject([{ startMs: 1000, endMs: 9009.195, winner: 'n1' }]);
    expect(leaderlessMs).toBe(0);
  });

  it('rejoins with a higher term and deposes the leader without PreVote', () => {
    const { reigns, elections, leaderlessMs } = runAndSummarize(
      createIsolationScenario(false),
      raft,
    );
    const [lost, next] = reigns;
    const withoutMs = (next?.fromMs ?? 0) - (lost?.toMs ?? 0);
    expect(withoutMs).toBeGreaterThan(50);
    expect(elections).toHaveLength(1);
    expect(leaderlessMs).toBeCloseTo(withoutMs, 6);
  });
});

describe('a run with an initial leader', () => {
  /**
   * Service-based algorithms reject an initial leader, because their store determines the leader.
   */
  async function loadRunsWithInitialLeader(): Promise<readonly LoadedScenario[]> {
    const opened: LoadedScenario[] = [];
    for (const { id } of algorithmRegistry) {
      const { variantNames } = (await loadAlgorithm(id)) as Algorithm;
      for (const variant of variantNames.length === 0 ? [null] : variantNames) {
        const document = {
          v: 2,
          algorithm: id,
          nodes: 3,
          untilMs: 1000,
          initial: { leader: 'n3' },
          ...(variant !== null && { params: { variant } }),
          commands: [{ atMs: 800, do: 'crash', node: 'n3' }],
        };
        const loaded = await loadScenarioDocument(document, 'file');
        if (loaded.ok) opened.push(loaded.value);
      }
    }
    return opened;
  }

  it('has no downtime until that leader crashes, for every algorithm', async () => {
    const opened = await loadRunsWithInitialLeader();
    expect(new Set(opened.map(({ algorithm }) => algorithm.id)).size).toBeGreaterThan(3);
    for (const { scenario, algorithm } of opened) {
      const { reigns, leaderlessMs } = runAndSummarize(scenario, algorithm);
      const name = `${algorithm.id} ${JSON.stringify(scenario.params)}`;
      expect(reigns[0], name).toMatchObject({ leader: 'n3', fromMs: 0, toMs: 800 });
      expect(leaderlessMs, name).toBeLessThanOrEqual(200);
    }
  });
});
