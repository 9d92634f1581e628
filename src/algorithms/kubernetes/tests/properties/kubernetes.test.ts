/**
 * Tests that the Kubernetes properties hold for the correct algorithm, and that each checker
 * detects an injected bug.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { algorithm } from '../../index';
import type { CandidateState, ServerState } from '../../protocol/types';
import type { Algorithm, Command, ProtocolLayer } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { runToEnd } from '../../../../session/runToEnd';
import { loadProperties, getLoadedProperties } from '../../../../properties/registry';
import type { PropertyResult } from '../../../../properties/types';

beforeAll(() => loadProperties('kubernetes'));

const PROPERTY_IDS = ['K1', 'K2', 'K4', 'K5', 'K6', 'K7'];

function createThreeNodeScenario(
  commands: readonly Command[],
  overrides: Partial<Scenario> = {},
): Scenario {
  return {
    v: 2,
    algorithm: 'kubernetes',
    nodes: 3,
    seed: '7',
    commands,
    untilMs: 9000,
    params: { leaseDurationMs: 3000, renewDeadlineMs: 2000, retryPeriodMs: 200 },
    ...overrides,
  };
}

/** Runs a scenario and returns the results by property ID. */
function checkProperties(
  scenario: Scenario,
  testedAlgorithm: Algorithm = algorithm,
): ReadonlyMap<string, PropertyResult> {
  const results = runToEnd(scenario, testedAlgorithm, getLoadedProperties).findings();
  return new Map(results.map((one) => [one.id, one]));
}

/** Returns the algorithm with a modified protocol layer for the candidates or the API server. */
function mutateLayer(
  kind: 'candidate' | 'replica',
  change: (part: ProtocolLayer) => ProtocolLayer,
): Algorithm {
  const of = algorithm.kinds[kind];
  const name = of?.order[0] ?? '';
  const part = of?.parts[name];
  if (of === undefined || part === undefined) throw new Error('Protocol layer not found');
  const kinds = { ...algorithm.kinds, [kind]: { ...of, parts: { [name]: change(part) } } };
  return { ...algorithm, kinds };
}

const CRASH_LEADER: readonly Command[] = [{ atMs: 2000, do: 'crash', node: 'leader' }];
const PARTITION_LEADER: readonly Command[] = [
  { atMs: 2000, do: 'partition', groups: [['leader'], ['rest']] },
  { atMs: 6000, do: 'heal' },
];

describe('Kubernetes properties', () => {
  it('hold with their assumptions met in a fault-free run, after a crash and after a partition', () => {
    for (const commands of [[], CRASH_LEADER, PARTITION_LEADER]) {
      const results = checkProperties(createThreeNodeScenario(commands));
      for (const id of PROPERTY_IDS) {
        expect(results.get(id), id).toMatchObject({ breach: null, assumed: true });
      }
    }
  });

  it('K7: reports two leaders as an expected violation after a long pause or with a slow clock', () => {
    const pause: Command = { atMs: 2000, do: 'pause', node: 'leader', forMs: 6000 };
    const slow: Command = { atMs: 1000, do: 'clock', node: 'leader', ppm: -500_000 };
    for (const commands of [[pause], [slow, ...PARTITION_LEADER]]) {
      const result = checkProperties(createThreeNodeScenario(commands)).get('K7');
      expect(result).toMatchObject({ verdict: 'lesson', assumed: false });
    }
  });

  it('K7: blames the settings rather than the clocks when the settings allow two leaders', () => {
    const params = { leaseDurationMs: 2000, renewDeadlineMs: 4000, retryPeriodMs: 200 };
    const result = checkProperties(createThreeNodeScenario(PARTITION_LEADER, { params })).get('K7');
    expect(result).toMatchObject({ verdict: 'lesson', assumed: false });
    expect(result?.why).toMatch(/both believe they are the leader.* these settings let/);
  });

  it('K7: reports an expected violation if the lease is between the deadline and the deadline plus a retry period', () => {
    const params = { leaseDurationMs: 3000, renewDeadlineMs: 2900, retryPeriodMs: 2000 };
    const cut: Command = { atMs: 100, do: 'partition', groups: [['leader'], ['rest']] };
    const poll: Command = { atMs: 200, do: 'timeout', node: ['n1', 'n3'] };
    const results = checkProperties(
      createThreeNodeScenario([cut, poll, { ...poll, atMs: 3500 }], { params }),
    );
    expect(results.get('K5')).toMatchObject({ breach: null });
    expect(results.get('K7')).toMatchObject({ verdict: 'lesson', assumed: false });
  });

  it('K6: does not require a leader while the API server is down', () => {
    const results = checkProperties(
      createThreeNodeScenario([{ atMs: 2000, do: 'crash', node: 's1' }], { untilMs: 60_000 }),
    );
    expect(results.get('K6')).toMatchObject({ verdict: 'holds', assumed: false });
  });
});

