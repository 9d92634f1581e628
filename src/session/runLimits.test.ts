/**
 * Tests that an endless run stops at a run limit, reports which one, and remains usable. Each test
 * lowers the limit temporarily; nothing else is mocked.
 */
import { afterEach, describe, expect, it } from 'vitest';
import { algorithm as raft } from '../algorithms/raft/index';
import { RUN_LIMITS, RUN_LIMIT_TEXT } from '../engine/runLimits';
import { runScenarioBatch } from '../experiments/batchRunner';
import { findWhyRunIsStuck } from '../narration/cluster-status/stuckClusterDetection';
import { narrationTexts } from '../narration/narrationTexts';
import { loadProperties } from '../properties/registry';
import type { Scenario } from '../scenario/types';
import { createSession } from './createSession';
import { getSummaryExitCode, buildRunSummary } from './runSummary';
import { runScenarioDocument } from './testing/runScenarioDocument';
import type { Session } from './types';

const DEFAULT_LIMITS = { ...RUN_LIMITS };
const HOUR_US = 3_600_000_000;
const SCENARIO: Scenario = { v: 2, algorithm: 'raft', nodes: 5, seed: '1', untilMs: 3_600_000 };

/** Creates a session limited to 5,000 events, which is about half a minute of virtual time. */
async function createLimitedSession(): Promise<Session> {
  await loadProperties('raft');
  Object.assign(RUN_LIMITS, { runEvents: 5000 });
  return createSession(SCENARIO, raft);
}

afterEach(() => {
  Object.assign(RUN_LIMITS, DEFAULT_LIMITS);
});

it('uses the limits stated in the UI and CLI texts', () => {
  expect(DEFAULT_LIMITS).toEqual({
    instantEvents: 10_000,
    runEvents: 5_000_000,
    messagesInFlight: 100_000,
  });
  expect(narrationTexts.endGuardMessages).toContain(RUN_LIMIT_TEXT.guardMessages);
  expect(RUN_LIMIT_TEXT.guardMessages).toBe('100,000 messages in flight');
  expect(narrationTexts.endGuardEvents).toContain('5,000,000 events');
  expect(narrationTexts.endGuardInstant).toContain('10,000 events at a single instant');
});

it.each([
  ['paused node', [{ atMs: 500, do: 'pause', node: 'n2', forMs: 10_000 }]],
  [
    'hold',
    [
      { atMs: 500, do: 'hold', kinds: ['messages'], nodes: 'n2' },
      { atMs: 10_500, do: 'unhold' },
    ],
  ],
] as const)(
  'does not count the backlog of a %s toward the limit per timestamp',
  async (_, commands) => {
    await loadProperties('raft');
    // Ten seconds of heartbeats produce 200 messages.
    Object.assign(RUN_LIMITS, { instantEvents: 50 });
    const session = createSession(
      {
        ...SCENARIO,
        initial: { leader: 'n1' },
        params: { preVote: true },
        commands,
        untilMs: 11_000,
      },
      raft,
    );
    session.seekUs(HOUR_US);
    expect(session.ended?.reason).toBe('until');
  },
);

describe('the limit per timestamp', () => {
  const ECHO = {
    algorithm: 'echo',
    nodes: 30,
    topology: { kind: 'mesh' },
    params: { initiators: 'all' },
  };

  it('does not count messages that were sent earlier', { tags: ['full'] }, async () => {
    const { ended, trace } = await runScenarioDocument({ ...ECHO, timing: 'textbook' });
    expect(trace.countAt(2000) - trace.countAt(1000)).toBeGreaterThan(RUN_LIMITS.instantEvents);
    expect(ended?.reason).toBe('quiet');
  });
});

