/**
 * Checks that each built-in Raft scenario behaves as its description says, violates only the
 * expected properties, and passes schema validation.
 */
import { describe, expect, it } from 'vitest';
import { getListItem } from '../../../lib/collections/persistentList';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import type { Fact } from '../../../engine/protocol';
import { algorithm } from '../index';
import { runRaftScenario } from './runScenario';
import type { RaftTestRun } from './runScenario';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';
import { getLastTerm } from '../protocol/log';

function runPreset(id: string): RaftTestRun {
  const preset = getAlgorithmPresets(algorithm).find((one) => one.id === id);
  const checked = validateScenario(preset?.scenario, algorithm, 'file');
  if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
  return runRaftScenario(checked.value);
}

const allNodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

/**
 * Lists each leader that was backed by a majority, in order, with its term. For example, `n1 in 2`.
 */
function listLeaderships(run: RaftTestRun): readonly string[] {
  return run.facts.flatMap((fact) =>
    fact.fact === 'seated' ? [`${fact.node} in ${fact.attempt}`] : [],
  );
}

function findSkippedCommands(run: RaftTestRun): readonly Fact[] {
  return run.facts.filter((fact) => fact.fact === 'command' && fact.effect === 'missed');
}

/** The properties that the failure scenarios are meant to violate. */
const EXPECTED_VIOLATIONS: { readonly [id: string]: readonly string[] } = {
  'stale-read': ['R14'],
  // Servers in this scenario forget their term, which violates the three properties that depend on
  // it.
  'forgotten-terms': ['R6', 'R4', 'R5'],
  'two-at-once': ['R18', 'R4', 'R1'],
  'changed-too-early': ['R18', 'R4', 'R5'],
};

const EXPECTED_LEADER_COUNTS: { readonly [id: string]: number } = {
  // Two leaders of the same term both remain leaders, because neither sees a higher term.
  'two-at-once': 2,
  // The only candidate loses, and no other node times out under textbook timing.
  'figure-7-f': 0,
  'figure-8-e': 0,
  // The run ends after S5 has lost.
  'figure-8-steps-e': 0,
  // The cluster is deadlocked.
  'pre-vote-upgrade': 0,
};

