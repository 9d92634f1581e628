/**
 * Tests that the first differing event of two runs is found and described, and that identical runs
 * have none.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../algorithms/bully/index';
import { algorithm as raft } from '../algorithms/raft/index';
import { Stream } from '../lib/random';
import { assemble } from '../scenario/assemble';
import type { Scenario } from '../scenario/types';
import { createSession } from './createSession';
import {
  comparedRecord,
  comparedSession,
  divergenceText,
  firstDivergence,
  recordRun,
} from './divergence';
import type { RunRecord } from './divergence';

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

/** Runs `work` with the random draw numbered `wrong` shifted by 0.5. */
function withWrongDraw<T>(wrong: number, work: () => T): T {
  const sound = Object.getOwnPropertyDescriptor(Stream.prototype, 'draw');
  if (sound === undefined) throw new Error('A stream draws by another name now');
  let draws = 0;
  Stream.prototype.draw = function draw(this: Stream): number {
    const value = (sound.value as () => number).call(this);
    draws += 1;
    return draws === wrong ? (value + 0.5) % 1 : value;
  };
  try {
    return work();
  } finally {
    Object.defineProperty(Stream.prototype, 'draw', sound);
  }
}

/**
 * A reference implementation that finds the first differing event by linear search. Returns -2 if
 * there is none.
 */
function slowFirst(a: RunRecord, b: RunRecord): number {
  return a.hashes.findIndex((hash, events) => hash !== b.hashes[events]) - 1;
}

describe("an engine with a corrupted random draw", () => {
  it("is detected at the first event that the draw changes", () => {
    const spec = assemble(SCENARIO, raft);
    const sound = recordRun(spec);
    const found = new Set<number>();
    // Try many draws, because most have no effect (such as a loss draw for a message that is not
    // lost).
    for (let wrong = 1; wrong < 400; wrong += 13) {
      const broken = withWrongDraw(wrong, () => recordRun(spec));
      const divergence = firstDivergence(comparedRecord(sound), comparedRecord(broken));
      expect(divergence?.event ?? -2, `draw ${wrong}`).toBe(slowFirst(sound, broken));
      if (divergence === null) continue;
      expect(divergence.a).not.toBe(divergence.b);
      found.add(divergence.event);
    }
    expect(found.size).toBeGreaterThan(3);
  });

  it("is reported with each run's description of the event", () => {
    const spec = assemble(SCENARIO, raft);
    // The first draw sets n1's first election timeout.
    const broken = withWrongDraw(1, () => recordRun(spec));
    const divergence = firstDivergence(comparedRecord(recordRun(spec)), comparedRecord(broken));
    expect(divergence?.event).toBe(0);
    expect(divergence?.a).toMatch(/^0 ms n1 start: .*sets timer election for [\d.]+ ms/);
    expect(divergence?.b).toMatch(/^0 ms n1 start: .*sets timer election for [\d.]+ ms/);
    expect(divergence === null ? '' : divergenceText(divergence)).toMatch(
      /^The runs first differ at event 0\.\n {2}first: {2}0 ms n1 .*\n {2}second: 0 ms n1 /,
    );
  });
});

describe('two runs', () => {
  it("do not diverge if they are identical", () => {
    for (const algorithm of [raft, bully]) {
      const spec = assemble({ ...SCENARIO, algorithm: algorithm.id }, algorithm);
      const [a, b] = [recordRun(spec), recordRun(spec)];
      expect(a.lines.length).toBeGreaterThan(50);
      expect(a.hashes.length).toBe(a.lines.length + 1);
      expect(firstDivergence(comparedRecord(a), comparedRecord(b))).toBeNull();
    }
  });

  it("diverge where the shorter one ends", () => {
    const spec = assemble(SCENARIO, raft);
    const whole = recordRun(spec);
    const part = recordRun(spec, 200);
    expect(firstDivergence(comparedRecord(whole), comparedRecord(part))).toEqual({
      event: 200,
      a: whole.lines[200],
      b: null,
    });
  });

  it("diverge at the start if their scenarios differ", () => {
    const [a, b] = [assemble(SCENARIO, raft), assemble({ ...SCENARIO, nodes: 4 }, raft)];
    const divergence = firstDivergence(comparedRecord(recordRun(a)), comparedRecord(recordRun(b)));
    expect(divergence?.event).toBeLessThanOrEqual(4);
  });

  it("diverge where their manual commands differ", () => {
    const sessions = (['crash', 'pause'] as const).map((word) => {
      const session = createSession(SCENARIO, raft, undefined, () => []);
      session.seekUs(600_000);
      const at = session.playhead.event;
      session.act({ do: word, node: 'n2' });
      session.seekUs(2_000_000);
      return { session, at };
    });
    const [one, other] = sessions;
    if (one === undefined || other === undefined) throw new Error('Two were made');
    const divergence = firstDivergence(
      comparedSession(one.session),
      comparedSession(other.session),
    );
    // A command is hashed only by its index, so the runs may not differ until its effects appear.
    expect(divergence?.event).toBeGreaterThanOrEqual(one.at);
    const a = recordRun(assemble(one.session.toScenario(), raft), one.session.trace.length);
    const b = recordRun(assemble(other.session.toScenario(), raft), other.session.trace.length);
    expect(divergence?.event).toBe(slowFirst(a, b));
    expect(divergence?.a).toBe(a.lines[divergence?.event ?? -1]);
    expect(divergence?.b).toBe(b.lines[divergence?.event ?? -1]);
  });
});
