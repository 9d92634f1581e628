/**
 * Checks that the PaxosLease properties hold in fault-free runs and that each failure mode is
 * classified correctly.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { algorithm } from '../../index';
import { acceptWithoutPromisingMutation, lateLeaseTimerMutation } from '../leaseMutants';
import { mutateAlgorithmVariants } from '../../../../fuzz/mutation/mutationHelpers';
import type { Algorithm, Json } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { runToEnd } from '../../../../session/runToEnd';
import { loadProperties, getLoadedProperties } from '../../../../properties/registry';
import type { PropertyResult } from '../../../../properties/types';
import { getAlgorithmPresets } from '../../../../scenario/library/loadAlgorithmPresets';

beforeAll(() => loadProperties('paxos'));

function checkProperties(
  scenario: Scenario,
  played: Algorithm = algorithm,
): ReadonlyMap<string, PropertyResult> {
  const results = runToEnd(scenario, played, getLoadedProperties).findings();
  return new Map(results.map((one) => [one.id, one]));
}

function getPresetScenario(id: string): Scenario {
  const { scenario } = getAlgorithmPresets(algorithm).find((one) => one.id === id) ?? {};
  return scenario as unknown as Scenario;
}

function createFaultFreeScenario(
  seed: string,
  params: { readonly [name: string]: Json } = {},
): Scenario {
  return {
    v: 2,
    algorithm: 'paxos',
    nodes: 5,
    seed,
    untilMs: 9000,
    network: { delayMs: [1, 30] },
    params: { variant: 'lease', ...params },
  };
}

const ALL = ['PL1', 'PL2', 'PL3', 'PL4', 'PL5', 'PL6', 'PL7'];

describe('a fault-free run', () => {
  it('violates no property and meets the safety assumptions', () => {
    for (const seed of ['1', '2', '3']) {
      const results = checkProperties(createFaultFreeScenario(seed));
      for (const id of ALL) {
        const expected = { breach: null, assumed: true, verdict: 'holds' };
        expect(results.get(id), `${id}, seed ${seed}`).toMatchObject(expected);
      }
      expect(results.get('PL8')).toMatchObject({ breach: null, assumed: false });
    }
    const alone = checkProperties(createFaultFreeScenario('1', { proposers: ['n2'] })).get('PL8');
    expect(alone).toMatchObject({ breach: null, assumed: true, verdict: 'holds' });
  });

  it('skips the lease properties for another variant', () => {
    const results = checkProperties({
      ...createFaultFreeScenario('1'),
      params: { variant: 'single' },
    });
    expect([...results.keys()].filter((id) => id.startsWith('PL'))).toEqual([]);
  });
});

describe('failure modes', () => {
  it.each([
    ['lease-amnesia', 'does not wait'],
    ['lease-drift', 'clocks drifted'],
    ['lease-late-answer', 'waits only 1100 ms'],
  ])('%s: reports overlapping leases and the assumption that failed', (id, why) => {
    const results = checkProperties(getPresetScenario(id));
    expect(results.get('PL1')).toMatchObject({ verdict: 'lesson', assumed: false });
    expect(results.get('PL1')?.why).toContain(why);
    for (const must of ['PL3', 'PL4', 'PL5', 'PL6', 'PL7']) {
      expect(results.get(must)?.verdict, must).toBe('holds');
    }
  });

  it('lease-pause: reports two self-believed holders but no overlapping leases', () => {
    const results = checkProperties(getPresetScenario('lease-pause'));
    expect(results.get('PL1')).toMatchObject({ verdict: 'holds', assumed: true });
    expect(results.get('PL2')).toMatchObject({ verdict: 'lesson', assumed: false });
    expect(results.get('PL2')?.why).toMatch(/n\d was paused for \d+ ms/);
  });

  it('lease-worst: stays safe because of the restart wait', () => {
    const results = checkProperties(getPresetScenario('lease-worst'));
    for (const id of ALL) expect(results.get(id)?.verdict, id).toBe('holds');
  });
});

describe('O-P11: the timer is started on acceptance', () => {
  // n3 accepts immediately, but its reply takes 300 ms. Then n1 is partitioned, and n2 requests the
  // lease from n3.
  const scenario: Scenario = {
    v: 2,
    algorithm: 'paxos',
    nodes: 3,
    seed: '7',
    untilMs: 4000,
    network: { delayMs: 10, links: { 'n3>n1': { delayMs: 300 } } },
    params: {
      variant: 'lease',
      leaseMs: 2000,
      retryMs: 1000,
      proposers: ['n1', 'n2'],
      proposeAtMs: [0, 2335],
    },
    commands: [
      { atMs: 0, do: 'cut', from: 'n1', to: 'n2' },
      { atMs: 700, do: 'partition', groups: [['n1'], ['rest']] },
    ],
  };

  it('violates PL1, PL2 and PL3, unlike the correct implementation', () => {
    const exhibit = mutateAlgorithmVariants(['lease'], lateLeaseTimerMutation);
    const wrong = exhibit(algorithm, (mutated) => checkProperties(scenario, mutated));
    for (const id of ['PL1', 'PL2', 'PL3']) expect(wrong.get(id)?.verdict, id).toBe('bug');
    const right = checkProperties(scenario);
    for (const id of ['PL1', 'PL2', 'PL3']) expect(right.get(id)?.verdict, id).toBe('holds');
  });
});

describe('an acceptor that accepts a ballot without promising it', () => {
  // n1's Propose from 20 ms reaches n2 at 2400 ms, after n3 has acquired the lease.
  const scenario: Scenario = {
    v: 2,
    algorithm: 'paxos',
    nodes: 3,
    seed: '7',
    untilMs: 3000,
    network: { delayMs: 10 },
    params: {
      variant: 'lease',
      leaseMs: 2000,
      retryMs: 5000,
      proposers: ['n1', 'n3'],
      proposeAtMs: [0, 2200],
    },
    commands: [
      { atMs: 0, do: 'block', types: ['Propose'], from: 'n1', to: 'n3' },
      { atMs: 15, do: 'set', link: { from: 'n1', to: 'n2', oneWay: true, delayMs: 2380 } },
      // n3's Prepare does not reach n2, and its Propose does not reach n1.
      { atMs: 100, do: 'block', types: ['Prepare'], from: 'n3', to: 'n2' },
      { atMs: 100, do: 'block', types: ['Propose', 'Learn'], from: 'n3', to: 'n1' },
      { atMs: 2405, do: 'set', link: { from: 'n1', to: 'n2', oneWay: true, delayMs: 10 } },
      { atMs: 2410, do: 'timeout', node: 'n1' },
    ],
  };

  it('lets an old message overwrite a newer acceptance, so two leases overlap', () => {
    const exhibit = mutateAlgorithmVariants(['lease'], acceptWithoutPromisingMutation);
    const wrong = exhibit(algorithm, (mutated) => checkProperties(scenario, mutated));
    expect(wrong.get('PL1')).toMatchObject({ verdict: 'bug', assumed: true });
    expect(checkProperties(scenario).get('PL1')).toMatchObject({ verdict: 'holds', assumed: true });
  });
});

it('has one holder when it starts with a leader and timers at random phases', () => {
  const results = checkProperties({
    ...createFaultFreeScenario('4'),
    nodes: 3,
    network: { delayMs: 312.907 },
    initial: { timers: 'random', leader: 'n2' },
  });
  expect(results.get('PL1')?.verdict).toBe('holds');
});
