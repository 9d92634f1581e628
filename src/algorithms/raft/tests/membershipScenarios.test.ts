/** Checks that each built-in membership change scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import { listToArray } from '../../../lib/collections/persistentList';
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

/** Returns the node and the time in ms for every step that applied the given rule. */
function findRuleApplications(
  run: RaftTestRun,
  rule: string,
): readonly (readonly [string | null, number])[] {
  return run.steps
    .filter((step) => step.effects.some((effect) => effect.do === 'rule' && effect.id === rule))
    .map((step) => [step.node, Math.floor(step.event.us / 1000)]);
}

const getViolatedIds = (run: RaftTestRun): readonly string[] => [
  ...new Set(run.found.map(({ id }) => id)),
];

const listLeaderships = (run: RaftTestRun): readonly string[] =>
  run.facts.flatMap((fact) => (fact.fact === 'seated' ? [`${fact.node} in ${fact.attempt}`] : []));

describe('membership presets', () => {
  it('learner-joins: the learner does not count toward a majority and is promoted only after catching up', () => {
    const run = runPreset('learner-joins').to(590);
    expect(findRuleApplications(run, 'MC3')).toEqual([['n1', 500]]);
    // All three voters have the change, and n4's log is empty.
    expect(run.state('n1')).toMatchObject({ commitIndex: 3, members: { learners: ['n4'] } });
    expect(run.state('n4').stable.log.length).toBe(0);
    run.to(1300);
    expect(run.state('n4').members.voters).toEqual(['n1', 'n2', 'n3', 'n4']);
    expect(run.state('n4')).toMatchObject({ commitIndex: 5, machine: { x: 'three' } });
    expect(getViolatedIds(run)).toEqual([]);
  });

  it('leader-removed: n1 leads until its removal is committed and is never elected again', () => {
    const run = runPreset('leader-removed').to(390);
    expect(findRuleApplications(run, 'MC1')).toEqual([['n2', 300]]);
    run.to(430);
    expect(run.state('n1')).toMatchObject({
      role: 'leader',
      members: { voters: ['n2', 'n3', 'n4', 'n5'] },
    });
    run.to(3000);
    expect(findRuleApplications(run, 'MC7')).toHaveLength(1);
    const [next, ...others] = run.in('leader');
    expect(others).toEqual([]);
    expect(next).not.toBe('n1');
    expect(listLeaderships(run)).toHaveLength(2);
    expect(run.state(next as string).machine).toEqual({ x: 'kept' });
    expect(getViolatedIds(run)).toEqual([]);
  });

  it('both-majorities: joint consensus blocks a second change, and the removed voters are then not needed', () => {
    const run = runPreset('both-majorities').to(410);
    expect(run.state('n1').members).toMatchObject({
      old: ['n1', 'n2', 'n3'],
      voters: ['n1', 'n4', 'n5'],
    });
    expect(findRuleApplications(run, 'MC2')).toEqual([['n1', 405]]);
    run.to(1000);
    expect(findRuleApplications(run, 'MC6')).toHaveLength(1);
    expect(run.state('n1')).toMatchObject({ role: 'leader', members: { old: null } });
    expect(run.state('n4').machine).toEqual({ x: 'two' });
    expect(getViolatedIds(run)).toEqual([]);
  });

  it('removed-returns: n5 deposes one leader after another', () => {
    const run = runPreset('removed-returns').to(1500);
    expect(run.state('n5').members.voters).toContain('n5');
    expect(listLeaderships(run)).toEqual(['n1 in 1']);
    run.to(4000);
    expect(listLeaderships(run).length).toBeGreaterThan(4);
    expect(listLeaderships(run).some((leadership) => leadership.startsWith('n5'))).toBe(false);
    expect(getViolatedIds(run)).toEqual([]);
  });

  it('removed-ignored: n5 is ignored, and n1 remains the leader', () => {
    const run = runPreset('removed-ignored').to(4000);
    expect(run.state('n5').role).toBe('precandidate');
    expect(findRuleApplications(run, 'CQ3').length).toBeGreaterThan(10);
    expect(listLeaderships(run)).toEqual(['n1 in 1']);
    expect(getViolatedIds(run)).toEqual([]);
  });

  it('added-empty: nothing is committed while the new voter is unreachable and another voter is down', () => {
    const run = runPreset('added-empty').to(2500);
    expect(run.state('n1')).toMatchObject({
      role: 'leader',
      commitIndex: 2,
      machine: { x: 'one' },
    });
    expect(run.state('n2').stable.log.length).toBe(3);
    run.to(2700);
    expect(run.state('n1').machine).toEqual({ x: 'two' });
    expect(getViolatedIds(run)).toEqual([]);
  });

  it('two-at-once: two disjoint majorities elect two leaders in one term', () => {
    const run = runPreset('two-at-once').to(400);
    expect(run.in('leader')).toEqual(['n1', 'n4']);
    expect(run.state('n1').stable.currentTerm).toBe(run.state('n4').stable.currentTerm);
    expect(getViolatedIds(run)).toEqual(['R18', 'R4', 'R1']);
  });

  it('changed-too-early: an entry committed by two of three voters is lost', () => {
    const run = runPreset('changed-too-early').to(440);
    expect(run.state('n2').machine).toEqual({ x: 'paid' });
    expect(run.state('n3').machine).toEqual({ x: 'paid' });
    // n2's change removes n1, which makes two voters a majority. So n2 counts as the leader from
    // the moment of that change.
    expect(run.kernel.view.leaderships).toMatchObject([{ node: 'n2', sinceUs: 350_000 }]);
    run.to(600);
    expect(run.in('leader')).toContain('n1');
    expect(run.state('n1').machine).toEqual({ x: 'one' });
    expect(getViolatedIds(run)).toEqual(['R18', 'R4', 'R5']);
    run.to(1500);
    expect(run.terms('n3')).toEqual(run.terms('n1'));
    expect(
      listToArray(run.state('n3').stable.log)
        .map(({ command }) => command)
        .join(),
    ).not.toContain('paid');
  });
});

it('snapshot-sent: one snapshot replaces forty entries, and only the remaining entries are sent', () => {
  const run = runPreset('snapshot-sent').to(1499);
  const { snapshot, log } = run.state('n1').stable;
  expect(log.length).toBe(44);
  expect(snapshot?.index).toBe(40);
  run.to(3000);
  expect(findRuleApplications(run, 'SN3')).toHaveLength(1);
  const sent = run.steps.flatMap(({ event, effects }) =>
    effects.flatMap((effect) =>
      event.us > 1_500_000 &&
      effect.do === 'send' &&
      effect.to === 'n5' &&
      effect.message.type === 'AppendEntries'
        ? (effect.message['entries'] as readonly unknown[])
        : [],
    ),
  );
  expect(sent.length).toBeLessThan(10);
  expect(run.state('n5')).toMatchObject({ commitIndex: 44, machine: { x: '44' } });
  expect(getViolatedIds(run)).toEqual([]);
});
