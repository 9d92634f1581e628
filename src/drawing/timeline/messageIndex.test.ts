/**
 * Tests that the message index agrees with the trace however it is built, and finds every message
 * in flight.
 */
import { describe, expect, it } from 'vitest';
import { TimelineMessageIndex } from './messageIndex';
import { CRASH_AND_PARTITION_SCENARIO, createTestSession } from '../testing/fixtures';

const MS = 1000;

async function createEventfulSession() {
  const session = await createTestSession({
    ...CRASH_AND_PARTITION_SCENARIO,
    commands: [
      ...(CRASH_AND_PARTITION_SCENARIO.commands ?? []),
      { atMs: 3200, do: 'pause', node: 'follower', forMs: 400 },
      { atMs: 3700, do: 'block', types: ['AppendEntriesReply'] },
      { atMs: 3800, do: 'unblock', types: ['AppendEntriesReply'] },
    ],
  });
  session.seekUs(5_000 * MS);
  while (session.flights().length === 0) session.stepForward();
  return session;
}

describe('TimelineMessageIndex', () => {
  it('agrees with the trace on every message, even when built incrementally', async () => {
    const session = await createEventfulSession();
    const builtAtOnce = new TimelineMessageIndex(session, session.revision);
    expect(builtAtOnce.extend(Infinity)).toBe(true);
    const builtIncrementally = new TimelineMessageIndex(session, session.revision);
    while (!builtIncrementally.extend(37));
    const { trace } = session;
    expect(trace.sends).toBeGreaterThan(500);
    const fates = new Set<string>();
    for (const index of [builtAtOnce, builtIncrementally]) {
      expect(index.sends).toBe(trace.sends);
      for (let sent = 0; sent < trace.sends; sent++) {
        const { from, to, sentBy, sentUs, endedBy, fate, type } = trace.sent(sent);
        fates.add(fate);
        expect([index.from[sent], index.to[sent]]).toEqual([index.lane(from), index.lane(to)]);
        expect([index.sentBy[sent], index.sentUs[sent]]).toEqual([sentBy, sentUs]);
        expect(index.end[sent]).toBe(endedBy);
        expect(index.fate(sent)).toBe(fate);
        expect(index.types[index.type[sent] ?? -1]).toBe(type);
      }
    }
    for (const fate of ['delivered', 'lost', 'cut', 'crashed', 'blocked', 'flying']) {
      expect(fates, `the run shows ${fate}`).toContain(fate);
    }
  });

  it('finds exactly the messages in flight during a window', async () => {
    const session = await createEventfulSession();
    const { trace } = session;
    const index = new TimelineMessageIndex(session, session.revision);
    index.extend(Infinity);
    for (let from = 0; from < 5_000 * MS; from += 173 * MS) {
      for (const span of [1 * MS, 60 * MS, 900 * MS]) {
        const found: number[] = [];
        index.forEachInFlight(from, from + span, (sent) => found.push(sent));
        const expected: number[] = [];
        for (let sent = 0; sent < trace.sends; sent++) {
          const { sentUs, endedBy, endedUs } = trace.sent(sent);
          if (sentUs <= from + span && (endedBy < 0 || endedUs >= from)) expected.push(sent);
        }
        expect(found).toEqual(expected);
      }
    }
  });

  it('returns the nodes that a command affected', async () => {
    const session = await createEventfulSession();
    const index = new TimelineMessageIndex(session, session.revision);
    index.extend(Infinity);
    const crash = session.commands.find(({ command }) => command.do === 'crash')?.outcome;
    expect(index.targetsOf(crash?.event ?? -1)).toEqual(crash?.targets.map((id) => index.lane(id)));
    expect(index.targetsOf(0)).toEqual([]);
  });
});
