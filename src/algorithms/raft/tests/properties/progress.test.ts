/**
 * Tests the liveness (R11) and message count (R13) checkers against mutants, and rewinding checkers
 * to an earlier event.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../index';
import { raft as part } from '../../protocol/layer';
import { play, runFacts, startCheckers } from '../runs';
import type { Algorithm } from '../../../../engine/protocol';
import { assemble } from '../../../../scenario/assemble';
import type { Scenario } from '../../../../scenario/types';
import { properties } from '../../properties/index';
import type { Ledger } from '../../../../properties/types';
import { forgetful, mutant, put, withMessages } from './mutants';

/** The fault statistics of a run without faults. */
const CALM: Ledger = {
  delayUsMax: 2000,
  lost: 0,
  duplicated: 0,
  cut: 0,
  blocked: 0,
  crashes: 0,
  restarts: 0,
  pauseUsMax: 0,
  partitions: 0,
  cutNow: false,
  reordered: 0,
  slowestPpm: 1_000_000,
  fastestPpm: 1_000_000,
  jumpUsMax: 0,
  wiped: 0,
  careless: 0,
  timersForced: 0,
  byHand: 0,
  lastFaultUs: null,
  writeUsMax: 0,
};

/** Runs a scenario and returns one checker's results. */
function judged(id: string, scenario: Scenario, algorithm: Algorithm, untilMs: number) {
  const spec = assemble(scenario, algorithm);
  const property = properties.find((one) => one.id === id);
  if (property === undefined) throw new Error(`No property ${id}`);
  const checker = property.start(runFacts(spec));
  const run = play(spec, [{ id, checker }]).to(untilMs);
  const { view } = run.kernel;
  return {
    found: run.found.map((one) => one.why),
    breach: checker.judge?.(view, CALM) ?? null,
    assumed: checker.assumed?.(CALM, view) ?? { held: true, why: '' },
    remark: checker.remark?.(view, CALM) ?? '',
    occurred: checker.occurred?.() ?? true,
  };
}

describe('R11', () => {
  const quiet: Scenario = { v: 2, algorithm: 'raft', nodes: 5, seed: '3' };
  const asks: Scenario = { ...quiet, commands: [put(1000, 'leader', 'a')] };

  it("holds for the correct algorithm, which elects a leader, keeps it and commits", () => {
    expect(judged('R11', asks, raft, 30_000)).toEqual({
      found: [],
      breach: null,
      assumed: { held: true, why: '' },
      remark: '',
      occurred: true,
    });
  });

  it("detects that no leader is elected when servers never vote", () => {
    const mute = withMessages({ RequestVote: () => undefined });

    expect(judged('R11', quiet, mute, 14_000).breach).toBeNull();
    expect(judged('R11', quiet, mute, 16_000).breach?.why).toMatch(
      /^there has been no leader for 1\d+/,
    );
  });

  it("detects that a leader without heartbeats is deposed", () => {
    const silent = mutant({ timeouts: { ...part.timeouts, heartbeat: () => undefined } });

    expect(judged('R11', quiet, silent, 5000).breach?.why).toMatch(
      /deposed after [\d.]+ ms as the leader of term/,
    );
  });

  it("detects that a leader that ignores replies never commits", () => {
    const deaf = withMessages({ AppendEntriesReply: () => undefined });

    expect(judged('R11', asks, deaf, 5000).breach?.why).toMatch(/has still not committed entry 1/);
  });

  it("reports an unmet assumption instead of a violation when there is no majority", () => {
    const lost: Scenario = {
      ...quiet,
      commands: [{ atMs: 1000, do: 'crash', node: ['n1', 'n2', 'n3'] }],
    };
    const why = 'no majority of nodes is up and connected in both directions';

    expect(judged('R11', lost, raft, 30_000)).toMatchObject({
      breach: null,
      assumed: { held: false, why },
      remark: why,
    });
  });

  it("assumes that no events are held or controlled manually", () => {
    const held: Scenario = { ...quiet, commands: [{ atMs: 1000, do: 'hold', kinds: ['timers'] }] };
    expect(judged('R11', held, raft, 40_000)).toMatchObject({
      assumed: { held: false, why: 'events are being held for manual control' },
    });
    const property = properties.find(({ id }) => id === 'R11');
    const spec = assemble(quiet, raft);
    const checker = property?.start(runFacts(spec));
    const { view } = play(spec, []).to(1000).kernel;
    const byHand = { ...CALM, byHand: 1 };
    expect(checker?.assumed?.(byHand, view)).toEqual({
      held: false,
      why: 'messages or timers were controlled manually',
    });
    // A clock jump does not affect timers, so it breaks none of Raft's assumptions.
    expect(checker?.assumed?.({ ...CALM, jumpUsMax: 5_000_000 }, view).held).toBe(true);
  });

  it("checks its assumptions against every parameter set used in the run", () => {
    const changed: Scenario = {
      ...quiet,
      commands: [
        { atMs: 2000, do: 'set', params: { heartbeatMs: 400 } },
        { atMs: 6000, do: 'set', params: { heartbeatMs: 50 } },
      ],
    };
    expect(judged('R11', changed, raft, 10_000)).toMatchObject({
      breach: { why: expect.stringMatching(/deposed after [\d.]+ ms as the leader/) as string },
      assumed: {
        held: false,
        why: expect.stringMatching(/^the heartbeat interval is too long/) as string,
      },
    });
  });

  it("reports an unmet assumption when a server can send but not receive", () => {
    const oneWay: Scenario = {
      ...quiet,
      commands: [{ atMs: 1000, do: 'cut', from: 'rest', to: 'n5', oneWay: true }],
    };

    expect(judged('R11', oneWay, raft, 3000).assumed.held).toBe(false);
  });

  it("treats its assumptions as met once a one-way link failure has healed", () => {
    const mended: Scenario = {
      ...quiet,
      commands: [
        { atMs: 1000, do: 'cut', from: 'rest', to: 'n5', oneWay: true },
        { atMs: 9000, do: 'heal' },
      ],
    };

    expect(judged('R11', mended, raft, 12_000)).toMatchObject({
      breach: null,
      assumed: { held: true, why: '' },
    });
  });
});

