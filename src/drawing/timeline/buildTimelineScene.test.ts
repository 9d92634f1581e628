/**
 * Tests that the timeline matches the trace and shows nothing beyond the simulated time. Also
 * covers its timeouts, labels and markers.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { TimerView } from '../../engine/protocol';
import { getKeyEventMarkers } from '../leader-bar/keyEventMarkers';
import type { Scenario } from '../../scenario/types';
import type { Session } from '../../session/types';
import { estimateTextWidth } from '../fontMetrics';
import { doBoxesOverlap } from '../geometry';
import { CRASH_AND_PARTITION_SCENARIO, createTestSession } from '../testing/fixtures';
import { buildTimelineScene } from './buildTimelineScene';
import { MAX_ARROWS } from './layoutMessages';
import { listTimeouts } from './listTimeouts';
import { getTimelineWindow } from './timeWindow';
import type { TimelineScene } from './types';

function build(run: Session, fromUs: number, spanUs: number): TimelineScene {
  const format = (us: number): string => `${us / 1000} ms`;
  const words = (key: string): string => run.algorithm.presentation.texts.en[key] ?? key;
  const wording = { fineAxis: format, duration: format, words, forced: 'forced' };
  return buildTimelineScene(run, { fromUs, spanUs }, { width: 1200, height: 440 }, wording);
}

async function runUntil(ms: number, scenario: Partial<Scenario>): Promise<Session> {
  const run = await createTestSession(scenario);
  run.seekUs(ms * 1000);
  return run;
}

const FAILOVER: Partial<Scenario> = { commands: [{ atMs: 700, do: 'crash', node: 'leader' }] };

/** Creates a run that contains every possible message outcome. */
async function createRunWithEveryFate(): Promise<Session> {
  const session = await createTestSession({
    ...CRASH_AND_PARTITION_SCENARIO,
    commands: [
      ...(CRASH_AND_PARTITION_SCENARIO.commands ?? []),
      { atMs: 3200, do: 'pause', node: 'follower', forMs: 400 },
      { atMs: 3700, do: 'block', types: ['AppendEntriesReply'] },
      { atMs: 3800, do: 'unblock', types: ['AppendEntriesReply'] },
      { atMs: 4500, do: 'pause', node: 'follower' },
    ],
  });
  session.seekUs(4_200_000);
  while (session.flights().length === 0) session.stepForward();
  session.act({ do: 'drop', message: session.flights()[0]?.name ?? '' });
  session.seekUs(4_700_000);
  while (!session.flights().some(({ waiting }) => waiting)) session.stepForward();
  while (!session.flights().some(({ waiting }) => !waiting)) session.stepForward();
  return session;
}

describe('arrows', () => {
  it('run from send to end, and reach the lane only if the message does', async () => {
    const run = await createRunWithEveryFate();
    const seen = new Set<string>();
    const queued = new Set<number>();
    for (let event = 0; event < run.trace.length; event++)
      if (run.trace.kind(event) === 'arrive') queued.add(run.trace.messageOf(event));
    for (let fromUs = 0; fromUs < run.frontier.us; fromUs += 250_000) {
      const { plot, arrows } = build(run, fromUs, 400_000);
      for (const arrow of arrows) {
        const { from, to, sentUs, fate, endedUs } = run.trace.sent(arrow.sent);
        seen.add(fate);
        expect(arrow).toMatchObject({ fate, start: { x: plot.getX(sentUs), y: plot.getY(from) } });
        if (fate === 'delivered' || fate === 'waiting')
          expect(arrow.end.y).toBeCloseTo(plot.getY(to));
        else expect(Math.abs(arrow.end.y - plot.getY(to))).toBeGreaterThan(1);
        expect(arrow.handledX).toBe(plot.getX(endedUs < 0 ? run.frontier.us : endedUs));
        expect(arrow.end.x).toBeLessThanOrEqual(arrow.handledX);
        if (!queued.has(arrow.sent)) expect(arrow.end.x).toBe(arrow.handledX);
      }
    }
    expect(seen).toEqual(
      new Set(['delivered', 'lost', 'cut', 'crashed', 'blocked', 'byHand', 'waiting', 'flying']),
    );
  });

  it('include every message in the window', async () => {
    const run = await createRunWithEveryFate();
    for (let fromUs = 0; fromUs < 5_000_000; fromUs += 173_000) {
      for (const spanUs of [1000, 60_000, 900_000]) {
        const expected: number[] = [];
        for (let sent = 0; sent < run.trace.sends; sent++) {
          const { sentUs, endedUs } = run.trace.sent(sent);
          if (sentUs <= fromUs + spanUs && (endedUs < 0 || endedUs >= fromUs)) expected.push(sent);
        }
        expect(build(run, fromUs, spanUs).arrows.map(({ sent }) => sent)).toEqual(expected);
      }
    }
  });

  it('become histograms when there are too many, while key event markers remain', async () => {
    const run = await runUntil(3000, {
      nodes: 9,
      params: { heartbeatMs: 5, electionTimeoutMs: [150, 300] },
      commands: [{ atMs: 1500, do: 'crash', node: 'leader' }],
    });
    const { plot, arrows, lines, symbols } = build(run, 0, 3_000_000);
    expect(run.trace.sends).toBeGreaterThan(MAX_ARROWS);
    expect(arrows).toEqual([]);
    const traffic = lines.filter(({ kind }) => kind === 'traffic');
    expect(new Set(traffic.map(({ from }) => from.y)).size).toBe(9);
    const ofCrashed = traffic.filter(
      ({ from }) => from.y === plot.getY(run.leadershipPeriods[0]!.leader),
    );
    expect(Math.abs(ofCrashed.at(-1)!.from.x - plot.getX(1_500_000))).toBeLessThan(5);
    const always = getKeyEventMarkers(run).filter((marker) => marker.always);
    expect(always.length).toBeGreaterThan(2);
    for (const { us, kind } of always)
      expect(
        symbols.some((one) => one.kind === kind && Math.abs(one.x - plot.getX(us)) <= 40),
      ).toBe(true);
    expect(build(run, 1_490_000, 60_000).arrows.length).toBeGreaterThan(20);
  });
});