describe('detection of injected bugs', () => {
  it('K1: detects an API server that ignores resourceVersion', () => {
    const ignoresVersion = mutateLayer('replica', (part) => ({
      ...part,
      on: {
        ...part.on,
        Update: (s, m, ctx) => {
          const { resourceVersion } = (s as ServerState).stable;
          part.on['Update']?.(s, { ...m, resourceVersion }, ctx);
        },
      },
    }));
    const race: readonly Command[] = [
      { atMs: 1500, do: 'act', node: 'leader', action: 'release' },
      { atMs: 1700, do: 'timeout', node: ['n1', 'n2', 'n3'] },
    ];
    const scenario = createThreeNodeScenario(race, { network: { delayMs: [5, 60] } });
    expect(checkProperties(scenario, ignoresVersion).get('K1')).toMatchObject({ verdict: 'bug' });
    expect(checkProperties(scenario).get('K1')).toMatchObject({ breach: null });
  });

  it('K2 and K7: detect a candidate that takes over before the lease expires', () => {
    const takesOverEarly = mutateLayer('candidate', (part) => ({
      ...part,
      on: {
        ...part.on,
        GetReply: (s, m, ctx) => {
          const state = s as CandidateState;
          if (state.observedTime !== null) state.observedTime -= 1_000_000;
          part.on['GetReply']?.(s, m, ctx);
        },
      },
    }));
    const results = checkProperties(createThreeNodeScenario(PARTITION_LEADER), takesOverEarly);
    expect(results.get('K2')).toMatchObject({ verdict: 'bug' });
    expect(results.get('K7')).toMatchObject({ verdict: 'bug', assumed: true });
  });

  it('K4: detects a takeover that does not increment the transition count', () => {
    const keepsCount = mutateLayer('candidate', (part) => ({
      ...part,
      on: {
        ...part.on,
        GetReply: (s, m, ctx) => {
          const count = (m as { readonly leaderTransitions: number }).leaderTransitions;
          part.on['GetReply']?.(s, { ...m, leaderTransitions: count - 1 }, ctx);
        },
      },
    }));
    expect(
      checkProperties(createThreeNodeScenario(CRASH_LEADER), keepsCount).get('K4'),
    ).toMatchObject({ verdict: 'bug' });
  });

  it('K5 and K7: detect a leader that ignores its renew deadline', () => {
    const ignoresDeadline = mutateLayer('candidate', (part) => ({
      ...part,
      on: {
        ...part.on,
        UpdateReply: (s, m, ctx) => {
          part.on['UpdateReply']?.(s, m, ctx);
          const state = s as CandidateState;
          if (state.deadline !== null) state.deadline = ctx.now + 100_000_000;
        },
      },
    }));
    const results = checkProperties(createThreeNodeScenario(PARTITION_LEADER), ignoresDeadline);
    expect(results.get('K5')).toMatchObject({ verdict: 'bug' });
    expect(results.get('K7')).toMatchObject({ verdict: 'bug' });
  });

  it('K6: detects candidates that poll only once', () => {
    const stopsPolling = mutateLayer('candidate', (part) => ({
      ...part,
      timeouts: {
        ...part.timeouts,
        retry: (s, ctx, key) => {
          if ((s as CandidateState).leading) part.timeouts['retry']?.(s, ctx, key);
          else ctx.setTimer('retry', 500_000);
        },
      },
    }));
    const scenario = createThreeNodeScenario(CRASH_LEADER, { untilMs: 60_000 });
    expect(checkProperties(scenario, stopsPolling).get('K6')).toMatchObject({ verdict: 'stalled' });
  });
});
