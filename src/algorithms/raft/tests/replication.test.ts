/**
 * Unit tests of the log replication handlers: what a follower stores, what a leader resends and
 * commits, and the order of disk writes and messages.
 */
import { describe, expect, it } from 'vitest';
import { toArray } from '../../../lib/list';
import { MAX_ENTRIES } from '../protocol/sending';
import type { AppendEntries, Entry } from '../protocol/types';
import { logOf, server } from './server';
import type { Server } from './server';

const entries = (...terms: readonly number[]): readonly Entry[] =>
  terms.map((term) => ({ term, command: null }));

function append(term: number, more: Partial<AppendEntries> = {}): AppendEntries {
  return {
    term,
    leader: 'n2',
    prevIndex: 0,
    prevTerm: 0,
    entries: [],
    leaderCommit: 0,
    ...more,
  };
}

const stored = (term: number, matchIndex: number) => ({
  term,
  success: true,
  matchIndex,
  hint: null,
});
const refused = (term: number, hint: number) => ({ term, success: false, matchIndex: 0, hint });

function terms(one: Server): readonly number[] {
  return toArray(one.s.stable.log).map((entry) => entry.term);
}

/** Creates a leader with the given log that has not yet heard from its followers. */
function leader(term: number, log: readonly number[], nodes = 3): Server {
  const next = log.length + 1;
  const peers = Array.from({ length: nodes - 1 }, (_, i) => `n${i + 2}`);
  return server({
    nodes,
    term,
    log,
    votedFor: 'n1',
    role: 'leader',
    state: {
      leaderHint: 'n1',
      nextIndex: Object.fromEntries(peers.map((peer) => [peer, next])),
      matchIndex: Object.fromEntries(peers.map((peer) => [peer, 0])),
    },
  });
}

describe("AE: AppendEntries on a follower", () => {
  it("AE1 rejects a stale leader without following it or resetting the timer", () => {
    const one = server({ term: 5 }).receive('n2', 'AppendEntries', append(4));

    expect(one.did).toEqual(['AE1', 'send n2 AppendEntriesReply']);
    expect(one.last).toMatchObject({ term: 5, success: false, hint: null });
    expect(one.s.leaderHint).toBeNull();
  });

  it.each<[number[], number, number, number]>([
    [[], 3, 1, 0],
    [[1, 1], 5, 1, 2],
    [[1, 2, 2], 3, 3, 2],
    [[1, 2, 2, 2, 2], 3, 3, 2],
  ])(
    "AE4 a follower whose log %j lacks (index %i, term %i) rejects with hint %i",
    (log, prevIndex, prevTerm, hint) => {
      const one = server({ term: 3, log });

      one.receive('n2', 'AppendEntries', append(3, { prevIndex, prevTerm }));

      expect(one.last).toMatchObject({ success: false, hint });
      expect(terms(one)).toEqual(log);
      expect(one.did).toContain('set election');
    },
  );

  it("AE5, AE6 deletes only conflicting entries and persists before replying", () => {
    const one = server({ term: 4, log: [1, 1, 2, 2], state: { leaderHint: 'n2' } });

    one.receive(
      'n2',
      'AppendEntries',
      append(4, { prevIndex: 1, prevTerm: 1, entries: entries(1, 4) }),
    );

    expect(terms(one)).toEqual([1, 1, 4]);
    expect(one.did).toEqual([
      'AE3',
      'set election',
      'AE5',
      'AE6',
      'persist',
      'send n2 AppendEntriesReply',
    ]);
    expect(one.last).toMatchObject({ success: true, matchIndex: 3 });
  });

  it("keeps later entries when an old, shorter message arrives late", () => {
    const one = server({ term: 2, log: [1, 2, 2] });

    one.receive('n2', 'AppendEntries', append(2, { entries: entries(1, 2) }));

    expect(terms(one)).toEqual([1, 2, 2]);
    expect(one.did).not.toContain('persist');
    expect(one.last).toMatchObject({ success: true, matchIndex: 2 });
  });

  it.each<[number, number]>([
    [0, 0],
    [1, 1],
    [2, 2],
    [9, 2],
  ])("AE7 leaderCommit %i with two matching entries sets commitIndex to %i", (leaderCommit, commitIndex) => {
    const one = server({ term: 2, log: [1, 2, 2] });

    one.receive('n2', 'AppendEntries', append(2, { entries: entries(1, 2), leaderCommit }));

    expect(one.s).toMatchObject({ commitIndex, lastApplied: commitIndex });
  });

  it("AE7 never decreases the commit index", () => {
    const one = server({ term: 2, log: [1, 2], state: { commitIndex: 2, lastApplied: 2 } });

    one.receive('n2', 'AppendEntries', append(2, { leaderCommit: 1 }));

    expect(one.s.commitIndex).toBe(2);
  });
});

