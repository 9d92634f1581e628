/**
 * Tests that each generic property holds for a correct algorithm and fails for a deliberately
 * broken one. A violation must count as expected if an assumption failed.
 */
import { describe, expect, it } from 'vitest';
import type { Algorithm, Context } from '../../engine/protocol';
import {
  overrideHandlerContext,
  wrapHandlerContexts,
  createContextWithoutPersistence,
  wrapMessageHandler,
  wrapTimerHandler,
  withMutatedLayer,
} from '../../fuzz/mutation/mutationHelpers';
import type { LayerMutation } from '../../fuzz/mutation/mutationHelpers';
import { generateFuzzTrial } from '../../fuzz/generateTrial';
import { runFuzzTrial } from '../../fuzz/runTrial';
import type { Scenario } from '../../scenario/types';
import { algorithm as heartbeat } from '../../sdk/testing/heartbeatAlgorithm';
import { listGenericProperties, listViolations, runScenario } from '../../sdk/testing/runScenario';
import { algorithm as voting } from '../../sdk/testing/votingAlgorithm';
import { createLeaderAgreementProperty } from './createLivenessProperty';
import { listSeeds } from '../../lib/testing/testDepth';

const fuzz = (algorithm: Algorithm, seed: number) =>
  runFuzzTrial(
    generateFuzzTrial(algorithm, String(seed)),
    algorithm,
    listGenericProperties(algorithm),
  );

const ignore = () => () => undefined;

const prefersLowIds: LayerMutation = wrapHandlerContexts(['Heartbeat'], (ctx) =>
  overrideHandlerContext<Context>(ctx, { rank: (id) => 1000 - ctx.rank(id) }),
);

/** An injected bug: heartbeats are so rare that followers time out between them. */
const sendsTooRarely: LayerMutation = wrapTimerHandler(
  'heartbeat',
  (handle) => (state, ctx, key) =>
    handle(
      state,
      overrideHandlerContext<Context>(ctx, { setTimer: (name, us) => ctx.setTimer(name, 5 * us) }),
      key,
    ),
);

/** An injected bug: a follower votes again in the same term. */
const votesTwice: LayerMutation = wrapMessageHandler(
  'RequestVote',
  (handle) => (state, message, ctx) => {
    Object.assign(state.stable, { votedFor: null });
    handle(state, message, ctx);
  },
);

describe('the fuzzer', () => {
  it.each([heartbeat, voting])(
    'finds no bug in $id, and meets the assumptions of every property',
    { tags: ['full'] },
    (algorithm) => {
      const outcomes = listSeeds(100).map((seed) => fuzz(algorithm, seed));
      expect(
        outcomes
          .filter(({ verdict }) => verdict !== 'fine')
          .map(({ seed, why }) => `${seed}: ${why}`),
      ).toEqual([]);
      const seen = outcomes.flatMap((outcome) => outcome.seen);
      for (const { id } of listGenericProperties(algorithm)) expect(seen).toContain(`asked:${id}`);
    },
  );

  it.each([
    ['oneLeaderPerTerm', withMutatedLayer(voting, votesTwice)],
    ['highestIdWins', withMutatedLayer(heartbeat, prefersLowIds)],
    ['eventualLeader', withMutatedLayer(voting, wrapMessageHandler('Vote', ignore))],
    ['agreement', withMutatedLayer(heartbeat, wrapMessageHandler('Heartbeat', ignore))],
    ['stability', withMutatedLayer(heartbeat, sendsTooRarely)],
  ])('finds a mutant that violates %s', (id, mutant) => {
    const isFound = (seed: number) =>
      fuzz(mutant, seed).broken.some((finding) => finding.id === id);
    expect(listSeeds(100).some(isFound)).toBe(true);
  });
});

