/** Tests that each ZooKeeper recipe preset behaves as its description says. */
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../engine/protocol';
import { algorithm } from '../index';
import { startRunFromDocument } from './runScenario';
import type { TestRun } from './runScenario';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

function runPreset(id: string, untilMs: number): TestRun {
  const preset = getAlgorithmPresets(algorithm).find((one) => one.id === id);
  return startRunFromDocument(preset?.scenario).to(untilMs);
}

/** Lists the established leaders in order, each with its start time in milliseconds. */
function listLeaderships({ facts }: TestRun): readonly (readonly [NodeId, number])[] {
  return facts.flatMap((fact) =>
    fact.fact === 'seated' ? [[fact.node, fact.us / 1000] as const] : [],
  );
}

/** Returns the largest number of candidates that believed they were the leader at the same time. */
function countMaxSimultaneousLeaders({ facts }: TestRun): number {
  const now = new Set<NodeId>();
  let most = 0;
  for (const fact of facts) {
    if (fact.fact === 'crashed') now.delete(fact.node);
    if (fact.fact !== 'belief') continue;
    if (fact.leader === fact.node) now.add(fact.node);
    else now.delete(fact.node);
    most = Math.max(most, now.size);
  }
  return most;
}

const countSent = (run: TestRun, type: string): number => run.counts()[type] ?? 0;

describe('presets', () => {
  it('typical: the session expires, and the one notified candidate becomes the leader', () => {
    const run = runPreset('typical', 2900);
    const [[first], [next, atMs]] = listLeaderships(run) as [[string, number], [string, number]];
    expect(next).not.toBe(first);
    // Failover takes the 600 ms session timeout, up to 200 ms until the server's next expiry check,
    // and a few message delays.
    expect(atMs).toBeGreaterThan(1000 + 400);
    expect(atMs).toBeLessThan(1000 + 600 + 200 + 4 * 15);
    expect(countSent(run, 'NodeDeleted')).toBe(1);
  });

  it('best: the successor leads within a few messages, and the old leader is last in the queue', () => {
    const run = runPreset('best', 2000);
    const [[first], [, atMs]] = listLeaderships(run) as [[string, number], [string, number]];
    expect(atMs).toBeLessThan(1000 + 5 * 15);
    const { nodes } = run.server('s1').tree;
    expect(nodes.at(-1)?.owner).toBe(first);
  });

  it('worst: all candidates abandon their sessions, and their old znodes delay the election after the restart', () => {
    const run = runPreset('worst', 5000);
    expect(run.applied('CC9')).toHaveLength(5);
    for (const ms of run.applied('CC9')) expect(ms).toBeLessThan(1000 + 800);
    const [, again] = listLeaderships(run);
    const [expired = 0] = run.applied('EX1');
    expect(expired).toBeGreaterThan(3000 + 600);
    expect(again?.[1]).toBeGreaterThan(expired);
  });

  it('stubborn: split brain lasts until the old leader abandons its session, unless careful is on', () => {
    const scenario = getAlgorithmPresets(algorithm).find((one) => one.id === 'stubborn')
      ?.scenario as {
      readonly params: object;
    };
    const usual = runPreset('stubborn', 5000);
    const [, next] = listLeaderships(usual);
    expect(next?.[1]).toBeLessThan(usual.applied('CC9')[0] ?? 0);
    expect(countMaxSimultaneousLeaders(usual)).toBe(2);
    const params = { ...scenario.params, careful: true };
    const careful = startRunFromDocument({ ...scenario, params }).to(5000);
    expect(careful.applied('EL5')[0]).toBeLessThan(listLeaderships(careful)[1]?.[1] ?? 0);
    expect(countMaxSimultaneousLeaders(careful)).toBe(1);
  });

  it('mid-queue: one candidate is notified, and the leader is unchanged', () => {
    const run = runPreset('mid-queue', 3000);
    expect(listLeaderships(run)).toHaveLength(1);
    expect(countSent(run, 'NodeDeleted')).toBe(1);
  });

  it('herd: all seven remaining candidates are notified', () => {
    const run = runPreset('herd', 3000);
    expect(countSent(run, 'NodeDeleted')).toBe(7);
    expect(run.applied('EL4')).toHaveLength(7);
    expect(listLeaderships(run)).toHaveLength(2);
  });

  it.each(['pause', 'stubborn', 'drift', 'cut-off-server'])('%s: causes split brain', (id) => {
    expect(countMaxSimultaneousLeaders(runPreset(id, 5000))).toBe(2);
  });

  it('no other preset causes split brain', () => {
    const two = ['pause', 'stubborn', 'drift', 'cut-off-server'];
    for (const { id } of getAlgorithmPresets(algorithm).filter((one) => !two.includes(one.id))) {
      expect(countMaxSimultaneousLeaders(runPreset(id, 5000)), id).toBeLessThanOrEqual(1);
    }
  });

  it('store-leader: no session expires, and the leader is unchanged', () => {
    const run = runPreset('store-leader', 4900);
    const leaders = listLeaderships(run);
    expect(run.applied('EX1')).toEqual([]);
    expect(run.applied('LE1')).toHaveLength(2);
    expect(leaders).toHaveLength(1);
    expect(run.client(leaders[0]?.[0] ?? '').leads).toBe(true);
  });

  it('expiry-saved: the crashed leader’s session lasts a full timeout after the ensemble failover', () => {
    const run = runPreset('expiry-saved', 6000);
    const [, again = 0] = run.applied('LE1');
    const [expired = 0] = run.applied('EX1');
    expect(again).toBeGreaterThan(2400);
    expect(expired).toBeGreaterThan(again + 600);
    expect(listLeaderships(run).at(-1)?.[1]).toBeGreaterThan(expired);
  });

  it('moved: writes from old connections are dropped', () => {
    const run = runPreset('moved', 4000);
    expect(run.applied('WR3')).toHaveLength(3);
    expect(run.server('s3').tree.nodes).toHaveLength(3);
  });

  it('lost-create: the candidate finds its znode and does not create a second one', () => {
    const run = runPreset('lost-create', 3000);
    expect(run.applied('VO3')).toHaveLength(1);
    const { nodes } = run.server('s1').tree;
    expect(nodes.filter(({ owner }) => owner === 'n1')).toHaveLength(1);
    expect(run.client('n1').node).toBe(nodes.find(({ owner }) => owner === 'n1')?.node);
  });

  it('hard-times: fencing tokens never decrease across several ensemble elections', () => {
    const run = runPreset('hard-times', 12_000);
    expect(run.applied('LE1').length).toBeGreaterThan(2);
    const tokens = run.facts.flatMap((fact) => (fact.fact === 'seated' ? [fact.attempt] : []));
    expect(tokens).toEqual([...tokens].sort((a, b) => a - b));
  });
});