describe('R13', () => {
  const quiet: Scenario = { v: 2, algorithm: 'raft', nodes: 5, seed: '3' };

  it('counts one election and its heartbeats', () => {
    const result = judged('R13', quiet, raft, 1000);

    expect(result).toMatchObject({ found: [], breach: null, occurred: true });
    expect(judged('R13', quiet, raft, 20).occurred).toBe(false);
  });

  it.each<[string, Algorithm]>([
    [
      'asks everybody twice',
      mutant({
        timeouts: {
          ...part.timeouts,
          election: (s, ctx, key) => {
            part.timeouts.election(s, ctx, key);
            const term = s.stable.currentTerm;
            const asks = { type: 'RequestVote', candidate: ctx.self } as const;
            ctx.broadcast({ ...asks, term, lastLogIndex: 0, lastLogTerm: 0 });
          },
        },
      }),
    ],
    ['does not answer', withMessages({ RequestVote: () => undefined })],
    [
      'forgets a follower',
      mutant({
        timeouts: {
          ...part.timeouts,
          heartbeat: (s, ctx, key) => {
            const peers = ctx.peers.slice(1);
            part.timeouts.heartbeat(s, Object.create(ctx, { peers: { value: peers } }), key);
          },
        },
      }),
    ],
  ])("detects a server that %s", (_, algorithm) => {
    expect(judged('R13', quiet, algorithm, 1000).found.length).toBeGreaterThan(0);
  });
});

describe('mark and rewind', () => {
  it("every checker reports the same violations after being rewound to an earlier event", () => {
    const careless = withMessages({
      RequestVote: (s, m, ctx) =>
        part.on.RequestVote(s, { ...m, lastLogIndex: 1000, lastLogTerm: 1000 }, forgetful(ctx)),
      AppendEntries: (s, m, ctx) => part.on.AppendEntries(s, m, forgetful(ctx)),
    });
    const scenario: Scenario = {
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      seed: '11',
      commands: [
        put(400, 'leader', 'a'),
        { atMs: 500, do: 'partition', groups: [['leader', 'any'], ['rest']] },
        put(900, 'any', 'b'),
        put(901, 'leader', 'c'),
        { atMs: 1200, do: 'crash', node: 'leader' },
        { atMs: 1300, do: 'heal' },
        { atMs: 1400, do: 'restart', node: 'crashed' },
        put(1900, 'leader', 'd'),
      ],
    };
    const spec = assemble(scenario, careless);
    const whole = play(spec).to(2500);
    expect(whole.found.length).toBeGreaterThanOrEqual(3);

    for (const at of [0, 200, 500, 900, 1250, 1600]) {
      const checkers = startCheckers(spec);
      const run = play(spec, checkers).to(at);
      const marks = checkers.map(({ checker }) => checker.mark());
      run.to(2500);
      expect(run.found).toEqual(whole.found);

      checkers.forEach(({ checker }, i) => checker.rewind(marks[i]));
      // Replay the same events to the rewound checkers, from a separate run.
      const again = play(spec, []).to(at);
      again.watch(checkers);
      again.to(2500);
      expect(again.found).toEqual(whole.found.filter((one) => one.us > at * 1000));
    }
  });
});
