/**
 * Checks that each built-in scenario for an optional Raft feature behaves as its description says.
 */
import { describe, expect, it } from 'vitest';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import { algorithm } from '../index';
import { runRaftScenario } from './runScenario';
import type { RaftTestRun } from './runScenario';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

function runPreset(id: string): RaftTestRun {
  const preset = getAlgorithmPresets(algorithm).find((one) => one.id === id);
  const checked = validateScenario(preset?.scenario, algorithm, 'file');
  if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
  return runRaftScenario(checked.value);
}

/**
 * Lists each leader that was backed by a majority, in order, with its term. For example, `n1 in 2`.
 */
function listLeaderships(run: RaftTestRun): readonly string[] {
  return run.facts.flatMap((fact) =>
    fact.fact === 'seated' ? [`${fact.node} in ${fact.attempt}`] : [],
  );
}

function countStepDowns(run: RaftTestRun): number {
  return run.facts.filter((fact) => fact.fact === 'unseated' && fact.why === 'steppedDown').length;
}

/** Returns the node and the time in ms for every step that applied the given rule. */
function findRuleApplications(
  run: RaftTestRun,
  rule: string,
): readonly (readonly [string | null, number])[] {
  return run.steps
    .filter((step) => step.effects.some((effect) => effect.do === 'rule' && effect.id === rule))
    .map((step) => [step.node, Math.floor(step.event.us / 1000)]);
}

function getNotes(run: RaftTestRun, node: string): readonly string[] {
  return run.steps.flatMap((step) =>
    step.node === node
      ? step.effects.flatMap((effect) => (effect.do === 'note' ? [effect.text] : []))
      : [],
  );
}

