/**
 * Tests that each drawn message points toward its receiver, overlaps nothing, and keeps its
 * appearance in flight.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { isNotableMessage } from '../../narration/key-events/notableEvents';
import type { Session } from '../../session/types';
import { buildStageScene, createStageSceneCache } from '../buildScene';
import { getSceneBoundingBoxes } from '../testing/boundingBoxes';
import { distanceToBox, getOverlapArea } from '../geometry';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';
import type { MessageDrawingData, NodeDrawingData, StageScene, StageViewOptions } from '../types';

/** All tests share one cache, just as consecutive frames do in the app. */
const cache = createStageSceneCache();

const DESKTOP = { width: 920, height: 530 } as const;
const PHONE = { width: 390, height: 390 } as const;

/**
 * Creates display options with the real English texts, so that message labels have realistic
 * widths.
 */
function createTranslatedView(
  session: Session,
  more: Partial<StageViewOptions> = {},
): StageViewOptions {
  const texts = session.algorithm.presentation.texts.en;
  return createTestViewOptions({ words: (key) => texts[key] ?? key, ...more });
}

function getNode(scene: StageScene, id: string): NodeDrawingData {
  const node = scene.nodes.find((one) => one.id === id);
  if (node === undefined) throw new Error(`no node ${id}`);
  return node;
}

/**
 * Runs a leader crash and the following election, and returns sample times at which messages are in
 * flight.
 */
async function runElection(
  algorithm: string,
  nodes: number,
  seed: string,
): Promise<{ readonly session: Session; readonly instants: readonly number[] }> {
  const session = await createTestSession({
    algorithm,
    nodes,
    seed,
    ...(nodes > 9 && { initial: { leader: `n${nodes}` } }),
    commands: [{ atMs: 700, do: 'crash', node: 'leader' }],
  });
  session.seekUs(3_000_000);
  const instants = new Set<number>();
  for (let index = 0; index < session.trace.sends; index++) {
    const { sentUs } = session.trace.sent(index);
    for (const later of [0, 3100, 6700, 9900]) instants.add(sentUs + later);
  }
  return { session, instants: [...instants].sort((a, b) => a - b) };
}

function sample<T>(list: readonly T[], count: number): readonly T[] {
  const step = Math.max(1, Math.floor(list.length / count));
  return list.filter((_, index) => index % step === 0);
}

describe('message direction', () => {
  it.each([
    ['around the circle', {}],
    ['after dragging', { n1: [0.3, 0.7], n3: [0.62, 0.18], n4: [0.15, 0.5] }],
    [
      'in a row',
      { n1: [0.2, 0.3], n2: [0.5, 0.3], n3: [0.8, 0.3], n4: [0.2, 0.8], n5: [0.8, 0.8] },
    ],
  ] as const)('points from sender to receiver with nodes %s', async (_, positions) => {
    const pairs = new Set<string>();
    for (const seed of ['1', '2', '3', '4']) {
      const session = await createTestSession({ seed, params: { electionTimeoutMs: [150, 160] } });
      session.seekUs(400_000);
      for (let us = 140_000; us < 400_000; us += 3000) {
        session.seekUs(us);
        const scene = buildStageScene(
          session,
          createTranslatedView(session, { positions, messages: 'all' }),
          cache,
        );
        for (const mark of scene.messages) {
          const from = getNode(scene, mark.from);
          const to = getNode(scene, mark.to);
          pairs.add(`${mark.from}>${mark.to}`);
          expect(mark.angle).toBeCloseTo(Math.atan2(to.y - from.y, to.x - from.x), 9);
          // The message's line must run from the sender to the receiver and pass through the drawn
          // message.
          const lineAngle = Math.atan2(mark.meets.y - mark.leaves.y, mark.meets.x - mark.leaves.x);
          expect(Math.cos(lineAngle - mark.angle)).toBeCloseTo(1, 6);
          expect(Math.hypot(mark.leaves.x - from.x, mark.leaves.y - from.y)).toBeLessThan(56);
          expect(Math.hypot(mark.meets.x - to.x, mark.meets.y - to.y)).toBeLessThan(56);
          const [sin, cos] = [Math.sin(mark.angle), Math.cos(mark.angle)];
          const across = (mark.x - mark.leaves.x) * sin - (mark.y - mark.leaves.y) * cos;
          expect(2 * Math.abs(across)).toBeLessThan(
            Math.abs(mark.w * sin) + Math.abs(mark.h * cos) + 1,
          );
        }
      }
    }
    expect(pairs.size).toBeGreaterThan(12);
  });

  it('keeps pills in opposite directions on a link from overlapping', async () => {
    let oncomingPairs = 0;
    for (const seed of ['1', '2', '3', '5', '8']) {
      const session = await createTestSession({ seed, params: { electionTimeoutMs: [150, 152] } });
      for (let us = 150_000; us < 175_000; us += 400) {
        session.seekUs(us);
        const pills = buildStageScene(
          session,
          createTranslatedView(session),
          cache,
        ).messages.filter(isPill);
        for (const one of pills) {
          for (const other of pills) {
            if (one.from !== other.to || one.to !== other.from) continue;
            oncomingPairs++;
            expect(overlapsPill(one, other), `${one.name} and ${other.name} at ${us}`).toBe(false);
          }
        }
      }
    }
    expect(oncomingPairs).toBeGreaterThan(50);
  });
});

