/**
 * Tests the summaries of whole runs: two well-known failure scenarios, exit codes and internal
 * consistency.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../algorithms/bully/index';
import { algorithm as raft } from '../algorithms/raft/index';
import type { Algorithm } from '../engine/protocol';
import { toyAlgorithm } from '../engine/testing/toyAlgorithm';
import { loadProperties } from '../properties/registry';
import type { Scenario } from '../scenario/types';
import {
  computeMultipleEffectiveLeadersUs,
  computeSplitBrainUs,
} from '../measure/released/splitBrainTime';
import { runToEnd } from './runToEnd';
import { getSummaryExitCode, buildRunSummary } from './runSummary';
import type { Summary } from './runSummary';
import type { LeadershipPeriod } from './types';

const BASE = { v: 2, nodes: 5, seed: '7' } as const;

async function runAndSummarize(scenario: Scenario, algorithm: Algorithm): Promise<Summary> {
  await loadProperties(algorithm.id);
  return buildRunSummary(runToEnd(scenario, algorithm));
}

describe('a leader crash in a five-node Raft cluster', () => {
  const scenario: Scenario = {
    ...BASE,
    algorithm: 'raft',
    commands: [{ atMs: 1000, do: 'crash', node: 'leader' }],
  };

  it('gives two leadership periods, no violations and a deterministic summary', async () => {
    const summary = await runAndSummarize(scenario, raft);
    expect(summary.reigns).toHaveLength(2);
    expect(summary.reigns[0]?.toMs).toBe(1000);
    expect(summary.reigns[1]?.toMs).toBe(null);
    expect(summary.properties.length).toBeGreaterThan(10);
    expect(summary.properties.every(({ verdict }) => verdict === 'holds')).toBe(true);
    expect(getSummaryExitCode(summary)).toBe(0);
    expect(summary.endMs).toBe(10_000);
    expect(await runAndSummarize(scenario, raft)).toEqual(summary);
    expect((await runAndSummarize({ ...scenario, seed: '8' }, raft)).traceHash).not.toBe(
      summary.traceHash,
    );
  });

  it('reports consistent elections that start at 0 ms and at the crash', async () => {
    const { elections, reigns, outages, commands } = await runAndSummarize(scenario, raft);
    expect(elections.map(({ startMs }) => startMs)).toEqual([0, 1000]);
    for (const [i, election] of elections.entries()) {
      const { startMs, electedMs, endMs, winner, messages } = election;
      expect(winner).toBe(reigns[i]?.leader);
      expect(endMs).toBe(reigns[i]?.fromMs);
      expect(outages[i]).toEqual({ fromMs: startMs, toMs: endMs });
      expect(electedMs).toBeGreaterThan(0);
      expect(electedMs).toBeLessThan((endMs ?? 0) - startMs);
      expect(messages['RequestVote']).toBe(4);
    }
    expect(commands).toEqual([
      {
        index: 0,
        atMs: 1000,
        target: [reigns[0]?.leader],
        effect: 'done',
        did: `${reigns[0]?.leader} crashes`,
        why: '',
      },
    ]);
  });
});

describe('Bully under a network partition', () => {
  it('reports one leader per side as an expected violation, not a bug', async () => {
    const summary = await runAndSummarize(
      {
        ...BASE,
        algorithm: 'bully',
        commands: [{ atMs: 1000, do: 'partition', groups: [['n5', 'n1'], ['rest']] }],
      },
      bully,
    );
    const [first, second] = summary.reigns.slice(-2);
    expect([first?.leader, second?.leader]).toEqual(['n5', 'n4']);
    expect([first?.toMs, second?.toMs]).toEqual([null, null]);
    const claimedMs = 1000 + (summary.elections.at(-1)?.electedMs ?? 0);
    expect(summary.twoActiveLeadersMs).toBeCloseTo(summary.endMs - claimedMs, 6);
    const verdicts = new Set(summary.properties.map(({ verdict }) => verdict));
    expect(verdicts).toEqual(new Set(['holds', 'lesson']));
    expect(getSummaryExitCode(summary)).toBe(0);
    const last = summary.elections.at(-1);
    expect(last).toMatchObject({ startMs: 1000, winner: 'n4', endMs: second?.fromMs });
  });
});

describe('a run that runs out of events', () => {
  const partitioned: Scenario = {
    v: 2,
    algorithm: 'bully',
    nodes: 2,
    commands: [
      { atMs: 2000, do: 'partition', groups: [['n1'], ['n2']] },
      { atMs: 6000, do: 'heal' },
    ],
    untilMs: 20_000,
  };

  it("counts split-brain time up to the scenario's end time", async () => {
    const summary = await runAndSummarize(partitioned, bully);
    const { reigns } = summary;
    expect(reigns.map(({ leader, toMs }) => [leader, toMs])).toEqual([
      ['n2', null],
      ['n1', null],
    ]);
    const togetherMs = 20_000 - (reigns[1]?.fromMs ?? 0);
    expect(togetherMs).toBeGreaterThan(17_000);
    expect(summary.twoActiveLeadersMs).toBeCloseTo(togetherMs, 6);
    expect(summary).toMatchObject({ endMs: 20_000, lastEventMs: 6000, ended: 'quiet' });
    expect(summary.endedWhy).toMatch(/no events were left/);
  });

  it("counts an outage up to the scenario's end time", async () => {
    const commands = [{ atMs: 2000, do: 'crash', node: ['n1', 'n2'] }] as const;
    const summary = await runAndSummarize({ ...partitioned, commands }, bully);
    expect(summary.ended).toBe('quiet');
    const firstMs = summary.reigns[0]?.fromMs ?? 0;
    expect(summary.outageMs).toBeCloseTo(firstMs + 18_000, 6);
  });
});

describe('a paused Raft leader', () => {
  it('causes an outage, but no second active leader', async () => {
    const summary = await runAndSummarize(
      {
        ...BASE,
        algorithm: 'raft',
        commands: [{ atMs: 1000, do: 'pause', node: 'leader', forMs: 1000 }],
      },
      raft,
    );
    expect(summary.afterFault.outageMs).toBeGreaterThan(75);
    expect(summary.twoActiveLeadersMs).toBe(0);
    expect(summary.elections.every(({ endMs }) => endMs !== null)).toBe(true);
    expect(getSummaryExitCode(summary)).toBe(0);
  });
});

describe('messages', () => {
  it('are all accounted for as delivered, dropped or in flight', () => {
    const session = runToEnd(
      {
        ...BASE,
        algorithm: 'toy',
        untilMs: 2000,
        network: { loss: 0.1, duplicate: 0.1 },
        commands: [{ atMs: 700, do: 'crash', node: 'n2' }],
      },
      toyAlgorithm,
      () => [],
    );
    const { messages } = buildRunSummary(session);
    const copies = session.trace.sends - messages.sent;
    expect(copies).toBeGreaterThan(20);
    expect(messages.sent + copies).toBe(
      messages.delivered + messages.dropped + session.flights().length,
    );
    const byType = Object.values(messages.byType).reduce((sum, count) => sum + count, 0);
    expect(byType).toBe(messages.sent);
  });
});

describe('commands', () => {
  it('report why they were skipped or that the run ended first', () => {
    const session = runToEnd(
      {
        ...BASE,
        algorithm: 'toy',
        untilMs: 2000,
        commands: [
          { atMs: 500, do: 'restart', node: 'crashed' },
          { atMs: 3000, do: 'heal' },
        ],
      },
      toyAlgorithm,
      () => [],
    );
    expect(buildRunSummary(session).commands).toEqual([
      {
        index: 0,
        atMs: 500,
        target: [],
        effect: 'missed',
        did: '',
        why: 'no crashed node is still down',
      },
      { index: 1, atMs: 3000, target: [], effect: 'pending', did: '', why: 'the run ended first' },
    ]);
  });
});

describe('the exit code', () => {
  const successful = { ended: 'until', properties: [] } as unknown as Summary;
  const withVerdicts = (...verdicts: readonly string[]): Summary =>
    ({ ...successful, properties: verdicts.map((verdict) => ({ verdict })) }) as unknown as Summary;

  it('is 0 for expected violations, 11 for bugs and 12 for stalls, with bugs taking priority', () => {
    expect(getSummaryExitCode(successful)).toBe(0);
    expect(getSummaryExitCode(withVerdicts('holds', 'lesson'))).toBe(0);
    expect(getSummaryExitCode(withVerdicts('lesson', 'stalled'))).toBe(12);
    expect(getSummaryExitCode(withVerdicts('stalled', 'bug'))).toBe(11);
  });

  it('is 10 for an internal error and 15 for a run limit', () => {
    expect(getSummaryExitCode({ ...withVerdicts('bug'), ended: 'error' })).toBe(10);
    expect(getSummaryExitCode({ ...successful, ended: 'guardInstant' })).toBe(15);
    expect(getSummaryExitCode({ ...successful, ended: 'guardEvents' })).toBe(15);
  });
});

describe('overlap time', () => {
  it('is the time covered by at least two spans', () => {
    const spans = [
      { fromUs: 0, toUs: 10 },
      { fromUs: 5, toUs: 20 },
      { fromUs: 8, toUs: 9 },
      { fromUs: 20, toUs: 30 },
      { fromUs: 25, toUs: null },
    ].map((span, at) => ({ ...span, node: `n${at}` }));
    expect(computeSplitBrainUs(spans, 40)).toBe(10);
    expect(computeSplitBrainUs([], 40)).toBe(0);
  });

  it('ignores a node overlapping itself, and counts no split authority under the majority rule', () => {
    const belief = (node: string, attempt: number, fromUs: number, toUs: number | null) => ({
      node,
      attempt,
      fromUs,
      toUs,
    });
    expect(computeSplitBrainUs([belief('n1', 1, 0, 10), belief('n1', 2, 10, null)], 30)).toBe(0);
    expect(computeSplitBrainUs([belief('n1', 1, 0, 10), belief('n2', 2, 4, null)], 30)).toBe(6);
    const reigns = [
      { leader: 'n1', fromUs: 0, toUs: 10 },
      { leader: 'n2', fromUs: 4, toUs: null },
    ] as unknown as readonly LeadershipPeriod[];
    expect(computeMultipleEffectiveLeadersUs(reigns, 'component', 30)).toBe(6);
    expect(computeMultipleEffectiveLeadersUs(reigns, 'majority', 30)).toBe(0);
  });
});
