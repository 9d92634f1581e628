/**
 * Chubby's properties hold for the correct protocol, and each checker detects the bug that it
 * targets.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { algorithm } from '../../index';
import type { ReplicaState } from '../../protocol/types';
import type { Algorithm, Command, Json, ProtocolLayer } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { runToEnd } from '../../../../session/runToEnd';
import { loadProperties, getLoadedProperties } from '../../../../properties/registry';
import type { PropertyResult } from '../../../../properties/types';

beforeAll(() => loadProperties('chubby'));

const IDS = ['M1', 'C1', 'C2', 'C3', 'C4', 'C5', 'C6', 'C7', 'C8'];

function createScenario(
  commands: readonly Command[],
  params: { readonly [name: string]: Json } = {},
  more: Partial<Scenario> = {},
): Scenario {
  return {
    ...{ v: 2, algorithm: 'chubby', nodes: 5, seed: '7', commands, untilMs: 8000 },
    initial: { leader: 'n1' },
    params: {
      ...{ leaseMs: 600, renewEveryMs: 200, backoffMs: [50, 250] },
      ...{ sessionLeaseMs: 1200, graceMs: 4500, lockDelayMs: 2000 },
      ...params,
    },
    ...more,
  };
}

/** Runs the scenario and returns the results by property ID. */
function evaluate(
  scenario: Scenario,
  played: Algorithm = algorithm,
): ReadonlyMap<string, PropertyResult> {
  const findings = runToEnd(scenario, played, getLoadedProperties).findings();
  return new Map(findings.map((one) => [one.id, one]));
}

/** Returns Chubby with a modified replica layer. */
function mutateReplica(change: (part: ProtocolLayer) => ProtocolLayer): Algorithm {
  const part = algorithm.kinds['replica']?.parts['chubby'];
  if (part === undefined) throw new Error('Protocol layer not found');
  const replica = { parts: { chubby: change(part) }, order: ['chubby'] };
  return { ...algorithm, kinds: { ...algorithm.kinds, replica } };
}

const MASTER_CRASH: readonly Command[] = [{ atMs: 2000, do: 'crash', node: 'leader' }];
const PARTITION_WITH_SLOW_CLOCK: readonly Command[] = [
  { atMs: 2000, do: 'partition', groups: [['n1'], ['rest']] },
  { atMs: 2000, do: 'clock', node: 'n1', ppm: -400_000 },
];

describe('Chubby’s properties', () => {
  it('hold with their assumptions met in a fault-free run and during a failover', () => {
    for (const commands of [[], MASTER_CRASH]) {
      const findings = evaluate(createScenario(commands));
      for (const id of IDS) {
        expect(findings.get(id), id).toMatchObject({ breach: null, assumed: true });
      }
    }
  });

  it('C1: two valid leases are an expected violation when a clock is too slow', () => {
    expect(evaluate(createScenario(PARTITION_WITH_SLOW_CLOCK)).get('C1')).toMatchObject({
      verdict: 'lesson',
      assumed: false,
    });
  });

  it('C7: a late write is an expected violation with no lock-delay, and is prevented by a long one', () => {
    const slow: readonly Command[] = [
      { atMs: 2000, do: 'set', link: { from: 'c1', to: 'n1', oneWay: true, delayMs: 2500 } },
    ];
    expect(evaluate(createScenario(slow, { lockDelayMs: 0 })).get('C7')).toMatchObject({
      verdict: 'lesson',
    });
    expect(evaluate(createScenario(slow, { lockDelayMs: 4000 })).get('C7')).toMatchObject({
      breach: null,
      assumed: true,
    });
  });

  it('C7: a grant mistaken for a later session’s is an expected violation despite the lock-delay', () => {
    // No write commits for longer than a session lease plus a lock-delay, and then all replies
    // arrive at once.
    const types = ['WRITE_ACK'];
    const scenario = createScenario(
      [
        { atMs: 2000, do: 'crash', node: 'c1' },
        { atMs: 2100, do: 'restart', node: 'c1' },
        { atMs: 4000, do: 'block', types },
        { atMs: 6500, do: 'crash', node: 'c1' },
        { atMs: 6600, do: 'restart', node: 'c1' },
        { atMs: 10_000, do: 'unblock', types },
      ],
      { leaseMs: 1200, lockDelayMs: 1000, clients: 1 },
      { nodes: 3, seed: '1', network: { delayMs: [1, 150] }, untilMs: 14_000 },
    );
    const finding = evaluate(scenario).get('C7');
    expect(finding).toMatchObject({ verdict: 'lesson', assumed: false });
    expect(JSON.stringify(finding)).toContain('a client mistook a grant to an earlier session');
  });
});