it('draws only deadlines beyond the simulated time', async () => {
  const run = await runUntil(400, { seed: '5' });
  while (run.flights().length < 2) run.stepForward();
  const { plot, arrows, lanes, dots, bars } = build(run, 200_000, 400_000);
  const edge = plot.getX(run.frontier.us) + 0.001;
  expect(arrows.some(({ fate }) => fate === 'flying')).toBe(true);
  const ends = [
    ...arrows.map(({ handledX }) => handledX),
    ...lanes.flatMap(({ spans }) => spans.map(({ y2 }) => y2)),
    ...dots.map(({ x }) => x),
    ...bars.map(({ x, w }) => x + w),
  ];
  expect(Math.max(...ends)).toBeLessThan(edge);
  expect(bars.filter(({ kind, dueX }) => kind === 'running' && dueX > edge)).toHaveLength(4);
});

describe('timeouts', () => {
  it.each(['raft', 'bully', 'ring', 'paxos', 'omega', 'zookeeper-fle', 'chubby', 'etcd'])(
    'of %s agree with the trace, and with the timers that each node has set',
    async (algorithm) => {
      const run = await runUntil(9000, {
        algorithm,
        ...(algorithm === 'paxos' && { params: { variant: 'multi' } }),
        seed: '8',
        commands: [
          { atMs: 2100, do: 'crash', node: 'leader' },
          { atMs: 2200, do: 'pause', node: 'any', forMs: 900 },
          { atMs: 4000, do: 'restart', node: 'crashed' },
        ],
      });
      const timeouts = listTimeouts(run, 1_000_000, 9_000_000);
      const format = (node: string | null, timer: Partial<TimerView> | null, us: number): string =>
        [node, timer?.part, timer?.name, timer?.key, us].join();
      const firings = new Set<string>();
      for (let event = 0; event < run.trace.length; event++) {
        const { actor, timer, us } = run.trace.event(event);
        if (timer !== null) firings.add(format(actor, timer, us));
      }
      expect(timeouts.length).toBeGreaterThan(5);
      for (const one of timeouts)
        if (one.end !== 'running' && one.end !== 'canceled')
          expect(firings).toContain(format(one.node, one, one.endUs));
      for (let us = 1_000_001; us < 9_000_000; us += 37_003) {
        run.seekUs(us);
        for (const node of run.world.ids) {
          const { timers } = run.world.node(node);
          const listed = timeouts
            .filter((one) => one.node === node && one.setUs <= us && us < one.endUs)
            .map(({ part, name, key, setUs, dueUs }) => ({ part, name, key, setUs, dueUs }));
          expect(timers).toEqual(expect.arrayContaining(listed));
          const counted = timers.filter(({ name }) => run.algorithm.presentation.waits[name]?.arc);
          expect(listed).toEqual(expect.arrayContaining(counted));
        }
      }
    },
  );

  it.each([10, 0.1])('show the whole race of a failover with a delay of %d ms', async (delayMs) => {
    const run = await runUntil(1300, { ...FAILOVER, seed: '3', network: { delayMs } });
    const { fromUs, spanUs } = getTimelineWindow(run);
    const { plot, bars, lines } = build(run, fromUs, spanUs);
    run.seekUs(780_000);
    const timers = run.world.ids
      .flatMap((node) => run.world.node(node).timers.map((timer) => ({ node, ...timer })))
      .toSorted((a, b) => a.dueUs - b.dueUs);
    const race = bars.filter(({ kind }) => kind !== 'routine').toSorted((a, b) => a.dueX - b.dueX);
    expect(race.map(({ kind }) => kind)).toEqual(['expired', 'running', 'running', 'running']);
    race.forEach(({ x, y, dueX }, at) => {
      const { node, setUs, dueUs } = timers[at]!;
      expect([x, dueX]).toEqual([plot.getX(setUs), plot.getX(dueUs)]);
      expect(y - plot.getY(node)).toBeCloseTo(race[0]!.y - plot.getY(timers[0]!.node));
      expect(x).toBeGreaterThan(plot.x);
      expect(dueX).toBeLessThan(plot.x + plot.w);
    });
    expect(lines.filter(({ kind }) => kind === 'first').map(({ from }) => from.x)).toEqual([
      race[0]!.dueX,
    ]);
  });

  it('expire in Bully after the messages of their last instant, beside those that an OK canceled', async () => {
    const run = await runUntil(3000, {
      ...FAILOVER,
      algorithm: 'bully',
      initial: { leader: 'n5' },
    });
    const waits = listTimeouts(run, 700_000, 3_000_000).filter(({ name }) => name === 'okWait');
    const expired = waits.filter(({ end }) => end === 'expired');
    expect(expired).toMatchObject([{ node: 'n4', isFirst: true, endUs: expired[0]!.dueUs }]);
    expect(waits.some(({ end, isInRace }) => end === 'canceled' && isInRace)).toBe(true);
  });

  it('win no race if a command forces them', async () => {
    const run = await runUntil(200, { commands: [{ atMs: 60, do: 'timeout', node: 'n2' }] });
    const { plot, bars, lines, texts } = build(run, 0, 150_000);
    const x = plot.getX(60_000);
    expect(bars.filter(({ kind }) => kind !== 'routine')).toMatchObject([{ dueX: x, firedX: x }]);
    expect(lines.filter(({ kind }) => kind === 'first')).toEqual([]);
    expect(texts.map(({ text }) => text)).toContain('election timer, forced');
  });

  it('fire after their deadline in a paused node', async () => {
    const run = await runUntil(700, {
      nodes: 1,
      commands: [{ atMs: 10, do: 'pause', node: 'n1', forMs: 590 }],
    });
    const { plot, bars, lines } = build(run, 0, 650_000);
    const [bar] = bars;
    expect(bar!.firedX).toBe(plot.getX(600_000));
    expect(bar!.x + bar!.w).toBeLessThan(plot.getX(300_001));
    expect(lines.filter(({ kind }) => kind === 'paused')).toMatchObject([
      { from: { x: plot.getX(10_000) }, to: { x: bar!.firedX } },
    ]);
  });
});

