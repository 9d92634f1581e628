/**
 * Tests that the message index agrees with the trace, and finds every message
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
  it('agrees with the trace on every message', async () => {
    const session = await createEventfulSession();
    const index = new TimelineMessageIndex(session);
    index.extend();
    const { trace } = session;
    expect(trace.sends).toBeGreaterThan(500);
    const fates = new Set<string>();
    expect(index.sends).toBe(trace.sends);
    for (let sent = 0; sent < trace.sends; sent++) {
      const { from, to, sentUs, endedBy, fate } = trace.sent(sent);
      fates.add(fate);
      expect([index.from[sent], index.to[sent]]).toEqual([index.lane(from), index.lane(to)]);
      expect(index.sentUs[sent]).toBe(sentUs);
      expect(index.end[sent]).toBe(endedBy);
      expect(index.fate(sent)).toBe(fate);
    }
    for (const fate of ['delivered', 'lost', 'cut', 'crashed', 'blocked', 'flying']) {
      expect(fates, `the run shows ${fate}`).toContain(fate);
    }
  });

  it('finds exactly the messages in flight during a window', async () => {
    const session = await createEventfulSession();
    const { trace } = session;
    const index = new TimelineMessageIndex(session);
    index.extend();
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
});