describe('presets', () => {
  it.each(getAlgorithmPresets(algorithm).map((preset) => preset.id))(
    '%s violates only the expected properties',
    (id) => {
      const run = runPreset(id).to(8000);

      expect([...new Set(run.found.map((one) => one.id))]).toEqual(EXPECTED_VIOLATIONS[id] ?? []);
      expect(findSkippedCommands(run)).toEqual([]);
      expect(run.in('leader')).toHaveLength(EXPECTED_LEADER_COUNTS[id] ?? 1);
    },
  );

  it('figure-8-d: the entry from term 2 is overwritten although a majority stored it', () => {
    const run = runPreset('figure-8-d').to(100);
    for (const node of ['S2', 'S3', 'S4'])
      expect(getListItem(run.state(node).stable.log, 1)?.term).toBe(3);
  });

  it('leader-crashes: the first server to time out wins the next term, and the old leader rejoins as a follower', () => {
    const run = runPreset('leader-crashes').to(999);
    const [old] = run.in('leader');
    const term = run.state(old as string).stable.currentTerm;

    run.to(2499);
    const [next] = run.in('leader');
    expect(next).not.toBe(old);
    expect(run.state(next as string).stable.currentTerm).toBe(term + 1);
    const attempts = run.facts.filter((fact) => fact.fact === 'attempt' && fact.us > 1_000_000);
    expect(attempts).toMatchObject([{ node: next }]);

    run.to(4000);
    expect(run.state(old as string)).toMatchObject({ role: 'follower', leaderHint: next });
    expect(listLeaderships(run)).toHaveLength(2);
  });

  it('forgotten-terms: a committed entry is overwritten', () => {
    const run = runPreset('forgotten-terms').to(1100);
    expect(run.state('n1')).toMatchObject({ role: 'leader', commitIndex: 4 });
    const lastTerms = () => ['n1', 'n2', 'n3'].map((id) => getLastTerm(run.state(id).stable.log));
    expect(lastTerms()).toEqual([1, 5, 1]);
    run.to(3000);
    expect(run.state('n2').role).toBe('leader');
    expect(lastTerms()).toEqual([2, 2, 2]);
  });

  it("old-leader: only the majority side commits, and n1's entry is overwritten after healing", () => {
    const run = runPreset('old-leader').to(1999);

    expect(run.in('leader')).toHaveLength(2);
    expect(run.state('n1')).toMatchObject({ role: 'leader', commitIndex: 0 });
    expect(run.terms('n1')).toEqual([1]);
    expect(run.terms('n2')).toEqual([1]);
    const next = run.in('leader').find((node) => node !== 'n1') as string;
    expect(['n3', 'n4', 'n5']).toContain(next);
    expect(run.state(next).stable.currentTerm).toBeGreaterThan(1);
    expect(run.state(next).commitIndex).toBe(1);

    run.to(3000);
    expect(run.in('leader')).toEqual([next]);
    for (const node of allNodes) {
      expect(run.terms(node)).toEqual(run.terms(next));
      expect(run.state(node).commitIndex).toBe(1);
    }
  });

  it('split-vote: each candidate gets two of the three votes it needs, and the next election succeeds', () => {
    const run = runPreset('split-vote').to(480);
    expect(run.in('candidate')).toEqual(['n1', 'n2']);
    expect(run.state('n1').votes).toEqual({ n1: true, n2: false, n3: true, n4: false });
    expect(run.state('n2').votes).toEqual({ n1: false, n2: true, n3: false, n4: true });

    run.to(3000);
    expect(listLeaderships(run)).toHaveLength(2);
    const [leader] = run.in('leader');
    expect(run.state(leader as string).stable.currentTerm).toBe(3);
  });

  it('majority-lost: the term keeps rising without a leader until a third server restarts', () => {
    const run = runPreset('majority-lost').to(2399);
    expect(run.in('leader')).toEqual([]);
    const raisedTerm = run.state('n4').stable.currentTerm;
    expect(raisedTerm).toBeGreaterThan(5);
    expect(listLeaderships(run)).toEqual(['n1 in 1']);

    run.to(4000);
    expect(run.in('leader')).toHaveLength(1);
    expect(listLeaderships(run)).toHaveLength(2);
  });

  it('restart-all: term, vote and log are restored, but the leader and commit index are not', () => {
    const run = runPreset('restart-all').to(799);
    const before = allNodes.map((node) => run.state(node).stable);
    expect(run.state('n1').commitIndex).toBe(2);

    run.to(1200);
    expect(allNodes.map((node) => run.state(node).stable)).toEqual(before);
    for (const node of allNodes) {
      expect(run.state(node)).toMatchObject({ role: 'follower', leaderHint: null, commitIndex: 0 });
    }

    run.to(2199);
    const [leader] = run.in('leader');
    expect(run.state(leader as string).stable.currentTerm).toBeGreaterThan(1);
    expect(run.state(leader as string).commitIndex).toBe(0);

    run.to(3000);
    for (const node of allNodes) expect(run.state(node).commitIndex).toBe(3);
  });

  it('log-repair: n1 wins term 8 despite rejections from n4 and n5, and its log replaces all others', () => {
    const run = runPreset('log-repair').to(3000);

    expect(listLeaderships(run)).toEqual(['n1 in 8']);
    const rejections = run.steps.flatMap((step) =>
      step.effects.some((effect) => effect.do === 'rule' && effect.id === 'RV2') ? [step.node] : [],
    );
    expect(rejections.sort()).toEqual(['n4', 'n5']);
    const own = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8];
    for (const node of [...allNodes, 'n6', 'n7']) expect(run.terms(node)).toEqual(own);
    expect(run.steps.filter((step) => step.message?.['success'] === false).length).toBeGreaterThan(
      5,
    );
  });

  it('published-downtime: the first election has no winner, and n2 wins the second', () => {
    const run = runPreset('published-downtime').to(3000);
    const crash = run.facts.find((fact) => fact.fact === 'crashed');
    expect(crash).toMatchObject({ node: 'n1' });
    expect(crash?.us).toBeLessThan(75_000);
    expect(listLeaderships(run)).toEqual(['n1 in 1', 'n2 in 3']);
    const attempts = run.facts.filter((fact) => fact.fact === 'attempt' && fact.key === 2);
    expect(attempts.length).toBeGreaterThan(1);
    const elected = run.facts.findLast((fact) => fact.fact === 'seated');
    expect((elected?.us ?? 0) - (crash?.us ?? 0)).toBe(285_717);
  });

  it('first-timeout: the first server to time out wins immediately', () => {
    const run = runPreset('first-timeout').to(1000);
    expect(listLeaderships(run)).toHaveLength(2);
    const attempts = run.facts.filter((fact) => fact.fact === 'attempt');
    expect(attempts).toHaveLength(1);
    expect(attempts[0]?.us).toBeGreaterThanOrEqual(150_000);
    expect(attempts[0]?.us).toBeLessThanOrEqual(300_100);
  });
});