describe('optional feature presets', () => {
  it("returning-server: n5's term rises, and on rejoining it deposes the leader but cannot win", () => {
    const run = runPreset('returning-server').to(1500);
    const raisedTerm = run.state('n5').stable.currentTerm;
    expect(raisedTerm).toBeGreaterThan(3);
    expect(run.state('n1').role).toBe('leader');

    run.to(4000);
    expect(countStepDowns(run)).toBe(1);
    const [leader] = run.in('leader');
    expect(leader).not.toBe('n5');
    expect(run.state(leader as string).stable.currentTerm).toBeGreaterThan(raisedTerm);
  });

  it("returning-pre-vote: n5's term and the leader both stay the same", () => {
    const run = runPreset('returning-pre-vote').to(1500);
    expect(run.state('n5')).toMatchObject({ role: 'precandidate', stable: { currentTerm: 1 } });
    run.to(4000);
    expect(findRuleApplications(run, 'PV3').length).toBeGreaterThan(2);
    expect(listLeaderships(run)).toEqual(['n1 in 1']);
    expect(run.state('n5')).toMatchObject({ role: 'follower', commitIndex: 1 });
  });

  it('pre-vote-upgrade: n2 and n3 are a connected majority, but neither is ever elected', () => {
    const run = runPreset('pre-vote-upgrade').to(1400);
    const term = run.state('n3').stable.currentTerm;
    expect(term).toBeGreaterThan(2);
    run.to(20_000);
    expect(listLeaderships(run)).toEqual(['n1 in 1']);
    expect(run.state('n2').stable).toMatchObject({ currentTerm: 1, log: { length: 1 } });
    expect(run.state('n3').stable).toMatchObject({ currentTerm: term, log: { length: 0 } });
    expect(new Set(findRuleApplications(run, 'PV7').map(([node]) => node))).toEqual(
      new Set(['n3']),
    );
    expect(new Set(findRuleApplications(run, 'PV3').map(([node]) => node))).toEqual(
      new Set(['n2']),
    );
  });

  it("pre-vote-upgrade-fixed: n2 learns n3's term from the rejection and is elected", () => {
    const run = runPreset('pre-vote-upgrade-fixed').to(1400);
    const term = run.state('n3').stable.currentTerm;
    expect(listLeaderships(run.to(2500))).toEqual(['n1 in 1', `n2 in ${term + 1}`]);
  });

  it('one-way-link: one leader after another is deposed until the links are restored', () => {
    const run = runPreset('one-way-link').to(3000);
    expect(countStepDowns(run)).toBeGreaterThan(4);
    const before = listLeaderships(run).length;
    run.to(6000);
    expect(listLeaderships(run).length).toBeLessThan(before + 3);
    expect(run.in('leader')).toHaveLength(1);
  });

  it('one-way-link-checked: n1 remains the leader, and restoring the links causes one election', () => {
    const run = runPreset('one-way-link-checked').to(3000);
    expect(listLeaderships(run)).toEqual(['n1 in 1']);
    expect(findRuleApplications(run, 'CQ3').length).toBeGreaterThan(10);
    run.to(6000);
    expect(countStepDowns(run)).toBe(1);
    expect(run.in('leader')).toHaveLength(1);
  });

  it('deaf-leader: n1 steps down in the same term, and the others elect a new leader', () => {
    const run = runPreset('deaf-leader').to(2000);
    const [stepDown] = findRuleApplications(run, 'CQ2');
    expect(stepDown?.[0]).toBe('n1');
    // n1 steps down within two quorum checks of the last reply.
    expect(stepDown?.[1]).toBeLessThanOrEqual(600 + 20);
    expect(run.in('leader')).not.toContain('n1');
    expect(run.in('leader')).toHaveLength(1);
    // The entry reached n2 to n5, which can commit it only together with an entry from a later
    // term.
    expect(getNotes(run, 'n1')).toContain('leadership lost: outcome unknown for 1 pending request');
  });

  it('stale-read: n1 returns the old value after the new one is committed', () => {
    const run = runPreset('stale-read').to(1999);
    expect(getNotes(run, 'n1')).toContain('read served: x = old');
    const next = run.in('leader').find((node) => node !== 'n1') as string;
    expect(run.state(next).machine).toEqual({ x: 'new' });
  });

  it('read-index: the old leader never replies, and the new leader returns the new value', () => {
    const run = runPreset('read-index').to(4000);
    expect(getNotes(run, 'n1')).toContain('leadership lost: outcome unknown for 1 pending request');
    expect(getNotes(run, 'n1').some((note) => note.startsWith('read served'))).toBe(false);
    const answers = ['n3', 'n4', 'n5'].flatMap((node) => getNotes(run, node));
    expect(answers).toContain('read served: x = new');
  });

  it('lease-read: n1 serves reads immediately under its lease and steps down before another server can win', () => {
    const run = runPreset('lease-read').to(1999);
    expect(findRuleApplications(run, 'RD2')[0]).toEqual(['n1', 300]);
    expect(getNotes(run, 'n1')).toContain('read served: x = old');
    const [leaseExpiry] = findRuleApplications(run, 'LL2');
    expect(leaseExpiry?.[0]).toBe('n1');
    const won = findRuleApplications(run, 'RVR3')[0];
    expect(leaseExpiry?.[1]).toBeLessThan(won?.[1] ?? 0);
    expect(getNotes(run, 'n1').at(-1)).toMatch(/^rejected/);
    run.to(4000);
    const answers = ['n1', 'n2', 'n3', 'n4', 'n5'].flatMap((node) => getNotes(run, node));
    expect(answers).toContain('read served: x = new');
  });

  it('hand-over: n3 catches up and wins an immediate election, then transfers leadership back', () => {
    const run = runPreset('hand-over').to(900);
    expect(getNotes(run, 'n1')).toContain('rejected: transferring leadership to n3');
    expect(findRuleApplications(run, 'TL1')).toEqual([['n2', 305]]);
    const [timeoutNow] = findRuleApplications(run, 'TN2');
    expect(timeoutNow?.[0]).toBe('n3');
    expect(timeoutNow?.[1]).toBeLessThan(400);
    expect(run.terms('n3')).toEqual([1]);
    run.to(2000);
    expect(listLeaderships(run)).toEqual(['n1 in 1', 'n3 in 2', 'n1 in 3']);
  });

  it('hand-over-fails: requests are rejected for one minimum election timeout and then accepted again', () => {
    const run = runPreset('hand-over-fails').to(2000);
    expect(findRuleApplications(run, 'TL4')).toEqual([['n1', 550]]);
    expect(getNotes(run, 'n1')).toContain('rejected: transferring leadership to n3');
    expect(run.state('n1').machine).toEqual({ x: 'kept' });
  });

  it('ticks: two timers fire close together and split the vote', () => {
    const run = runPreset('ticks').to(4000);
    const attempts = run.facts.filter((fact) => fact.fact === 'attempt' && fact.key === 2);
    expect(attempts.length).toBeGreaterThan(1);
    expect(listLeaderships(run).length).toBe(2);
    expect(listLeaderships(run)[1]).not.toMatch(/ in 2$/);
  });
});
