/** Checks that each built-in Multi-Paxos scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import { listToArray } from '../../../../lib/collections/persistentList';
import type { PaxosTestRun } from '../runScenario';
import { runPreset } from '../runScenario';

function getLedger(run: PaxosTestRun, node: string): readonly (string | null)[] {
  return listToArray(run.multi(node).stable.ledger).map(({ command }) => command);
}

const encodePut = (value: string): string => JSON.stringify({ put: ['x', value] });

function findNodesApplyingRule(run: PaxosTestRun, rule: string): readonly (string | null)[] {
  return run.steps
    .filter(({ effects }) => effects.some((effect) => effect.do === 'rule' && effect.id === rule))
    .map(({ node }) => node);
}

describe('presets of Multi-Paxos', () => {
  it('typical: keeps all three requests in one log across a failover', () => {
    const run = runPreset('multi-typical').to(2500);
    const live = run.kernel.view.candidates.filter((id) => run.kernel.view.node(id).up);
    expect(live).toHaveLength(4);
    for (const id of live)
      expect(getLedger(run, id)).toEqual([encodePut('1'), encodePut('2'), encodePut('3')]);
    expect(new Set(run.beliefs()).size).toBe(1);
  });

  it('stable: uses 4 Accept, 4 Accepted and 4 Chosen messages per request and no phase 1', () => {
    const { Accept, Accepted, Chosen, Prepare } = runPreset('multi-stable').to(700).counts();
    expect([Accept, Accepted, Chosen, Prepare]).toEqual([12, 12, 12, undefined]);
  });

  it('gap: slot 2 is proposed again, slot 1 becomes a no-op', () => {
    const run = runPreset('multi-gap').to(210);
    expect(listToArray(run.multi('n2').stable.accepted).map((slot) => slot?.command)).toEqual([
      undefined,
      encodePut('kept'),
    ]);
    run.to(500);
    expect(findNodesApplyingRule(run, 'MPM3')).toEqual(['n2']);
    for (const id of ['n2', 'n3', 'n4', 'n5'])
      expect(getLedger(run, id)).toEqual([null, encodePut('kept')]);
  });

  it('impatient: replaces the leader repeatedly without any crash', () => {
    const run = runPreset('multi-impatient').to(10_000);
    expect(findNodesApplyingRule(run, 'MPM2').length).toBeGreaterThan(100);
    expect(findNodesApplyingRule(run, 'MHB1').length).toBeLessThanOrEqual(
      findNodesApplyingRule(run, 'MPM2').length,
    );
    expect(run.facts.filter(({ fact }) => fact === 'crashed')).toEqual([]);
  });

  it('silent: ignores the stale leader without Nacks until it steps down', () => {
    const run = runPreset('multi-silent').to(1011);
    expect(findNodesApplyingRule(run, 'MAC3')).toEqual(['n3', 'n4', 'n5']);
    expect(run.counts()['Nack']).toBeUndefined();
    run.to(1300);
    expect(run.multi('n1').role).toBe('follower');
    expect(new Set(run.beliefs()).size).toBe(1);
  });

  it('cut-off: loses the partitioned leader’s request, and the logs converge', () => {
    const run = runPreset('multi-cut-off').to(1990);
    expect(run.multi('n1').role).toBe('leader');
    expect(getLedger(run, 'n1')).toEqual([]);
    run.to(3000);
    for (const id of run.kernel.view.candidates)
      expect(getLedger(run, id)).toEqual([encodePut('kept')]);
    expect(findNodesApplyingRule(run, 'MNK2')).toEqual(['n2']);
    expect(run.multi('n1').role).toBe('follower');
  });
});
