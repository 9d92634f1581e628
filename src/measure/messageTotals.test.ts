/** Tests that the live message counts agree with the CLI's summary at any position of a run. */
import { describe, expect, it } from 'vitest';
import type { CountsByType } from './liveMessageCounts';
import { LiveMessageCounts } from './liveMessageCounts';
import { buildRunSummary, countSendsBetween } from './runSummary';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
  runScenarioDocument,
} from './testing/runScenarioDocument';
import type { Session } from './types';

const toObject = (counts: CountsByType): object => Object.fromEntries(counts);

function index(session: Session): LiveMessageCounts {
  const counts = new LiveMessageCounts(session);
  expect(counts.scan(() => true)).toBe(true);
  return counts;
}

function listProtocolCounts(
  counts: LiveMessageCounts,
  elections: number,
  events: number,
): object[] {
  return Array.from({ length: elections }, (_, election) =>
    toObject(counts.countTraffic(election, events).protocol),
  );
}

const summarize = (session: Session): object[] =>
  buildRunSummary(session).elections.map(({ protocolMessages }) => protocolMessages);

describe.each(await loadAllAlgorithmVariants())('$name', ({ base }) => {
  it('matches the summary while the run grows, and after going back', async () => {
    const commands = [
      { atMs: 9000, do: 'crash', node: 'leader' },
      { atMs: 14_000, do: 'restart', node: 'crashed' },
    ];
    const session = await openScenarioDocument({ ...base, nodes: 3, commands });
    const counts = new LiveMessageCounts(session);
    const seen = [20, 200, 8000, 9200, 14_010, 16_000].map((ms) => {
      session.seekUs(ms * 1000);
      counts.scan(() => true);
      const expected = summarize(session);
      const events = session.playhead.event;
      expect(listProtocolCounts(counts, expected.length, events), `${ms} ms`).toEqual(expected);
      return { events, expected };
    });
    expect(seen.at(-1)?.expected.flatMap(Object.keys)).not.toEqual([]);
    for (const { events, expected } of seen) {
      expect(listProtocolCounts(counts, expected.length, events)).toEqual(expected);
    }
  });
});

it('counts a TimeoutNow toward the election that it starts only once that election has started', async () => {
  const commands = [
    { atMs: 1000, do: 'act', node: 'leader', action: 'transfer', args: { to: 'n2' } },
  ];
  const session = await runScenarioDocument({
    algorithm: 'raft',
    nodes: 3,
    seed: '3',
    commands,
    untilMs: 2000,
  });
  const counts = index(session);
  const start = session.elections[1]?.startEvent ?? 0;
  expect(counts.countTraffic(0, start).protocol.get('TimeoutNow')).toBe(1);
  expect(counts.countTraffic(0, start + 1).protocol.has('TimeoutNow')).toBe(false);
  expect(counts.countTraffic(1, start + 1).protocol.get('TimeoutNow')).toBe(1);
});

it('reports every other send once, across checkpoints and without network duplicates', async () => {
  const session = await runScenarioDocument({
    algorithm: 'raft',
    nodes: 5,
    network: { duplicate: 0.1 },
    commands: [{ atMs: 10_000, do: 'crash', node: 'leader' }],
    untilMs: 20_000,
  });
  const { trace, elections } = session;
  expect(trace.sends).toBeGreaterThan(2048);
  expect(
    new LiveMessageCounts(session).scan(() => false),
    'out of time',
  ).toBe(false);
  const counts = index(session);
  const crash = elections[1]?.startEvent ?? 0;
  for (const [election, from, to] of [
    [0, 0, crash],
    [1, crash, trace.length],
  ] as const) {
    const { protocol, other } = counts.countTraffic(election, trace.length);
    expect([...other.keys()]).toEqual(['AppendEntries', 'AppendEntriesReply']);
    expect({ ...toObject(protocol), ...toObject(other) }).toEqual(
      countSendsBetween(trace, from, to - 1),
    );
  }
});
