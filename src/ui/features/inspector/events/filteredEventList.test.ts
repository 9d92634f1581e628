/** Tests that the event list filters correctly, incrementally and with bounded memory. */
import { describe, expect, it } from 'vitest';
import type { EventKind, SentMessageRecord } from '../../../../engine/protocol';
import type { TraceView } from '../../../../session/types';
import type { EventFilter, EventMatcher } from './filteredEventList';
import { FilteredEventList } from './filteredEventList';

interface Line {
  readonly kind: EventKind;
  readonly actor: number;
  readonly type?: string;
}

/** A trace backed by an array that can grow, or by a number of generated events. */
function fakeTrace(lines: readonly Line[] | number): TraceView {
  const many: Line = { kind: 'deliver', actor: 0, type: 'Ping' };
  const lineOf = (event: number): Line =>
    typeof lines === 'number' ? { ...many, actor: event % 7 } : (lines[event] as Line);
  const trace = {
    get length() {
      return typeof lines === 'number' ? lines : lines.length;
    },
    kind: (event: number) => lineOf(event).kind,
    actorOf: (event: number) => lineOf(event).actor,
    messageOf: (event: number) => (lineOf(event).type === undefined ? -1 : event),
    sent: (event: number) => ({ type: lineOf(event).type ?? '' }) as SentMessageRecord,
  };
  return trace as unknown as TraceView;
}

const ALL: EventFilter = { kind: 'all', type: '', actor: -1, words: [] };
const LINES: readonly Line[] = [
  { kind: 'timer', actor: 0 },
  { kind: 'deliver', actor: 1, type: 'RequestVote' },
  { kind: 'deliver', actor: 0, type: 'RequestVoteReply' },
  { kind: 'command', actor: -1 },
  { kind: 'drop', actor: 2, type: 'RequestVote' },
];
const MATCHER: EventMatcher = {
  has: (event, words) =>
    words.every((word) => `line ${event} ${LINES[event]?.kind}`.includes(word)),
  concerns: (_event, actor) => actor === 2,
};

function filterEvents(filter: Partial<EventFilter>): readonly number[] {
  const list = new FilteredEventList(fakeTrace(LINES), { ...ALL, ...filter }, MATCHER);
  list.scan(() => true);
  return Array.from({ length: list.count }, (_, line) => list.at(line));
}

describe('event filtering', () => {
  it('filters by kind, message type or node, including commands that target the node', () => {
    expect(filterEvents({})).toEqual([0, 1, 2, 3, 4]);
    expect(filterEvents({ kind: 'messages' })).toEqual([1, 2, 4]);
    expect(filterEvents({ kind: 'timers' })).toEqual([0]);
    expect(filterEvents({ kind: 'messages', type: 'RequestVote' })).toEqual([1, 4]);
    expect(filterEvents({ actor: 0 })).toEqual([0, 2]);
    expect(filterEvents({ actor: 2 })).toEqual([3, 4]);
  });

  it('requires every word and every filter to match', () => {
    expect(filterEvents({ words: ['deliver'] })).toEqual([1, 2]);
    expect(filterEvents({ words: ['line 4', 'drop'] })).toEqual([4]);
    expect(filterEvents({ words: ['deliver'], actor: 1 })).toEqual([1]);
    expect(filterEvents({ words: ['nowhere'] })).toEqual([]);
  });

  it('picks up events as the run grows', () => {
    const lines = [...LINES];
    const list = new FilteredEventList(fakeTrace(lines), { ...ALL, kind: 'timers' }, MATCHER);
    list.scan(() => true);
    expect(list.lineOf(5)).toBe(0);
    lines.push({ kind: 'timer', actor: 1 });
    list.scan(() => true);
    expect([list.count, list.at(1), list.lineOf(6)]).toEqual([2, 5, 1]);
  });

  it('finds the last row at or before a position', () => {
    const list = new FilteredEventList(fakeTrace(LINES), { ...ALL, kind: 'messages' }, MATCHER);
    list.scan(() => true);
    expect([0, 1, 2, 3, 4, 5].map((handled) => list.lineOf(handled))).toEqual([-1, -1, 0, 1, 1, 2]);
  });
});

describe('a million events', () => {
  const MANY = 1_000_000;

  it('are available immediately without a filter', () => {
    const list = new FilteredEventList(fakeTrace(MANY), ALL, MATCHER);
    expect([list.scan(() => false), list.count, list.at(999_999), list.lineOf(MANY)]).toEqual([
      true,
      MANY,
      999_999,
      999_999,
    ]);
  });

  it('are scanned in slices, and every row can be looked up', () => {
    const list = new FilteredEventList(fakeTrace(MANY), { ...ALL, actor: 3 }, MATCHER);
    let slices = 0;
    const slice = (): boolean => {
      let checks = 0;
      return list.scan(() => ++checks <= 200);
    };
    let scannedBefore = 0;
    while (!slice()) {
      slices += 1;
      // One scan slice checks its time budget 200 times and scans 64 events between checks, so it
      // must never scan more than 12,800 events.
      expect(list.scannedCount - scannedBefore).toBeLessThanOrEqual(12_800);
      scannedBefore = list.scannedCount;
    }
    expect(slices).toBe(78);
    expect(list.count).toBe(Math.ceil((MANY - 3) / 7));
    for (const line of [0, 1, 146, 147, 70_000, list.count - 1]) {
      expect(list.at(line)).toBe(3 + 7 * line);
      expect(list.lineOf(3 + 7 * line + 1)).toBe(line);
    }
    // The list only stores a count per block of 1024 events and the rows of a few blocks.
    expect(
      JSON.stringify(list, (_, value: unknown) => (value instanceof Map ? [...value] : value))
        .length,
    ).toBeLessThan(40_000);
  });
});