describe("AER: AppendEntries replies on the leader", () => {
  it("AER2 advances matchIndex and nextIndex, and an older reply does not lower them", () => {
    const one = leader(2, [1, 2, 2], 5).receive('n2', 'AppendEntriesReply', stored(2, 3));

    one.receive('n2', 'AppendEntriesReply', stored(2, 1));

    expect(one.s.matchIndex['n2']).toBe(3);
    expect(one.s.nextIndex['n2']).toBe(4);
    expect(one.sent).toEqual([]);
  });

  it("AER3 backs up to the hint and retries immediately", () => {
    const one = leader(3, [1, 1, 1, 2, 3]).receive('n2', 'AppendEntriesReply', refused(3, 2));

    expect(one.s.nextIndex['n2']).toBe(3);
    expect(one.last).toMatchObject({ prevIndex: 2, prevTerm: 1, entries: entries(1, 2, 3) });
  });

  it("AER3 ignores a late or duplicate rejection", () => {
    const one = leader(3, [1, 1, 1]).receive('n2', 'AppendEntriesReply', refused(3, 1));

    one.receive('n2', 'AppendEntriesReply', refused(3, 1));
    one.receive('n2', 'AppendEntriesReply', stored(3, 3));
    one.receive('n2', 'AppendEntriesReply', refused(3, 0));

    expect(one.s.nextIndex['n2']).toBe(4);
    expect(one.sent).toHaveLength(1);
  });

  it("AER1 ignores replies from an earlier term", () => {
    const one = leader(3, [1]).receive('n2', 'AppendEntriesReply', stored(2, 1));

    expect(one.s.matchIndex['n2']).toBe(0);
    expect(one.did).toEqual(['AER1']);
  });

  it("sends a long log in full batches, each as soon as the previous one is acknowledged", () => {
    const log = Array.from({ length: MAX_ENTRIES * 2 + 5 }, () => 1);
    const one = leader(2, log).receive('n2', 'AppendEntriesReply', refused(2, 0));
    const sizes = (): readonly number[] =>
      one.sent.map(({ message }) => (message['entries'] as readonly Entry[]).length);
    expect(sizes()).toEqual([MAX_ENTRIES]);

    one.receive('n2', 'AppendEntriesReply', stored(2, MAX_ENTRIES));
    one.receive('n2', 'AppendEntriesReply', stored(2, MAX_ENTRIES * 2));
    one.receive('n2', 'AppendEntriesReply', stored(2, MAX_ENTRIES * 2 + 5));

    expect(sizes()).toEqual([MAX_ENTRIES, MAX_ENTRIES, 5]);
    expect(one.s.matchIndex['n2']).toBe(log.length);
  });

  it("L3 sends heartbeats to all followers and schedules the next heartbeat", () => {
    const one = leader(2, [1, 2]);
    one.s.nextIndex = { n2: 3, n3: 1 };

    one.ring('heartbeat');

    expect(one.did).toEqual([
      'L3',
      'set heartbeat',
      'send n2 AppendEntries',
      'send n3 AppendEntries',
    ]);
    expect(one.sent[0]?.message).toMatchObject({ prevIndex: 2, prevTerm: 2, entries: [] });
    expect(one.sent[1]?.message).toMatchObject({ prevIndex: 0, prevTerm: 0, entries: [] });
  });

  it("AER2 resends lost entries once, when the next heartbeat is acknowledged", () => {
    const one = leader(2, [1]).request('x', '1');
    one.receive('n2', 'AppendEntriesReply', stored(2, 1)); // This reply belongs to a heartbeat sent before the request.
    expect(one.sent).toHaveLength(2);

    one.ring('heartbeat').receive('n2', 'AppendEntriesReply', stored(2, 1));
    one.receive('n2', 'AppendEntriesReply', stored(2, 1));

    expect(one.sent).toHaveLength(5);
    expect(one.last).toMatchObject({ prevIndex: 1, entries: [{ term: 2 }] });
    expect(one.sent[4]?.to).toBe('n2');
  });
});

