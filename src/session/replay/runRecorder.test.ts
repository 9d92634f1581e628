/**
 * Tests the recorder's error handling, its independence from observers, and its keyframe limit.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { Kernel } from '../../engine/kernel';
import type { Algorithm, ProtocolLayer } from '../../engine/protocol';
import { createTestRunSpec } from '../../engine/testing/clusterDriver';
import { createFaultyToySpec } from '../../engine/testing/toyRuns';
import { toyAlgorithm } from '../../engine/testing/toyAlgorithm';
import type { ToyState } from '../../engine/testing/toyAlgorithm';
import { Trace } from '../../engine/packedTrace';
import { PropertyMonitor } from '../../properties/propertyMonitor';
import type { Property } from '../../properties/types';
import type { Scenario } from '../../scenario/types';
import { createSession } from '../createSession';
import { MAX_KEYFRAMES, KeyframeStore, INITIAL_KEYFRAME_SPACING } from './keyframeStore';
import { RunRecorder, buildCheckerRunInfo } from './runRecorder';
import { runFromStart, serializeWorld, serializeKernelWorld } from '../testing/freshRunOracle';

/** Creates a toy algorithm whose nodes throw after receiving `limit` messages. */
function createFaultyToy(limit: number): Algorithm {
  const part = toyAlgorithm.kinds['node']?.parts['toy'] as ProtocolLayer<ToyState>;
  const broken: ProtocolLayer<ToyState> = {
    ...part,
    on: {
      ...part.on,
      Claim: (s, message, ctx) => {
        part.on['Claim']?.(s, message as never, ctx as never);
        if (s.heard >= limit) throw new Error(`${ctx.self} heard too much`);
      },
    },
  };
  return {
    ...toyAlgorithm,
    kinds: { node: { parts: { toy: broken as ProtocolLayer }, order: ['toy'] } },
  };
}

const PLAIN: Scenario = { v: 2, algorithm: 'toy', nodes: 5, seed: '7', untilMs: 4000 };

describe('an error in a handler', () => {
  it('ends the run just before that event and is reported instead of thrown', () => {
    const session = createSession(PLAIN, createFaultyToy(30), undefined, () => []);
    session.seekUs(4_000_000);
    const { ended, frontier, playhead } = session;
    expect(ended?.reason).toBe('error');
    expect(ended?.detail).toMatch(/^n\d heard too much$/);
    expect(playhead).toEqual({ event: frontier.event, us: ended?.us });
    expect(session.trace.length).toBe(frontier.event);
    expect(session.stepForward()).toBe(false);
    expect(session.advanceTo(4_000_000, 1000)).toBe(true);
    expect(session.playhead.us).toBe(ended?.us);
    const before = runFromStart(session, frontier.event);
    expect(serializeWorld(session.world)).toEqual(serializeKernelWorld(before));
    expect(session.facts).toEqual(before.facts);
    expect(session.stepBack()).toBe(true);
    expect(session.hashAt()).toBe(runFromStart(session, frontier.event - 1).kernel.hash());
  });

  it('disappears if an earlier command prevents it', () => {
    const session = createSession(PLAIN, createFaultyToy(30), undefined, () => []);
    session.seekUs(4_000_000);
    const failedUs = session.ended?.us ?? 0;
    session.seekUs(failedUs - 100_000);
    session.act({ do: 'crash', node: ['n1', 'n2', 'n3', 'n4', 'n5'] });
    session.seekUs(4_000_000);
    expect(session.ended?.reason).toBe('quiet');
    session.undo();
    session.seekUs(4_000_000);
    expect(session.ended).toMatchObject({ reason: 'error', us: failedUs });
  });

  it('is handled the same way when a checker throws it', () => {
    const property: Property = {
      id: 'X1',
      kind: 'MUST',
      claim: '',
      assumes: '',
      source: '',
      start: () => ({
        see: (step) => {
          if (step.event.number === 40) throw new Error('the checker is wrong');
          return null;
        },
        mark: () => null,
        rewind: () => undefined,
      }),
    };
    const session = createSession(PLAIN, toyAlgorithm, undefined, () => [property]);
    session.seekEvent(100);
    expect(session.playhead.event).toBe(40);
    expect(session.ended).toMatchObject({ reason: 'error', detail: 'the checker is wrong' });
  });
});

