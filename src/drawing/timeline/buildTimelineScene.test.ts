/**
 * Tests that the timeline matches the trace and shows nothing beyond the simulated time. Also
 * covers label overlaps and markers.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../scenario/types';
import type { Session } from '../../session/types';
import { estimateTextWidth } from '../fontMetrics';
import {
  buildTimelineScene,
  MAX_TIMELINE_MESSAGE_LINES,
  timeToTimelineX,
  timelineLaneToY,
} from './buildTimelineScene';
import type { TimelineViewOptions, MessageLineEnd } from './types';
import { KEY_EVENT_KINDS, isEventSymbolAlwaysShown } from '../../narration/key-events/keyEvent';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import { CRASH_AND_PARTITION_SCENARIO, createTestSession } from '../testing/fixtures';

function createView(fromUs: number, spanUs: number): TimelineViewOptions {
  return {
    window: { fromUs, spanUs },
    width: 1200,
    height: 400,
    axis: (us) => `${us / 1000} ms`,
    attempt: (attempt) => `term ${attempt}`,
  };
}

const LINE_ENDS_BY_FATE: { readonly [fate: string]: readonly MessageLineEnd[] } = {
  delivered: ['delivered'],
  lost: ['lost'],
  cut: ['partition', 'down'],
  crashed: ['down'],
  blocked: ['blocked'],
  byHand: ['byHand'],
  waiting: ['waiting'],
  flying: ['flying'],
};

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

describe('message lines', () => {
  it('run from send to end, with the icon for their outcome', async () => {
    const run = await createRunWithEveryFate();
    const seen = new Set<string>();
    const queued = new Set<number>();
    for (let event = 0; event < run.trace.length; event++)
      if (run.trace.kind(event) === 'arrive') queued.add(run.trace.messageOf(event));
    for (let fromUs = 0; fromUs < run.frontier.us; fromUs += 250_000) {
      const scene = buildTimelineScene(run, createView(fromUs, 400_000));
      const { plot } = scene;
      for (const line of scene.lines) {
        const { from, to, sentUs, fate, endedUs } = run.trace.sent(line.sent);
        seen.add(fate);
        const [a, b] = [from, to].map((id) => timelineLaneToY(plot, run.world.ids.indexOf(id)));
        expect(line.x1).toBeCloseTo(timeToTimelineX(plot, sentUs), 3);
        expect(line.y1).toBeCloseTo(a ?? NaN, 3);
        expect(LINE_ENDS_BY_FATE[fate], fate).toContain(line.end);
        const arrives = line.end === 'delivered' || line.end === 'waiting';
        if (arrives) expect(line.y2).toBeCloseTo(b ?? NaN, 3);
        else expect(Math.abs(line.y2 - (b ?? NaN))).toBeGreaterThan(1);
        const overUs = endedUs < 0 ? run.frontier.us : endedUs;
        expect(line.waitsX).toBeCloseTo(timeToTimelineX(plot, overUs), 3);
        expect(line.x2).toBeLessThanOrEqual(line.waitsX + 0.001);
        if (!queued.has(line.sent)) expect(line.x2).toBeCloseTo(line.waitsX, 3);
      }
    }
    for (const fate of Object.keys(LINE_ENDS_BY_FATE)) expect(seen, fate).toContain(fate);
  });

  it('include every message in the window', async () => {
    const run = await createRunWithEveryFate();
    for (let fromUs = 0; fromUs < 5_000_000; fromUs += 173_000) {
      for (const spanUs of [1000, 60_000, 900_000]) {
        const { lines } = buildTimelineScene(run, createView(fromUs, spanUs));
        const expected: number[] = [];
        for (let sent = 0; sent < run.trace.sends; sent++) {
          const { sentUs, endedUs } = run.trace.sent(sent);
          if (sentUs <= fromUs + spanUs && (endedUs < 0 || endedUs >= fromUs)) expected.push(sent);
        }
        expect(lines.map(({ sent }) => sent)).toEqual(expected);
      }
    }
  });

  it('never extend beyond the simulated time', async () => {
    const run = await createTestSession({ seed: '5' });
    run.seekUs(400_000);
    while (run.flights().length < 2) run.stepForward();
    const scene = buildTimelineScene(run, createView(200_000, 400_000));
    const edge = timeToTimelineX(scene.plot, run.frontier.us) + 0.001;
    expect(scene.lines.some(({ end }) => end === 'flying')).toBe(true);
    for (const { x2, waitsX } of scene.lines) expect(Math.max(x2, waitsX)).toBeLessThan(edge);
    for (const { x1, x2 } of scene.spans) expect(Math.max(x1, x2)).toBeLessThan(edge);
    for (const { x } of scene.dots) expect(x).toBeLessThan(edge);
  });

  it('become histograms when there are too many, while key event markers remain', async () => {
    const busy: Partial<Scenario> = {
      nodes: 9,
      params: { heartbeatMs: 5, electionTimeoutMs: [150, 300] },
      commands: [{ atMs: 1500, do: 'crash', node: 'leader' }],
    };
    const run = await createTestSession(busy);
    run.seekUs(3_000_000);
    const scene = buildTimelineScene(run, createView(0, 3_000_000));
    expect(run.trace.sends).toBeGreaterThan(MAX_TIMELINE_MESSAGE_LINES);
    expect(scene.lines).toEqual([]);
    expect(scene.bands).toHaveLength(9);
    const always = getKeyEvents(run).all.filter(isEventSymbolAlwaysShown);
    const drawn = scene.marks.map(({ x, sign }) => [x, sign]);
    expect(always.length).toBeGreaterThan(2);
    for (const { us, kind } of always)
      expect(drawn).toContainEqual([timeToTimelineX(scene.plot, us), KEY_EVENT_KINDS[kind].symbol]);
    const near = buildTimelineScene(run, createView(1_490_000, 60_000));
    expect(near.bands).toEqual([]);
    expect(near.lines.length).toBeGreaterThan(20);
  });
});

describe('timeline labels', () => {
  it('never overlap', async () => {
    const run = await createRunWithEveryFate();
    let seen = 0;
    for (let fromUs = 0; fromUs < 4_500_000; fromUs += 90_000) {
      const view = createView(fromUs, 250_000);
      const { words, names, ticks } = buildTimelineScene(run, view);
      const boxes = words.map(({ text, x, y, align }) => {
        const width = estimateTextWidth(text, 13);
        const left = align === 'center' ? x - width / 2 : x;
        return { text, left, right: left + width, top: y - 8, bottom: y + 8 };
      });
      seen += boxes.length;
      boxes.forEach((a, at) => {
        for (const b of boxes.slice(at + 1)) {
          const apart =
            a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top;
          expect(apart, `${a.text} and ${b.text} at ${fromUs}`).toBe(true);
        }
      });
      names.forEach((a, at) => {
        for (const b of names.slice(at + 1)) expect(Math.abs(a.y - b.y)).toBeGreaterThan(14);
      });
      ticks.forEach(({ x, text }, at) => {
        const next = ticks[at + 1];
        if (next === undefined) return;
        const room = (estimateTextWidth(text, 13) + estimateTextWidth(next.text, 13)) / 2;
        expect(next.x - x).toBeGreaterThan(room);
      });
    }
    expect(seen).toBeGreaterThan(75);
  });
});