describe('the event limit', () => {
  it('ends the run right after the last allowed event and reports the reason', async () => {
    const session = await createLimitedSession();
    session.seekUs(HOUR_US);
    const lastUs = session.trace.timeUs(4999);
    expect(session.trace.length).toBe(5000);
    expect(session.ended).toEqual({ reason: 'guardEvents', us: lastUs, detail: '' });
    expect(session.playhead).toEqual({ event: 5000, us: lastUs });
    expect(session.frontier).toEqual(session.playhead);
    expect(session.stepForward()).toBe(false);
    expect(findWhyRunIsStuck(session)?.phrase.key).toMatch(/endGuardEvents$/);
    expect(getSummaryExitCode(buildRunSummary(session))).toBe(15);
  });

  it('gives the same result whether the run is computed in slices or at once', async () => {
    const [unsliced, sliced] = [await createLimitedSession(), await createLimitedSession()];
    unsliced.seekUs(HOUR_US);
    let slices = 1;
    while (!sliced.computeTo(HOUR_US, 300)) slices += 1;
    expect(slices).toBe(17);
    // `computeTo` does not move the playhead.
    expect([sliced.playhead.event, sliced.frontier.event]).toEqual([0, 5000]);
    sliced.seekUs(HOUR_US);
    expect([sliced.playhead, sliced.hashAt()]).toEqual([unsliced.playhead, unsliced.hashAt()]);
  });

  it('still allows rewinding, forking and running to the limit again', async () => {
    const session = await createLimitedSession();
    session.seekUs(HOUR_US);
    session.seekEvent(2500);
    session.act({ do: 'crash', node: 'leader' });
    expect(session.ended).toBeNull();
    session.seekUs(HOUR_US);
    expect(session.ended?.reason).toBe('guardEvents');
    expect(session.trace.length).toBe(5000);
    session.undo();
    expect(session.world.node('n1').up).toBe(true);
  });
});

describe('the limit on messages in flight', () => {
  const RAFT = { algorithm: 'raft', nodes: 3, initial: { leader: 'n1' }, untilMs: 20_000 };
  const STORM = { algorithm: 'ring', nodes: 14, network: { duplicate: 1 }, untilMs: 2000 };

  it.each([
    ['that multiply', STORM],
    ['at a paused node', { ...RAFT, commands: [{ atMs: 1, do: 'pause', node: 'n2' }] }],
    ['that are held', { ...RAFT, commands: [{ atMs: 1, do: 'hold', kinds: ['messages'] }] }],
    [
      'that are kept for a crashed node',
      {
        ...RAFT,
        network: { crashedInbox: 'kept' },
        commands: [{ atMs: 1, do: 'crash', node: 'n2' }],
      },
    ],
  ])('counts messages %s', async (_, document) => {
    Object.assign(RUN_LIMITS, { messagesInFlight: 200 });
    const session = await runScenarioDocument(document);
    expect(session.ended?.reason).toBe('guardMessages');
    expect(session.flights().length).toBeGreaterThanOrEqual(200);
    expect(findWhyRunIsStuck(session)?.phrase.key).toMatch(/endGuardMessages$/);
    expect(getSummaryExitCode(buildRunSummary(session))).toBe(15);
    session.stepBack();
    expect(session.flights().length).toBeLessThan(200);
  });

  it('does not count messages that were delivered or dropped', async () => {
    Object.assign(RUN_LIMITS, { messagesInFlight: 60 });
    const commands = [
      { atMs: 1000, do: 'pause', node: 'n2' },
      { atMs: 1500, do: 'crash', node: 'n2' },
    ];
    const network = { loss: 0.2, duplicate: 0.5 };
    expect((await runScenarioDocument({ ...RAFT, network, commands })).ended?.reason).toBe('until');
  });

  it('is reported for each seed of a batch', async () => {
    Object.assign(RUN_LIMITS, { messagesInFlight: 200 });
    const { scenario, algorithm } = await runScenarioDocument(STORM);
    const { stopped } = runScenarioBatch(
      { scenario, firstSeed: 1, runs: 2, election: 'last' },
      algorithm,
    );
    expect(stopped).toEqual(['1', '2'].map((seed) => ({ seed, reason: 'guardMessages' })));
  });
});
