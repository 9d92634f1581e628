/**
 * Tests the ring election rules that a fault-free election never reaches: restarts, skipped nodes
 * and stale messages. Every delay is 10 ms, so all times are predictable.
 */
import { describe, expect, it } from 'vitest';
import type { Command, NodeId } from '../../../engine/protocol';
import type { RingTestRun } from './runScenario';
import { validateAndStartScenario, startRingTestRun, getAscendingIds } from './runScenario';

/** The IDs of the rules that a node applied, in order. */
function getAppliedRules({ steps }: RingTestRun, node: NodeId): readonly string[] {
  return steps
    .filter((step) => step.node === node)
    .flatMap(({ effects }) =>
      effects.flatMap((effect) => (effect.do === 'rule' ? [effect.id] : [])),
    );
}

const crash = (atMs: number, node: NodeId): Command => ({ atMs, do: 'crash', node });
const suspect = (atMs: number, node: NodeId): Command => ({ atMs, do: 'timeout', node });

describe('Chang-Roberts', () => {
  it('CR3: a non-participant replaces a worse ID with its own', () => {
    const run = startRingTestRun({ ids: getAscendingIds(3), params: { initiators: ['n1'] } }).to(
      900,
    );
    expect(getAppliedRules(run, 'n2').slice(0, 3)).toEqual(['ST2', 'CR3', 'CR2']);
    expect(run.state('n2').swallowed).toBe(1);
    expect(run.beliefs()).toEqual(['n3', 'n3', 'n3']);
  });

  it('SU2: a participant does not start another election', () => {
    const commands = [suspect(100, 'n1'), suspect(105, 'n1')];
    const run = startRingTestRun({ ids: getAscendingIds(3), leader: 'n3', commands }).to(900);
    expect(getAppliedRules(run, 'n1').slice(0, 4)).toEqual(['ST4', 'SU1', 'CR1', 'SU2']);
    expect(run.counts()['ELECTION']).toBe(5);
  });

  it('SU3: retries an election whose message was lost at a crashed node, and loses it again', () => {
    const options = { ids: getAscendingIds(3), leader: 'n3', params: { restartMs: 300 } };
    const run = startRingTestRun({
      ...options,
      commands: [crash(50, 'n3'), suspect(100, 'n1')],
    }).to(750);
    const retries = run.steps.filter(({ event }) => event.timer?.name === 'restart');
    expect(retries.map(({ event, node }) => [node, event.us / 1000])).toEqual([
      ['n1', 400],
      ['n2', 410],
      ['n1', 700],
      ['n2', 710],
    ]);
    expect(getAppliedRules(run, 'n1')).toContain('SU3');
    expect(run.beliefs()).toEqual([null, null]);
  });

  it('ST3: a restarted node starts an election, and wins if it has the best ID', () => {
    const commands = [crash(50, 'n3'), { atMs: 200, do: 'restart', node: 'n3' } as const];
    const run = startRingTestRun({ ids: getAscendingIds(3), leader: 'n3', commands }).to(900);
    expect(getAppliedRules(run, 'n3')).toEqual(['ST4', 'ST3', 'CR1', 'CR5', 'CR8']);
    expect(run.beliefs()).toEqual(['n3', 'n3', 'n3']);
  });

  it('CR9: in the passive variant, the leader discards a worse ID', () => {
    const options = { variant: 'passive', ids: getAscendingIds(3), leader: 'n3' };
    const run = startRingTestRun({ ...options, commands: [suspect(100, 'n1')] }).to(900);
    expect(getAppliedRules(run, 'n3')).toEqual(['ST4', 'CR9', 'CR8']);
    expect(run.beliefs()).toEqual(['n3', 'n3', 'n3']);
  });
});

describe('circulating list', () => {
  it('PA5: a node that can reach no other node becomes the leader', () => {
    const commands = [crash(50, 'n2'), crash(50, 'n3'), suspect(100, 'n1')];
    const run = startRingTestRun({
      variant: 'list',
      ids: getAscendingIds(3),
      leader: 'n3',
      commands,
    }).to(900);
    expect(getAppliedRules(run, 'n1')).toEqual(['ST4', 'SU1', 'LI1', 'PA3', 'PA5']);
    expect(run.learnedAt('n1').get('n1')).toBe(200);
    expect(run.state('n1').members).toEqual(['n1']);
  });

  it('LI4: a list whose initiator has crashed is discarded by the first node that is already on it', () => {
    const commands = [crash(50, 'n4'), suspect(100, 'n1'), crash(105, 'n1')];
    const run = startRingTestRun({
      variant: 'list',
      ids: getAscendingIds(4),
      leader: 'n4',
      commands,
      params: { restartMs: null },
    }).to(900);
    expect(getAppliedRules(run, 'n2')).toEqual(['ST4', 'PA1', 'LI2', 'PA2', 'PA1', 'LI4']);
    // The list reaches n2 at 110 ms and n3 at 120 ms. Then n3 waits 50 ms for n4 and 50 ms for n1.
    const dropped = run.steps.find(({ effects }) =>
      effects.some((effect) => effect.do === 'rule' && effect.id === 'LI4'),
    );
    expect(dropped?.event.us).toBe(230_000);
    expect(run.beliefs()).toEqual([null, null]);
  });
});

describe('Peterson', () => {
  it('PD8: ignores the second message of a phase if the first is missing', () => {
    const commands = [crash(5, 'n2'), { atMs: 12, do: 'restart', node: 'n2' } as const];
    const run = startRingTestRun({ variant: 'peterson', ids: [3, 1, 4, 2], commands }).to(900);
    expect(getAppliedRules(run, 'n2').slice(0, 5)).toEqual(['ST1', 'PD1', 'ST3', 'PD1', 'PD8']);
  });
});

describe('failure detection', () => {
  it('PI1, PI2, PO1: a follower pings its leader, which replies', () => {
    const run = startRingTestRun({
      ids: getAscendingIds(2),
      leader: 'n2',
      params: { pingEveryMs: 300 },
    }).to(350);
    expect(getAppliedRules(run, 'n1')).toEqual(['ST4', 'PI1', 'PO1']);
    expect(getAppliedRules(run, 'n2')).toEqual(['ST4', 'PI2']);
  });

  it('PO2: ignores a PONG that arrives after the timeout', () => {
    const params = { pingEveryMs: 300, pingWaitMs: 15 };
    const run = startRingTestRun({ ids: getAscendingIds(2), leader: 'n2', params }).to(325);
    expect(getAppliedRules(run, 'n1')).toEqual(['ST4', 'PI1', 'SU1', 'CR1', 'PO2']);
  });

  it('PI3: a node that follows another leader does not reply to PING', () => {
    const run = validateAndStartScenario({
      v: 2,
      algorithm: 'ring',
      nodes: 4,
      seed: '7',
      initial: { leader: 'n3' },
      network: { delayMs: 10, links: { 'n1>n3': { delayMs: 200 } } },
      commands: [suspect(995, 'n4')],
    }).to(1250);
    expect(getAppliedRules(run, 'n3')).toContain('PI3');
    expect(run.state('n3').leader).toBe('n4');
  });
});