describe('an unmet assumption', () => {
  const split = { atMs: 1000, do: 'partition', groups: [['n3'], ['rest']] } as const;

  it.each<[string, Algorithm, Partial<Scenario>]>([
    ['the network is partitioned', heartbeat, { commands: [split] }],
    ['n3 is paused', heartbeat, { commands: [{ atMs: 1000, do: 'pause', node: 'n3' }] }],
    ['a message was lost', heartbeat, { network: { loss: 1 } }],
    ['a message is overdue', heartbeat, { network: { delayMs: 9000 } }],
    ['a message took', heartbeat, { params: { heartbeatMs: 1000 }, untilMs: 12_000 }],
    [
      'no majority of the nodes is up',
      voting,
      { commands: [{ atMs: 0, do: 'crash', node: ['n1', 'n2'] }] },
    ],
  ])('makes a violation expected: %s', (reason, algorithm, scenario) => {
    const violated = runScenario(algorithm, scenario)
      .findings()
      .filter(({ verdict }) => verdict !== 'holds');
    expect(violated).not.toEqual([]);
    for (const finding of violated) {
      expect(finding).toMatchObject({
        verdict: 'lesson',
        unmet: expect.stringContaining(reason) as string,
      });
    }
  });

  it('does not hide a bug after the partition heals', () => {
    const scenario = { commands: [split, { atMs: 6000, do: 'heal' }], untilMs: 11_000 } as const;
    expect(listViolations(runScenario(heartbeat, scenario))).toEqual({});
    const mutant = withMutatedLayer(heartbeat, prefersLowIds);
    expect(listViolations(runScenario(mutant, scenario))).toEqual({ highestIdWins: 'stalled' });
  });

  it('excuses any fault if the algorithm does not recover from faults', () => {
    const mutant = { ...withMutatedLayer(heartbeat, prefersLowIds), recovers: false } as const;
    expect(listViolations(runScenario(mutant))).toEqual({ highestIdWins: 'stalled' });
    const commands = [{ atMs: 1000, do: 'crash', node: 'n2' }] as const;
    expect(listViolations(runScenario(mutant, { commands }))).toEqual({ highestIdWins: 'lesson' });
  });

  it('excuses a second leader in a term after a disk is wiped, but not after a restart', () => {
    const createScenario = (fault: 'crash' | 'wipe'): Partial<Scenario> => ({
      commands: [
        { atMs: 1000, do: fault, node: ['n1', 'n2', 'n3'] },
        { atMs: 1001, do: 'restart', node: ['n1', 'n2', 'n3'] },
        { atMs: 1, do: 'timeout', node: 'n1' },
        { atMs: 1002, do: 'timeout', node: 'n2' },
      ],
    });
    const diskless = withMutatedLayer(
      voting,
      wrapHandlerContexts(['RequestVote', 'Heartbeat'], createContextWithoutPersistence),
    );
    expect(listViolations(runScenario(voting, createScenario('crash')))).toEqual({});
    expect(listViolations(runScenario(voting, createScenario('wipe')))).toEqual({
      oneLeaderPerTerm: 'lesson',
    });
    expect(listViolations(runScenario(diskless, createScenario('crash')))).toEqual({
      oneLeaderPerTerm: 'bug',
    });
  });
});

it('discards a violation when the user changes the past', () => {
  const session = runScenario(withMutatedLayer(heartbeat, prefersLowIds));
  expect(listViolations(session)).toEqual({ highestIdWins: 'stalled' });
  session.seekUs(3_000_000);
  session.act({ do: 'crash', node: ['n2', 'n3'] });
  session.computeTo(6_000_000, Infinity);
  expect(listViolations(session)).toEqual({});
});

it('takes the ID, time limit and wording from the options of a factory', () => {
  const property = createLeaderAgreementProperty({
    id: 'H1',
    claim: 'Everyone agrees quickly.',
    timeLimitUs: () => 100_000,
    maxDelayUs: () => 50_000,
    formatViolation: ({ nodes }) => `${nodes.join()} disagrees`,
  });
  expect(runScenario(heartbeat, {}, [property]).findings()).toMatchObject([
    { id: 'H1', claim: 'Everyone agrees quickly.', verdict: 'stalled', why: 'n1 disagrees' },
  ]);
});
