/** What each preset about changes of membership promises in its `watch` text is what happens. */
import { describe, expect, it } from 'vitest';
import { toArray } from '../../../lib/list';
import { validate } from '../../../scenario/schema';
import { algorithm } from '../index';
import { playScenario } from './runs';
import type { Played } from './runs';
import { examplesOf } from '../../../scenario/examples';

function opened(id: string): Played {
  const preset = examplesOf(algorithm).find((one) => one.id === id);
  const checked = validate(preset?.scenario, algorithm, 'file');
  if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
  return playScenario(checked.value);
}

/** Where and when (in ms) a rule was applied. */
function applied(run: Played, rule: string): readonly (readonly [string | null, number])[] {
  return run.steps
    .filter((step) => step.effects.some((effect) => effect.do === 'rule' && effect.id === rule))
    .map((step) => [step.node, Math.floor(step.event.us / 1000)]);
}

const brokenIn = (run: Played): readonly string[] => [...new Set(run.found.map(({ id }) => id))];

const reigns = (run: Played): readonly string[] =>
  run.facts.flatMap((fact) => (fact.fact === 'seated' ? [`${fact.node} in ${fact.attempt}`] : []));

describe('presets of membership', () => {
  it('learner-joins: no vote before it has caught up, and none that others depend on', () => {
    const run = opened('learner-joins').to(590);
    expect(applied(run, 'MC3')).toEqual([['n1', 500]]);
    // Three of three have the change, n4 has nothing.
    expect(run.state('n1')).toMatchObject({ commitIndex: 3, members: { learners: ['n4'] } });
    expect(run.state('n4').stable.log.length).toBe(0);
    run.to(1300);
    expect(run.state('n4').members.voters).toEqual(['n1', 'n2', 'n3', 'n4']);
    expect(run.state('n4')).toMatchObject({ commitIndex: 5, machine: { x: 'three' } });
    expect(brokenIn(run)).toEqual([]);
  });

  it('leader-removed: n1 leads until the others have agreed, then never asks again', () => {
    const run = opened('leader-removed').to(390);
    expect(applied(run, 'MC1')).toEqual([['n2', 300]]);
    run.to(430);
    expect(run.state('n1')).toMatchObject({
      role: 'leader',
      members: { voters: ['n2', 'n3', 'n4', 'n5'] },
    });
    run.to(3000);
    expect(applied(run, 'MC7')).toHaveLength(1);
    const [next, ...others] = run.in('leader');
    expect(others).toEqual([]);
    expect(next).not.toBe('n1');
    expect(reigns(run)).toHaveLength(2);
    expect(run.state(next as string).machine).toEqual({ x: 'kept' });
    expect(brokenIn(run)).toEqual([]);
  });

  it('both-majorities: old and new agree, one change at a time, and the old ones are not needed', () => {
    const run = opened('both-majorities').to(410);
    expect(run.state('n1').members).toMatchObject({
      old: ['n1', 'n2', 'n3'],
      voters: ['n1', 'n4', 'n5'],
    });
    expect(applied(run, 'MC2')).toEqual([['n1', 405]]);
    run.to(1000);
    expect(applied(run, 'MC6')).toHaveLength(1);
    expect(run.state('n1')).toMatchObject({ role: 'leader', members: { old: null } });
    expect(run.state('n4').machine).toEqual({ x: 'two' });
    expect(brokenIn(run)).toEqual([]);
  });

  it('removed-returns: n5 deposes leader after leader', () => {
    const run = opened('removed-returns').to(1500);
    expect(run.state('n5').members.voters).toContain('n5');
    expect(reigns(run)).toEqual(['n1 in 1']);
    run.to(4000);
    expect(reigns(run).length).toBeGreaterThan(4);
    expect(reigns(run).some((reign) => reign.startsWith('n5'))).toBe(false);
    expect(brokenIn(run)).toEqual([]);
  });

  it('removed-ignored: the same, and n1 leads on', () => {
    const run = opened('removed-ignored').to(4000);
    expect(run.state('n5').role).toBe('precandidate');
    expect(applied(run, 'CQ3').length).toBeGreaterThan(10);
    expect(reigns(run)).toEqual(['n1 in 1']);
    expect(brokenIn(run)).toEqual([]);
  });

  it('added-empty: one crash more than the new member, and nothing is decided', () => {
    const run = opened('added-empty').to(2500);
    expect(run.state('n1')).toMatchObject({
      role: 'leader',
      commitIndex: 2,
      machine: { x: 'one' },
    });
    expect(run.state('n2').stable.log.length).toBe(3);
    run.to(2700);
    expect(run.state('n1').machine).toEqual({ x: 'two' });
    expect(brokenIn(run)).toEqual([]);
  });

  it('two-at-once: two majorities elect two leaders in one term', () => {
    const run = opened('two-at-once').to(400);
    expect(run.in('leader')).toEqual(['n1', 'n4']);
    expect(run.state('n1').stable.currentTerm).toBe(run.state('n4').stable.currentTerm);
    expect(brokenIn(run)).toEqual(['R18', 'R4', 'R1']);
  });

  it('changed-too-early: what two of three had committed is lost', () => {
    const run = opened('changed-too-early').to(440);
    expect(run.state('n2').machine).toEqual({ x: 'paid' });
    expect(run.state('n3').machine).toEqual({ x: 'paid' });
    // Without n1 two are a majority, so n2 leads from its change on.
    expect(run.kernel.view.seats).toMatchObject([{ node: 'n2', sinceUs: 350_000 }]);
    run.to(600);
    expect(run.in('leader')).toContain('n1');
    expect(run.state('n1').machine).toEqual({ x: 'one' });
    expect(brokenIn(run)).toEqual(['R18', 'R4', 'R5']);
    run.to(1500);
    expect(run.terms('n3')).toEqual(run.terms('n1'));
    expect(
      toArray(run.state('n3').stable.log)
        .map(({ command }) => command)
        .join(),
    ).not.toContain('paid');
  });
});

it('snapshot-sent: one message in place of forty entries, then only the rest', () => {
  const run = opened('snapshot-sent').to(1499);
  const { snapshot, log } = run.state('n1').stable;
  expect(log.length).toBe(44);
  expect(snapshot?.index).toBe(40);
  run.to(3000);
  expect(applied(run, 'SN3')).toHaveLength(1);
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
  expect(brokenIn(run)).toEqual([]);
});
