/**
 * Tests that each kind of dropped message gets the right icon, at the right place and time, whether
 * playing forward or backward.
 *
 * @module-tag full
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { getMessageAnchor } from './messageRoutes';
import type { SentMessageRecord } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import type { Session } from '../../session/types';
import { getDropMarkDurationUs } from './messageDropMarks';
import { buildStageScene, createStageSceneCache } from '../buildScene';
import { doesSegmentIntersectBox } from '../geometry';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';
import type { MessageDropMark, MessageDrawingData, Point, StageScene } from '../types';

/** All tests share one cache, just as consecutive frames do in the app. */
const cache = createStageSceneCache();

const VIEW = createTestViewOptions({ messages: 'all' });

function getSentMessages(session: Session): readonly SentMessageRecord[] {
  return Array.from({ length: session.trace.sends }, (_, index) => session.trace.sent(index));
}

function buildSceneAt(session: Session, us: number): StageScene {
  session.seekUs(us);
  return buildStageScene(session, VIEW, cache);
}

function findDropMark(scene: StageScene, sent: SentMessageRecord): MessageDropMark | undefined {
  return scene.breaks.find((one) => one.sent === sent.index);
}

function findMessageMark(
  scene: StageScene,
  sent: SentMessageRecord,
): MessageDrawingData | undefined {
  return scene.messages.find((one) => one.sent === sent.index);
}

