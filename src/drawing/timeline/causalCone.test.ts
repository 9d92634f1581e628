/**
 * Tests the computed causal past and future of events against vector clocks, on random runs. Also
 * checks that a lost message has no causal effect.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { Session } from '../../session/types';
import { CausalCone, isNodeStepEventKind } from './causalCone';
import { TimelineMessageIndex } from './messageIndex';
import { CRASH_AND_PARTITION_SCENARIO, createTestSession } from '../testing/fixtures';

/** An event's causal history: its vector clock, and the commands that precede it. */
interface VectorClock {
  readonly steps: readonly number[];
  readonly commands: ReadonlySet<number>;
}

/** Computes the vector clock of every step, merging clocks along messages (Mattern 1989). */
function computeVectorClocks(
  session: Session,
  index: TimelineMessageIndex,
): Map<number, VectorClock> {
  const { trace, world } = session;
  const last = world.ids.map((): VectorClock => ({
    steps: world.ids.map(() => -1),
    commands: new Set<number>(),
  }));
  const clocks = new Map<number, VectorClock>();
  const merged = (a: VectorClock, b: VectorClock): VectorClock => ({
    steps: a.steps.map((step, lane) => Math.max(step, b.steps[lane] ?? -1)),
    commands: new Set([...a.commands, ...b.commands]),
  });
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if (kind === 'command') {
      for (const lane of index.targetsOf(event)) {
        const before = last[lane] as VectorClock;
        last[lane] = { ...before, commands: new Set([...before.commands, event]) };
      }
    }
    if (!isNodeStepEventKind(kind)) continue;
    const lane = trace.actorOf(event);
    let clock = last[lane] as VectorClock;
    const message = trace.messageOf(event);
    if (message >= 0) {
      const { sentBy } = trace.sent(message);
      const sender = clocks.get(sentBy);
      if (sender !== undefined) clock = merged(clock, sender);
      else clock = { ...clock, commands: new Set([...clock.commands, sentBy]) };
    }
    clock = { ...clock, steps: clock.steps.map((step, at) => (at === lane ? event : step)) };
    last[lane] = clock;
    clocks.set(event, clock);
  }
  return clocks;
}

const RUNS = [
  { algorithm: 'raft', seed: '1' },
  { algorithm: 'raft', seed: '2', nodes: 4 },
  { algorithm: 'bully', seed: '3' },
  { algorithm: 'bully', seed: '4', nodes: 6 },
];

describe.each(RUNS)('causal cone in a $algorithm run with seed $seed', (run) => {
  it('matches vector clocks', async () => {
    const session = await createTestSession({ ...CRASH_AND_PARTITION_SCENARIO, ...run });
    session.seekUs(3_500_000);
    const index = new TimelineMessageIndex(session, session.revision);
    index.extend(Infinity);
    const clocks = computeVectorClocks(session, index);
    const { trace } = session;
    expect(trace.length).toBeGreaterThan(100);
    let relatedCount = 0;
    for (let event = 0; event < trace.length; event += 7) {
      const cone = new CausalCone(index, event);
      cone.extendTo(0, trace.length);
      const ownClock = clocks.get(event);
      const lane = trace.actorOf(event);
      for (let other = 0; other < trace.length; other++) {
        if (other === event || ownClock === undefined) continue;
        const otherClock = clocks.get(other);
        const isPast =
          otherClock === undefined
            ? ownClock.commands.has(other)
            : (ownClock.steps[trace.actorOf(other)] ?? -1) >= other;
        const isFuture = otherClock !== undefined && (otherClock.steps[lane] ?? -1) >= event;
        const kind = trace.kind(other);
        if (kind === 'drop' || kind === 'arrive') continue;
        expect(cone.of(other), `${other} seen from ${event}`).toBe(
          isPast ? 'past' : isFuture ? 'future' : 'none',
        );
        if (isPast || isFuture) relatedCount++;
      }
    }
    expect(relatedCount).toBeGreaterThan(300);
  });

  it('gives a command no past, and the future of the nodes it affected', async () => {
    const session = await createTestSession({ ...CRASH_AND_PARTITION_SCENARIO, ...run });
    session.seekUs(3_500_000);
    const index = new TimelineMessageIndex(session, session.revision);
    index.extend(Infinity);
    const clocks = computeVectorClocks(session, index);
    const { trace } = session;
    for (const { outcome } of session.commands) {
      if (outcome === null) continue;
      const cone = new CausalCone(index, outcome.event);
      cone.extendTo(0, trace.length);
      for (let other = 0; other < trace.length; other++) {
        const clock = clocks.get(other);
        if (clock === undefined || other === outcome.event) continue;
        const expected = clock.commands.has(outcome.event) ? 'future' : 'none';
        expect(cone.of(other)).toBe(expected);
      }
    }
  });
});

describe('messages in the causal cone', () => {
  it("includes a lost message in its sender's future but propagates nothing through it", async () => {
    const session = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    session.seekUs(3_500_000);
    const index = new TimelineMessageIndex(session, session.revision);
    index.extend(Infinity);
    const { trace } = session;
    let lost = 0;
    for (let sent = 0; sent < trace.sends; sent++) {
      const { fate, sentBy, endedBy } = trace.sent(sent);
      if (fate !== 'lost') continue;
      lost++;
      const fromSending = new CausalCone(index, sentBy);
      fromSending.extendTo(0, trace.length);
      expect(fromSending.getMessageRelation(sent)).toBe('future');
      const fromEnd = new CausalCone(index, endedBy);
      fromEnd.extendTo(0, trace.length);
      expect(fromEnd.getMessageRelation(sent)).toBe('past');
      expect(fromEnd.of(sentBy)).toBe('past');
      for (let other = endedBy + 1; other < trace.length; other++) {
        expect(fromEnd.of(other)).toBe('none');
      }
    }
    expect(lost).toBeGreaterThan(5);
  });

  it('gives the same result when extended incrementally', async () => {
    const session = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    session.seekUs(2_500_000);
    const index = new TimelineMessageIndex(session, session.revision);
    index.extend(Infinity);
    const middle = Math.floor(session.trace.length / 2);
    const fullCone = new CausalCone(index, middle);
    fullCone.extendTo(0, session.trace.length);
    const incrementalCone = new CausalCone(index, middle);
    for (let far = 10; far < session.trace.length; far *= 2) {
      incrementalCone.extendTo(middle - far, middle + far);
      const from = Math.max(0, middle - far);
      for (let event = from; event < Math.min(session.trace.length, middle + far); event++) {
        expect(incrementalCone.of(event)).toBe(fullCone.of(event));
      }
    }
  });
});