function isPill(mark: MessageDrawingData): boolean {
  return mark.form === 'pill';
}

function getBox(mark: MessageDrawingData): { x: number; y: number; w: number; h: number } {
  return { x: mark.x - mark.w / 2, y: mark.y - mark.h / 2, w: mark.w, h: mark.h };
}

/** True if two pills overlap by more than a corner. */
function overlapsPill(one: MessageDrawingData, other: MessageDrawingData): boolean {
  const a = getBox(one);
  const b = getBox(other);
  const x = Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x);
  const y = Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y);
  return x > 8 && y > 5;
}

/** Lists every message label that is clipped or that covers a node or another label. */
function findOverlaps(scene: StageScene): readonly string[] {
  const faults: string[] = [];
  const { boxes } = getSceneBoundingBoxes(scene);
  const words = boxes.filter(({ what }) => what !== 'node' && what !== 'pill');
  const pills = scene.messages.filter(isPill);
  pills.forEach((mark, index) => {
    const box = getBox(mark);
    for (const node of scene.nodes) {
      if (distanceToBox(node, box) < node.radius) faults.push(`${mark.name} over ${node.id}`);
    }
    for (const word of words) {
      if (getOverlapArea(word, box) > 0.5)
        faults.push(`${mark.name} over the ${word.what} of ${word.of}`);
    }
    for (const other of pills.slice(index + 1)) {
      if (overlapsPill(mark, other)) faults.push(`${mark.name} over ${other.name}`);
    }
    if (box.x < 0 || box.y < 0 || box.x + box.w > scene.width || box.y + box.h > scene.height) {
      faults.push(`${mark.name} out of sight`);
    }
  });
  return faults;
}

describe('message overlaps', () => {
  it.each([2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15])(
    'covers no node, label or other message with %i nodes',
    async (nodes) => {
      let pills = 0;
      for (const algorithm of ['raft', 'bully']) {
        const { session, instants } = await runElection(algorithm, nodes, '2');
        // Loop over the screen sizes outermost, so that node and message layouts are computed once
        // per size, as in the app.
        for (const size of [DESKTOP, PHONE]) {
          for (const messages of ['focus', 'all'] as const) {
            for (const us of sample(instants, 24)) {
              session.seekUs(us);
              const scene = buildStageScene(
                session,
                createTranslatedView(session, { ...size, messages }),
                cache,
              );
              pills += scene.messages.filter(isPill).length;
              expect(
                findOverlaps(scene),
                `${algorithm} at ${us}, ${size.width}, ${messages}`,
              ).toEqual([]);
            }
          }
        }
      }
      expect(pills).toBeGreaterThan(20);
    },
    20_000,
  );
});

const RANK = { pill: 0, dot: 1, tick: 2 } as const;