describe('C: the commit rule (Raft §5.4.2)', () => {
  it("C1 commits an entry stored on a majority, including the leader, and notifies all followers immediately", () => {
    const one = leader(2, [1, 2], 5).receive('n2', 'AppendEntriesReply', stored(2, 2));
    expect(one.s.commitIndex).toBe(0);

    one.receive('n3', 'AppendEntriesReply', stored(2, 2));

    expect(one.s).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    expect(one.sent.map(({ to }) => to)).toEqual(['n2', 'n3', 'n4', 'n5']);
    expect(one.last).toMatchObject({ leaderCommit: 2 });
  });

  it("C2 commits an entry from an earlier term only together with one from the current term", () => {
    const one = leader(4, [1, 2]).receive('n2', 'AppendEntriesReply', stored(4, 2));
    expect(one.s.commitIndex).toBe(0);
    expect(one.did).toContain('C2');

    one.request('x', '1').receive('n2', 'AppendEntriesReply', stored(4, 3));

    expect(one.s.commitIndex).toBe(3);
  });
});

describe("CR: client requests", () => {
  it("CR1 sends the entry to followers before persisting it", () => {
    const one = leader(2, []).request('x', '1');

    expect(one.did).toEqual(['CR1', 'send n2 AppendEntries', 'send n3 AppendEntries', 'persist']);
    expect(toArray(one.s.stable.log)).toEqual([{ term: 2, command: '{"put":["x","1"]}' }]);
  });

  it("CR1 commits on a single server as soon as the entry is persisted", () => {
    const one = leader(1, [], 1).request('x', '1');

    expect(one.did).toEqual(['CR1', 'persist', 'C1']);
    expect(one.s.commitIndex).toBe(1);
  });

  it("CR2 a follower rejects the request and redirects to the known leader", () => {
    const one = server({ term: 2, state: { leaderHint: 'n3' } }).request('x', '1');

    expect(one.did).toEqual(['CR2', 'note rejected: redirected to n3']);
    expect(one.s.stable.log).toEqual(logOf());
  });
});

describe('L: a new leader', () => {
  it("L2 persists its no-op entry after becoming the leader and sending the entry", () => {
    const one = server({ term: 1, log: [1], params: { noop: true } }).ring('election');

    one.receive('n2', 'RequestVoteReply', { term: 2, granted: true });

    expect(terms(one)).toEqual([1, 2]);
    expect(one.did.slice(one.did.indexOf('RVR3'))).toEqual([
      'RVR3',
      'L1',
      'becomes leader majority',
      'believes n1 2',
      'cancel election',
      'L2',
      'set heartbeat',
      'send n2 AppendEntries',
      'send n3 AppendEntries',
      'persist',
    ]);
    expect(one.s.nextIndex).toEqual({ n2: 2, n3: 2 });
    expect(one.s.matchIndex).toEqual({ n2: 0, n3: 0 });
  });
});
