/**
 * Tests that the first differing event of two runs is found and described, and that identical runs
 * have none.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../../algorithms/bully/index';
import { algorithm as raft } from '../../algorithms/raft/index';
import { RandomStream } from '../../lib/seededRandomStream';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import type { Scenario } from '../../scenario/types';
import { createSession } from '../createSession';
import {
  toComparableRecording,
  formatRunDivergence,
  findFirstDivergence,
  recordRunHashes,
} from './findRunDivergence';
import type { RecordedRun } from './findRunDivergence';

const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '7',
  network: { loss: 0.05, duplicate: 0.05 },
  disk: { writeMs: [1, 4] },
  commands: [
    { atMs: 900, do: 'crash', node: 'leader' },
    { atMs: 1500, do: 'restart', node: 'crashed' },
  ],
  untilMs: 2500,
};

/**
 * Runs `work` with one random number corrupted: the number at position `wrong` is shifted by 0.5.
 */
function withWrongDraw<T>(wrong: number, work: () => T): T {
  const original = Object.getOwnPropertyDescriptor(RandomStream.prototype, 'draw');
  if (original === undefined) throw new Error('The name of a random stream has changed');
  let draws = 0;
  RandomStream.prototype.draw = function draw(this: RandomStream): number {
    const value = (original.value as () => number).call(this);
    draws += 1;
    return draws === wrong ? (value + 0.5) % 1 : value;
  };
  try {
    return work();
  } finally {
    Object.defineProperty(RandomStream.prototype, 'draw', original);
  }
}

/**
 * A reference implementation that finds the first differing event by linear search. Returns -2 if
 * there is none.
 */
function findDivergenceLinearly(a: RecordedRun, b: RecordedRun): number {
  return a.hashes.findIndex((hash, events) => hash !== b.hashes[events]) - 1;
}

describe('an engine with a corrupted random draw', () => {
  it('is detected at the first event that the draw changes', () => {
    const spec = buildRunSpec(SCENARIO, raft);
    const original = recordRunHashes(spec);
    const found = new Set<number>();
    // Try corrupting many different random numbers, because most do not change the run.
    for (let wrong = 1; wrong < 400; wrong += 13) {
      const broken = withWrongDraw(wrong, () => recordRunHashes(spec));
      const divergence = findFirstDivergence(
        toComparableRecording(original),
        toComparableRecording(broken),
      );
      expect(divergence?.event ?? -2, `draw ${wrong}`).toBe(
        findDivergenceLinearly(original, broken),
      );
      if (divergence === null) continue;
      expect(divergence.a).not.toBe(divergence.b);
      found.add(divergence.event);
    }
    expect(found.size).toBeGreaterThan(3);
  });

  it("is reported with each run's description of the event", () => {
    const spec = buildRunSpec(SCENARIO, raft);
    // The first draw sets n1's first election timeout.
    const broken = withWrongDraw(1, () => recordRunHashes(spec));
    const divergence = findFirstDivergence(
      toComparableRecording(recordRunHashes(spec)),
      toComparableRecording(broken),
    );
    expect(divergence?.event).toBe(0);
    expect(divergence?.a).toMatch(/^0 ms n1 start: .*sets timer election for [\d.]+ ms/);
    expect(divergence?.b).toMatch(/^0 ms n1 start: .*sets timer election for [\d.]+ ms/);
    expect(divergence === null ? '' : formatRunDivergence(divergence)).toMatch(
      /^The runs first differ at event 0\.\n {2}first: {2}0 ms n1 .*\n {2}second: 0 ms n1 /,
    );
  });
});

describe('two runs', () => {
  it('do not diverge if they are identical', () => {
    for (const algorithm of [raft, bully]) {
      const spec = buildRunSpec({ ...SCENARIO, algorithm: algorithm.id }, algorithm);
      const [a, b] = [recordRunHashes(spec), recordRunHashes(spec)];
      expect(a.lines.length).toBeGreaterThan(50);
      expect(a.hashes.length).toBe(a.lines.length + 1);
      expect(findFirstDivergence(toComparableRecording(a), toComparableRecording(b))).toBeNull();
    }
  });

  it('diverge where the shorter one ends', () => {
    const spec = buildRunSpec(SCENARIO, raft);
    const full = recordRunHashes(spec);
    const partial = recordRunHashes(spec, 200);
    expect(
      findFirstDivergence(toComparableRecording(full), toComparableRecording(partial)),
    ).toEqual({
      event: 200,
      a: full.lines[200],
      b: null,
    });
  });

  it('diverge at the start if their scenarios differ', () => {
    const [a, b] = [buildRunSpec(SCENARIO, raft), buildRunSpec({ ...SCENARIO, nodes: 4 }, raft)];
    const divergence = findFirstDivergence(
      toComparableRecording(recordRunHashes(a)),
      toComparableRecording(recordRunHashes(b)),
    );
    expect(divergence?.event).toBeLessThanOrEqual(4);
  });

  it('diverge where their manual commands differ', () => {
    const sessions = (['crash', 'pause'] as const).map((commandName) => {
      const session = createSession(SCENARIO, raft, undefined, () => []);
      session.seekUs(600_000);
      const at = session.playhead.event;
      session.act({ do: commandName, node: 'n2' });
      session.seekUs(2_000_000);
      return { session, at };
    });
    const [one, other] = sessions;
    if (one === undefined || other === undefined) throw new Error('The stream was created twice');
    const a = recordRunHashes(
      buildRunSpec(one.session.toScenario(), raft),
      one.session.trace.length,
    );
    const b = recordRunHashes(
      buildRunSpec(other.session.toScenario(), raft),
      other.session.trace.length,
    );
    const divergence = findFirstDivergence(toComparableRecording(a), toComparableRecording(b));
    // A command is hashed only by its index, so the runs may not differ until its effects appear.
    expect(divergence?.event).toBeGreaterThanOrEqual(one.at);
    expect(divergence?.event).toBe(findDivergenceLinearly(a, b));
    expect(divergence?.a).toBe(a.lines[divergence?.event ?? -1]);
    expect(divergence?.b).toBe(b.lines[divergence?.event ?? -1]);
  });
});