describe('message display form', () => {
  it.each([
    ['raft', 5],
    ['bully', 5],
    ['bully', 9],
    ['raft', 12],
  ] as const)(
    'stays the same in flight unless more messages are sent: %s, %i nodes',
    async (algorithm, nodes) => {
      const { session, instants } = await runElection(algorithm, nodes, '3');
      for (const size of [DESKTOP, PHONE]) {
        const last = new Map<number, { rank: number; w: number; h: number; sends: number }>();
        let comparisons = 0;
        for (const us of sample(instants, 300)) {
          session.seekUs(us);
          const { event } = session.playhead;
          const sends =
            event < session.trace.length ? session.trace.event(event).sends[0] : Infinity;
          for (const mark of buildStageScene(session, createTranslatedView(session, size), cache)
            .messages) {
            const rank = RANK[mark.form];
            const before = last.get(mark.sent);
            if (before !== undefined && rank < 2 && before.rank < 2) {
              comparisons++;
              expect(rank).toBeGreaterThanOrEqual(before.rank);
              expect(mark.h).toBeLessThanOrEqual(before.h);
              if (before.sends === sends)
                expect({ rank, w: mark.w }).toMatchObject({ rank: before.rank, w: before.w });
            }
            last.set(mark.sent, { rank, w: mark.w, h: mark.h, sends });
          }
        }
        expect(comparisons).toBeGreaterThan(30);
      }
    },
    20_000,
  );

  it('is a full label in a five-node election and a dot in a message storm', async () => {
    const { session, instants } = await runElection('raft', 5, '3');
    let words = 0;
    let all = 0;
    for (const us of instants) {
      session.seekUs(us);
      for (const mark of buildStageScene(session, createTranslatedView(session), cache).messages) {
        if (mark.form === 'tick') continue;
        // Check only RequestVote, because the longer name RequestVoteReply is abbreviated at this
        // screen size.
        if (session.message(mark.sent).type !== 'RequestVote') continue;
        all++;
        if (mark.text === 'RequestVote') words++;
      }
    }
    expect(words / all).toBeGreaterThan(0.7);
    const storm = await runElection('bully', 15, '3');
    let dots = 0;
    for (const us of sample(storm.instants, 60)) {
      storm.session.seekUs(us);
      const scene = buildStageScene(storm.session, createTranslatedView(storm.session), cache);
      if (scene.shownCount <= 60) continue;
      dots++;
      expect(scene.messages.every((mark) => mark.form !== 'pill')).toBe(true);
    }
    expect(dots).toBeGreaterThan(3);
  });

  it.each([5, 8, 12, 25])(
    'keeps the ID that a message carries around a ring of %i',
    async (nodes) => {
      const session = await createTestSession({
        algorithm: 'ring',
        nodes,
        network: { delayMs: 10 },
      });
      session.seekUs(5000);
      for (const size of [DESKTOP, { width: 680, height: 380, present: true }]) {
        const { messages } = buildStageScene(session, createTranslatedView(session, size));
        expect(messages.map(({ text }) => `n${/\d+/.exec(text)?.[0]}`)).toEqual(session.world.ids);
      }
    },
  );

  it('moves smoothly, without jumps between frames', async () => {
    const { session, instants } = await runElection('bully', 5, '3');
    const from = instants[Math.floor(instants.length / 2)] as number;
    const last = new Map<number, MessageDrawingData>();
    for (let us = from; us < from + 120_000; us += 200) {
      session.seekUs(us);
      for (const mark of buildStageScene(session, createTranslatedView(session), cache).messages) {
        const before = last.get(mark.sent);
        if (before?.w === mark.w && before.form === mark.form) {
          expect(Math.hypot(mark.x - before.x, mark.y - before.y)).toBeLessThan(25);
        }
        last.set(mark.sent, mark);
      }
    }
    expect(last.size).toBeGreaterThan(5);
  });
});

describe('message counts', () => {
  it('agree with narration on which messages are significant', async () => {
    const { session, instants } = await runElection('bully', 5, '1');
    let shown = 0;
    let quiet = 0;
    for (const us of sample(instants, 120)) {
      session.seekUs(us);
      const flights = session.flights();
      const significantCount = flights.filter((flight) => isNotableMessage(session, flight)).length;
      const scene = buildStageScene(session, createTranslatedView(session), cache);
      expect(scene.shownCount).toBe(significantCount);
      expect(scene.messages.filter((mark) => mark.form !== 'tick')).toHaveLength(significantCount);
      const all = buildStageScene(
        session,
        createTranslatedView(session, { messages: 'all' }),
        cache,
      );
      expect(all.shownCount).toBe(flights.length);
      shown += significantCount;
      quiet += flights.length - significantCount;
    }
    expect(Math.min(shown, quiet)).toBeGreaterThan(10);
  });
});

describe('duplicated message', () => {
  it('is marked as a copy', async () => {
    const session = await createTestSession({ network: { duplicate: 0.5 } });
    let copies = 0;
    for (let us = 100_000; us < 300_000; us += 5000) {
      session.seekUs(us);
      for (const mark of buildStageScene(
        session,
        createTranslatedView(session, { messages: 'all' }),
        cache,
      ).messages) {
        expect(mark.copy).toBe(/#\d+b$/.test(mark.name));
        if (mark.copy) copies++;
      }
    }
    expect(copies).toBeGreaterThan(5);
  });
});
