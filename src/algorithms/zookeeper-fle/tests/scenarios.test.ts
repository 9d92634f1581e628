/** Tests that each built-in ZooKeeper FLE scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import { algorithm } from '../index';
import type { TestRun } from './runScenario';
import { startPresetRun } from './runScenario';
import { formatZxid, getLastZxid } from '../protocol/zxid';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

/** Lists the established leaders and their epochs in order, formatted as `n1 in 2`. */
function listLeaderships({ facts }: TestRun): readonly string[] {
  return facts.flatMap((fact) =>
    fact.fact === 'seated' ? [`${fact.node} in ${fact.attempt}`] : [],
  );
}

function formatLastZxid(run: TestRun, node: string): string {
  return formatZxid(getLastZxid(run.state(node).stable.log));
}

function findFirstRoleMs(run: TestRun, node: string, role: string): number {
  return run.roles(node).find(([, taken]) => taken === role)?.[0] ?? Infinity;
}

describe('presets', () => {
  it.each(getAlgorithmPresets(algorithm).map(({ id }) => id))('%s: no command is skipped', (id) => {
    const { facts } = startPresetRun(id).to(10_000);
    const missed = facts.filter((fact) => fact.fact === 'command' && fact.effect === 'missed');
    expect(missed).toEqual([]);
  });

  it('typical: n4 leads epoch 2 only after a quorum joins it, and n5 restarts as a follower', () => {
    const run = startPresetRun('typical').to(4000);
    expect(listLeaderships(run)).toEqual(['n5 in 1', 'n4 in 2']);
    const elected = findFirstRoleMs(run, 'n4', 'elected');
    expect(findFirstRoleMs(run, 'n4', 'leading')).toBeGreaterThan(elected);
    expect(elected - findFirstRoleMs(run, 'n4', 'looking')).toBeGreaterThan(200);
    expect(new Set(run.beliefs())).toEqual(new Set(['n4']));
  });

  it('best: n5 is elected after 20 + 200 ms and becomes the leader five messages later', () => {
    const run = startPresetRun('best').to(1000);
    expect(findFirstRoleMs(run, 'n5', 'elected')).toBe(220);
    expect(findFirstRoleMs(run, 'n5', 'leading')).toBe(270);
    expect(listLeaderships(run)).toEqual(['n5 in 1']);
  });

  it('longest-log: n2 wins over higher IDs, and all servers adopt its log', () => {
    const run = startPresetRun('longest-log').to(1000);
    expect(listLeaderships(run)).toEqual(['n2 in 4']);
    expect(['n1', 'n2', 'n3', 'n4', 'n5'].map((id) => formatLastZxid(run, id))).toEqual(
      new Array(5).fill('3.1'),
    );
    expect(run.state('n5').stable.log.length).toBe(3);
  });

  it('late-joiner: only n5 enters an election, and it joins without the finalize wait', () => {
    const run = startPresetRun('late-joiner').to(1500);
    expect(listLeaderships(run)).toEqual(['n4 in 1']);
    for (const id of ['n1', 'n2', 'n3', 'n4']) expect(run.rules(id)).not.toContain('LK1');
    expect(run.rules('n5')).toContain('NO6');
    expect(run.rules('n5')).not.toContain('FW3');
    expect(findFirstRoleMs(run, 'n5', 'joining')).toBeLessThan(650);
  });

  it('elected-dies: the other four servers fail to join the crashed n5, then elect n4', () => {
    const run = startPresetRun('elected-dies').to(700);
    for (const id of ['n1', 'n2', 'n3', 'n4']) {
      expect(run.state(id)).toMatchObject({ state: 'FOLLOWING', vote: { leader: 'n5' } });
    }
    expect(listLeaderships(run)).toEqual([]);
    expect(listLeaderships(run.to(5000))).toEqual(['n4 in 1']);
    expect(run.rules('n1')).toContain('CL3');
  });

  it('hasty: n3 is elected with a shorter log and rejects n1', () => {
    const run = startPresetRun('hasty').to(900);
    expect(run.rules('n3')).toContain('AE2');
    expect(formatLastZxid(run, 'n1')).toBe('1.3');
    expect(listLeaderships(run)).toEqual([]);
    expect(listLeaderships(run.to(2500))).toEqual(['n3 in 2']);
    expect(formatLastZxid(run, 'n1')).toBe('1.2');
  });

  it('cut-off: the old leader steps down after a second and discards its uncommitted transaction', () => {
    const run = startPresetRun('cut-off').to(2900);
    expect(findFirstRoleMs(run, 'n5', 'looking')).toBeGreaterThan(1250);
    expect(findFirstRoleMs(run, 'n5', 'looking')).toBeLessThan(1450);
    expect([formatLastZxid(run, 'n5'), run.state('n5').committed]).toEqual(['1.1', 0]);
    expect(listLeaderships(run)).toEqual(['n5 in 1', 'n4 in 2']);
    run.to(8000);
    expect(new Set(run.beliefs())).toEqual(new Set(['n4']));
    expect(['n1', 'n5'].map((id) => formatLastZxid(run, id))).toEqual(['none', 'none']);
  });

  it('forgetful: the transaction that n2 committed is missing from the new quorum’s logs', () => {
    const run = startPresetRun('forgetful').to(390);
    expect(formatZxid(run.state('n2').committed)).toBe('1.1');
    run.to(2500);
    expect(listLeaderships(run)).toEqual(['n2 in 1', 'n1 in 2']);
    expect([formatLastZxid(run, 'n1'), formatLastZxid(run, 'n3')]).toEqual(['none', 'none']);
  });

  it('majority-lost: two servers back off exponentially until a third restores the quorum', () => {
    const run = startPresetRun('majority-lost').to(4900);
    expect(run.state('n1').notTimeoutUs).toBe(1_600_000);
    expect(listLeaderships(run)).toEqual(['n5 in 1']);
    expect(listLeaderships(run.to(10_000))).toEqual(['n5 in 1', 'n4 in 2']);
  });
});