describe('labels', () => {
  it('name the terms and count the messages of an election', async () => {
    const run = await runUntil(1300, { ...FAILOVER, seed: '3' });
    const { fromUs, spanUs } = getTimelineWindow(run);
    const { texts } = build(run, fromUs, spanUs);
    const list = (wanted: string): string[] =>
      texts.flatMap(({ kind, text }) => (kind === wanted ? text : []));
    expect(list('initial')).toEqual(Array(5).fill('term 1'));
    expect(list('term')).toEqual(Array(4).fill('term 2'));
    expect(list('message')).toEqual(['4 × RequestVote', '3 × RequestVoteReply']);
  });

  it('never overlap, and stay in the picture', async () => {
    const run = await createRunWithEveryFate();
    let seen = 0;
    for (let fromUs = 0; fromUs < 4_500_000; fromUs += 90_000) {
      const boxes = build(run, fromUs, 250_000).texts.map(({ kind, text, x, y }) => {
        const w = estimateTextWidth(text, 13);
        const isRightAligned = ['name', 'leader', 'down', 'initial'].includes(kind);
        const left = kind === 'message' || kind === 'tick' ? x - w / 2 : isRightAligned ? x - w : x;
        if (kind === 'message' || kind === 'term') seen++;
        return { text, x: left, y: y - 6.5, w, h: 13 };
      });
      boxes.forEach((box, at) => {
        expect(box.x >= 0 && box.x + box.w <= 1200, box.text).toBe(true);
        expect(
          boxes.slice(at + 1).filter((other) => doBoxesOverlap(box, other)),
          box.text,
        ).toEqual([]);
      });
    }
    expect(seen).toBeGreaterThan(75);
  });
});