describe('observers', () => {
  it('do not change the hash, whether absent, a trace, a checker or a recorder (E9)', () => {
    const hashes = new Set<string>();
    const run = (kernel: Kernel): void => {
      while (kernel.step());
      hashes.add(kernel.hash());
    };
    run(new Kernel(createFaultyToySpec()));
    const traced = new Kernel(createFaultyToySpec());
    traced.observe({ trace: new Trace(['n1', 'n2', 'n3', 'n4', 'n5']), facts: [], onStep: null });
    run(traced);
    const watched = new Kernel(createFaultyToySpec());
    watched.observe({ trace: null, facts: null, onStep: () => undefined });
    run(watched);
    const recorder = new RunRecorder(createFaultyToySpec(), []);
    while (recorder.step()) if (recorder.events % 7 === 0) recorder.findings();
    hashes.add(recorder.kernel.hash());
    expect([...hashes]).toHaveLength(1);
  });

  it('can be attached and detached during a run', () => {
    const plain = new Kernel(createFaultyToySpec());
    while (plain.step());
    const kernel = new Kernel(createFaultyToySpec());
    while (kernel.step()) {
      const watching = Math.floor(kernel.events / 50) % 2 === 0;
      kernel.observe(watching ? { trace: null, facts: null, onStep: () => undefined } : null);
    }
    expect(kernel.hash()).toBe(plain.hash());
  });
});

describe('keyframes', () => {
  it('stay within the limit by doubling the spacing, and keep the first keyframe', () => {
    const frames = new KeyframeStore();
    const snapshot = new Kernel(createTestRunSpec(toyAlgorithm, { nodes: 1 })).snapshot();
    const run = buildCheckerRunInfo(createTestRunSpec(toyAlgorithm, { nodes: 1 }));
    const mark = new PropertyMonitor(run, [], [], new Trace([])).mark();
    for (let events = 0; events <= 1_000_000; events += 16) {
      if (frames.wants(events)) frames.add({ events, snapshot, mark });
      if (frames.size >= MAX_KEYFRAMES) throw new Error('too many keyframes');
    }
    expect(frames.spacing).toBe(INITIAL_KEYFRAME_SPACING * 8);
    expect(frames.size).toBeGreaterThan(MAX_KEYFRAMES / 2 - 2);
    for (const events of [0, 1, 255, 300_000, 999_999]) {
      const frame = frames.before(events);
      expect(frame.events).toBeLessThanOrEqual(events);
      expect(events - frame.events).toBeLessThan(frames.spacing);
    }
    frames.truncate(5000);
    expect(frames.before(999_999).events).toBeLessThanOrEqual(5000);
  });

  it.each([
    ['a long run takes few that it drops', 700_000, 700_000, 2048, 400],
    ['a short run keeps the initial spacing', 100_000, 100_000, 256, 400],
    ['a distant end leaves seeks short', 700_000, 1e12, 2048, 400],
    ['the start of a long run keeps the initial spacing', 5000, 1e12, 256, 20],
  ])('follow the known end of the run: %s', (_, total, endUs, spacing, maxTaken) => {
    const frames = new KeyframeStore(endUs);
    const spec = createTestRunSpec(toyAlgorithm, { nodes: 1 });
    const start = new Kernel(spec).snapshot();
    const mark = new PropertyMonitor(buildCheckerRunInfo(spec), [], [], new Trace([])).mark();
    let taken = 0;
    // One event per microsecond.
    for (let events = 0; events <= total; events += 16) {
      if (!frames.wants(events)) continue;
      frames.add({ events, snapshot: { ...start, world: { ...start.world, us: events } }, mark });
      taken += 1;
    }
    expect(frames.spacing).toBe(spacing);
    expect(taken).toBeLessThanOrEqual(maxTaken);
  });

  it('still give exact seeks after the spacing doubles in a real run', () => {
    const busy = { ...PLAIN, nodes: 25, params: { heartbeatMs: 1 }, untilMs: 6400 };
    const session = createSession(busy, toyAlgorithm, undefined, () => []);
    session.seekUs(6_400_000);
    const { event } = session.frontier;
    expect(event).toBeGreaterThan(MAX_KEYFRAMES * INITIAL_KEYFRAME_SPACING);
    const end = session.hashAt();
    const positions = [0, 1, event >> 1, (event >> 1) - 1, (event >> 1) - 2, event - 1];
    const kernel = new Kernel(runFromStart(session, 0).kernel.spec);
    const hashes = new Map<number, string>();
    for (let events = 0; events <= event; events++) {
      if (positions.includes(events)) hashes.set(events, kernel.hash());
      kernel.step();
    }
    for (const position of positions) {
      session.seekEvent(position);
      expect(session.hashAt()).toBe(hashes.get(position));
    }
    session.seekEvent(event);
    expect(session.hashAt()).toBe(end);
  });
});