describe('Chubby’s checkers', () => {
  it('C1: detects a lease measured from the arrival of the votes', () => {
    // The votes for n2 are slow to arrive, and then n2 is partitioned.
    const late = mutateReplica((part) => ({
      ...part,
      on: {
        ...part.on,
        VOTE: (s, m, ctx) => {
          (s as ReplicaState).sentUs = ctx.now;
          part.on['VOTE']?.(s, m, ctx);
        },
      },
    }));
    const links = Object.fromEntries(
      ['n1', 'n3', 'n4', 'n5'].map((from) => [`${from}>n2`, { delayMs: 400 }]),
    );
    const scenario = createScenario(
      [
        { atMs: 10, do: 'timeout', node: 'n2' },
        { atMs: 425, do: 'partition', groups: [['n2'], ['rest']] },
      ],
      {},
      { initial: {}, network: { delayMs: 10, links } },
    );
    expect(evaluate(scenario, late).get('C1')).toMatchObject({ verdict: 'bug' });
    expect(evaluate(scenario).get('C1')).toMatchObject({ breach: null, assumed: true });
  });

  it('C1: detects a renewal measured from its acknowledgment', () => {
    const late = mutateReplica((part) => ({
      ...part,
      on: {
        ...part.on,
        RENEW_ACK: (s, m, ctx) => {
          const state = s as ReplicaState;
          state.rounds = state.rounds.map((round) => ({ ...round, sentUs: ctx.now }));
          part.on['RENEW_ACK']?.(s, m, ctx);
        },
      },
    }));
    const links = Object.fromEntries(
      ['n2', 'n3', 'n4', 'n5'].map((from) => [`${from}>n1`, { delayMs: 300 }]),
    );
    const scenario = createScenario(
      [{ atMs: 2000, do: 'cut', from: 'n1', to: ['n2', 'n3', 'n4', 'n5'], oneWay: true }],
      { backoffMs: [1, 150] },
      { network: { delayMs: 5, links } },
    );
    const findings = ['1', '2', '3', '4'].map((seed) =>
      evaluate({ ...scenario, seed }, late).get('C1'),
    );
    expect(findings.some((one) => one?.verdict === 'bug')).toBe(true);
    for (const seed of ['1', '2', '3', '4']) {
      expect(evaluate({ ...scenario, seed }).get('C1')).toMatchObject({
        breach: null,
        assumed: true,
      });
    }
  });

  it('C1: detects a missing wait after a restart', () => {
    const mutant = mutateReplica((part) => ({ ...part, onRestart: part.onStart }));
    // The master is partitioned. The other replicas restart, forget their promises and immediately
    // elect a new master.
    const node = ['n2', 'n3', 'n4', 'n5'];
    const scenario = createScenario([
      { atMs: 2000, do: 'partition', groups: [['n1'], ['rest']] },
      { atMs: 2010, do: 'crash', node },
      { atMs: 2020, do: 'restart', node },
    ]);
    expect(evaluate(scenario, mutant).get('C1')).toMatchObject({ verdict: 'bug' });
    expect(evaluate(scenario).get('C1')).toMatchObject({ breach: null, assumed: true });
  });

  it('C3: detects an unchecked sequencer', () => {
    const ignoresSequencer = mutateReplica((part) => ({
      ...part,
      on: {
        ...part.on,
        SET_CONTENTS: (s, m, ctx) => {
          const { generation } = m as { readonly generation: number };
          ctx.reply({ type: 'CONTENTS_SET', ...{ generation, done: true } });
        },
      },
    }));
    const slow: readonly Command[] = [
      { atMs: 2000, do: 'set', link: { from: 'c1', to: 'n1', oneWay: true, delayMs: 2500 } },
    ];
    const scenario = createScenario(slow, { lockDelayMs: 0 });
    expect(evaluate(scenario, ignoresSequencer).get('C3')).toMatchObject({ verdict: 'bug' });
    expect(evaluate(scenario).get('C3')).toMatchObject({ breach: null });
  });

  it('C7: detects a skipped lock-delay', () => {
    const mutant = mutateReplica((part) => ({
      ...part,
      timeouts: {
        ...part.timeouts,
        session: (s, ctx, key) => {
          part.timeouts?.['session']?.(s, ctx, key);
          (s as ReplicaState).freeAt = null;
        },
      },
    }));
    const slow: readonly Command[] = [
      { atMs: 2000, do: 'set', link: { from: 'c1', to: 'n1', oneWay: true, delayMs: 2500 } },
    ];
    const scenario = createScenario(slow, { lockDelayMs: 4000 });
    expect(evaluate(scenario, mutant).get('C7')).toMatchObject({ verdict: 'bug' });
    expect(evaluate(scenario).get('C7')).toMatchObject({ breach: null, assumed: true });
  });

  it('C6: detects replicas that never request votes', () => {
    const silent = mutateReplica((part) => ({
      ...part,
      timeouts: { ...part.timeouts, backoff: () => undefined },
    }));
    const scenario = { ...createScenario(MASTER_CRASH), untilMs: 40_000 };
    expect(evaluate(scenario, silent).get('C6')).toMatchObject({ verdict: 'stalled' });
  });
});