function distanceBetween(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

function getNode(scene: StageScene, id: string): Point & { readonly radius: number } {
  const node = scene.nodes.find((one) => one.id === id);
  if (node === undefined) throw new Error(`no node ${id}`);
  return node;
}

async function runUntil(scenario: Partial<Scenario>, untilUs: number): Promise<Session> {
  const session = await createTestSession(scenario);
  session.seekUs(untilUs);
  return session;
}

/** Slow links, so that partitions start and heal while messages are in flight. */
const SLOW: Partial<Scenario> = {
  params: { electionTimeoutMs: [400, 600], heartbeatMs: 50 },
  network: { delayMs: [80, 120] },
  initial: { leader: 'n1' },
};
const CUT = { atMs: 600, do: 'partition', groups: [['n1', 'n2'], ['rest']] } as const;

describe('message on a cut link', () => {
  let session: Session;
  let cut: readonly SentMessageRecord[];
  beforeAll(async () => {
    session = await runUntil({ ...SLOW, commands: [CUT] }, 1_000_000);
    cut = getSentMessages(session).filter((sent) => sent.fate === 'cut');
    expect(cut.length).toBeGreaterThan(10);
  });

  it('is dropped at the partition when due, or at the receiver if it had already passed', () => {
    let atPartition = 0;
    let atRim = 0;
    for (const sent of cut) {
      const before = buildSceneAt(session, sent.endedUs - 1);
      const mark = findMessageMark(before, sent)!;
      expect(findDropMark(before, sent)).toBeUndefined();
      const after = buildSceneAt(session, sent.endedUs);
      const drop = findDropMark(after, sent)!;
      expect(findMessageMark(after, sent)).toBeUndefined();
      expect(drop.age).toBe(0);
      const receiver = getNode(after, sent.to);
      if (drop.kind === 'partition') {
        atPartition++;
        expect(mark.held).toBe(true);
        expect(distanceBetween(drop, mark)).toBeLessThan(70);
        expect(distanceBetween(drop, receiver)).toBeGreaterThan(receiver.radius * 1.5);
      } else {
        atRim++;
        expect(drop.kind).toBe('rim');
        expect(mark.held).toBe(false);
        expect(distanceBetween(drop, receiver)).toBeLessThan(receiver.radius * 1.6);
      }
    }
    expect(atPartition).toBeGreaterThan(5);
    expect(atRim).toBeGreaterThan(0);
  });

  it('never appears beyond the partition that blocks it', () => {
    for (const sent of cut.filter(({ sentUs }) => sentUs > 600_000)) {
      for (let us = sent.sentUs; us < sent.endedUs; us += 9000) {
        const scene = buildSceneAt(session, us);
        const mark = findMessageMark(scene, sent)!;
        for (const [a, b] of scene.partitionGap!.lines) {
          const side = (p: Point): number => (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x);
          expect(Math.sign(side(getMessageAnchor(mark)))).toBe(
            Math.sign(side(getNode(scene, sent.from))),
          );
        }
      }
    }
  });

  it('is drawn identically when playing forward and backward', () => {
    const times = cut.flatMap(({ sentUs, endedUs }) => [
      sentUs + 1,
      endedUs - 1,
      endedUs,
      endedUs + 4000,
    ]);
    const forward = times.map((us) => JSON.stringify(buildSceneAt(session, us)));
    const backward = [...times].reverse().map((us) => JSON.stringify(buildSceneAt(session, us)));
    expect(backward.reverse()).toEqual(forward);
  });

  it('continues and is delivered if the link heals in time', async () => {
    const healed = await runUntil(
      { ...SLOW, commands: [CUT, { atMs: 670, do: 'heal' }] },
      1_000_000,
    );
    const saved = getSentMessages(healed).filter(
      ({ from, to, sentUs, dueUs, fate }) =>
        fate === 'delivered' &&
        sentUs < 640_000 &&
        dueUs > 680_000 &&
        ['n1', 'n2'].includes(from) !== ['n1', 'n2'].includes(to),
    );
    expect(saved.length).toBeGreaterThan(2);
    for (const sent of saved) {
      let last = -1;
      for (let us = 671_000; us < sent.endedUs; us += 3000) {
        const scene = buildSceneAt(healed, us);
        const mark = findMessageMark(scene, sent)!;
        const traveled = distanceBetween(mark, getNode(scene, sent.from));
        expect(mark.held).toBe(false);
        expect(traveled).toBeGreaterThanOrEqual(last);
        last = traveled;
      }
      const end = buildSceneAt(healed, sent.endedUs - 1);
      expect(
        distanceBetween(findMessageMark(end, sent)!.meets, findMessageMark(end, sent)!),
      ).toBeLessThan(80);
      expect(findDropMark(buildSceneAt(healed, sent.endedUs), sent)).toBeUndefined();
    }
  });
});

describe('other message drops', () => {
  it('marks a random loss mid-link for a limited time', async () => {
    const session = await runUntil({ network: { loss: 0.3 } }, 1_500_000);
    const lost = getSentMessages(session).filter((sent) => sent.fate === 'lost');
    expect(lost.length).toBeGreaterThan(15);
    const durationUs = getDropMarkDurationUs(session);
    for (const sent of lost.slice(0, 15)) {
      const mark = findMessageMark(buildSceneAt(session, sent.endedUs - 1), sent)!;
      const scene = buildSceneAt(session, sent.endedUs);
      const drop = findDropMark(scene, sent)!;
      expect(drop.kind).toBe('loss');
      expect(distanceBetween(drop, getMessageAnchor(mark))).toBeLessThan(60);
      for (const end of [sent.from, sent.to]) {
        const node = getNode(scene, end);
        expect(distanceBetween(drop, node)).toBeGreaterThan(node.radius * 1.2);
      }
      expect(
        findDropMark(buildSceneAt(session, sent.endedUs + durationUs - 1), sent)?.age,
      ).toBeCloseTo(1, 2);
      expect(findDropMark(buildSceneAt(session, sent.endedUs + durationUs), sent)).toBeUndefined();
    }
  });

  it.each([
    ['crashed', 'rim', { do: 'crash', node: 'leader', atMs: 700 }],
    ['blocked', 'blocked', { do: 'block', types: ['AppendEntries'], atMs: 700 }],
  ] as const)("marks a message with fate %s at the receiver's rim", async (fate, kind, command) => {
    const session = await runUntil({ commands: [command] }, 1_100_000);
    const ended = getSentMessages(session).filter((sent) => sent.fate === fate);
    expect(ended.length).toBeGreaterThan(1);
    for (const sent of ended.slice(0, 8)) {
      const before = buildSceneAt(session, sent.endedUs - 1);
      expect(findDropMark(before, sent)).toBeUndefined();
      const scene = buildSceneAt(session, sent.endedUs);
      const drop = findDropMark(scene, sent)!;
      const receiver = getNode(scene, sent.to);
      expect(drop.kind).toBe(kind);
      expect(distanceBetween(drop, receiver)).toBeLessThan(receiver.radius * 1.6);
      expect(distanceBetween(drop, receiver)).toBeGreaterThan(receiver.radius);
    }
  });

  it('marks a manually dropped message at its last position', async () => {
    const session = await runUntil({ ...SLOW }, 400_000);
    const sent = getSentMessages(session).find(({ sentUs }) => sentUs > 200_000)!;
    const us = sent.sentUs + 20_000;
    const mark = findMessageMark(buildSceneAt(session, us), sent)!;
    session.act({ do: 'drop', message: sent.name });
    session.seekUs(us + 1);
    const drop = buildStageScene(session, VIEW, cache).breaks.find(
      (one) => one.sent === sent.index,
    )!;
    expect(drop.kind).toBe('loss');
    expect(distanceBetween(drop, mark)).toBeLessThan(60);
  });
});

describe('partition gap', () => {
  it.each([4, 5, 7, 9, 12])('covers no label with %i nodes', async (nodes) => {
    const session = await runUntil({ nodes, commands: [{ ...CUT, atMs: 300 }] }, 400_000);
    for (const size of [{}, { width: 390, height: 390 }]) {
      const scene = buildStageScene(session, createTestViewOptions(size), cache);
      const partitionGap = scene.partitionGap!;
      expect(partitionGap.width).toBeGreaterThanOrEqual(16);
      for (const node of scene.nodes) {
        const box = node.label?.box;
        if (box === undefined) continue;
        const hit = partitionGap.lines.some(([a, b]) => doesSegmentIntersectBox(a, b, box));
        expect(hit, `${nodes} nodes: the label of ${node.id}`).toBe(false);
      }
    }
  });

  it('shows the working direction of a one-way cut', async () => {
    const session = await runUntil(
      { commands: [{ atMs: 300, do: 'cut', from: 'n2', to: 'n4', oneWay: true }] },
      400_000,
    );
    const link = buildStageScene(session, VIEW, cache).links.find((one) => one.state === 'oneWay')!;
    expect([link.a, link.b]).toEqual(['n4', 'n2']);
    const [from, to] = [
      getNode(buildStageScene(session, VIEW, cache), 'n4'),
      getNode(buildStageScene(session, VIEW, cache), 'n2'),
    ];
    expect(distanceBetween(link.from, from)).toBeLessThan(distanceBetween(link.from, to));
  });
});
