/**
 * Tests that only the packed trace grows with every event in a long run. Counts entries rather than
 * bytes, so that results are machine-independent; `npm run bench` measures bytes.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { algorithm as bully } from '../../algorithms/bully/index';
import { algorithm as raft } from '../../algorithms/raft/index';
import type { Algorithm } from '../../engine/protocol';
import type { PropertyMonitorSnapshot } from '../../properties/propertyMonitor';
import { loadProperties, getLoadedProperties } from '../../properties/registry';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import { MAX_KEYFRAMES } from './keyframeStore';
import { RunRecorder } from './runRecorder';

const MINUTE_US = 60_000_000;

beforeAll(async () => {
  await Promise.all([loadProperties('raft'), loadProperties('bully')]);
});

function createRecorder(algorithm: Algorithm): RunRecorder {
  const scenario = { v: 2, algorithm: algorithm.id, nodes: 5, seed: '1' } as const;
  return new RunRecorder(buildRunSpec(scenario, algorithm), getLoadedProperties(algorithm.id));
}

/** Collects the undo log positions stored in a snapshot of the checkers. */
function collectUndoPositions(mark: unknown): number[] {
  if (typeof mark === 'number') return [mark];
  return Array.isArray(mark) ? (mark as readonly unknown[]).flatMap(collectUndoPositions) : [];
}

describe.each([
  ['raft', raft],
  ['bully', bully],
])('five fault-free minutes of %s', (_, algorithm) => {
  it('add no facts and few undo entries per keyframe', () => {
    const recorder = createRecorder(algorithm);
    recorder.reach(MINUTE_US, Infinity);
    const facts = recorder.facts.length;
    recorder.reach(5 * MINUTE_US, Infinity);
    // Heartbeats and pings must not add to the list of notable occurrences.
    expect(recorder.facts.length).toBe(facts);
    const { keyframes, events } = recorder;
    expect(keyframes.size).toBeLessThanOrEqual(MAX_KEYFRAMES);
    const { checkers } = keyframes.before(events).mark as PropertyMonitorSnapshot;
    const maxPosition = Math.max(...collectUndoPositions(checkers));
    const marks = Math.ceil(events / keyframes.spacing) + 1;
    expect(events).toBeGreaterThan(3000);
    expect(maxPosition).toBeGreaterThan(0);
    expect(maxPosition).toBeLessThanOrEqual(30 * marks);
  });
});
