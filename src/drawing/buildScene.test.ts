/**
 * Tests that the cluster view's drawing depends only on the run and the time, reveals no future
 * events, and has labels that suit the cluster's size.
 */
import { describe, expect, it } from 'vitest';
import { buildStageLegend } from './legend/buildLegend';
import type { Session } from '../session/types';
import { buildStageScene, createStageSceneCache } from './buildScene';
import {
  CRASH_AND_PARTITION_SCENARIO,
  createTestSession,
  createTestViewOptions,
} from './testing/fixtures';

/** All tests share one cache, just as consecutive frames do in the app. */
const cache = createStageSceneCache();

/** Returns times spread over a run, each shortly after an event so that messages are in flight. */
function sampleTimes(session: Session, untilUs: number, count: number): readonly number[] {
  session.seekUs(untilUs);
  const times = new Set<number>();
  for (let i = 0; i < count; i++) {
    const event = Math.floor((i * session.trace.length) / count);
    times.add(session.trace.timeUs(event) + 1500);
  }
  return [...times];
}

describe('buildScene', () => {
  it('returns the same scene when playing forward, backward or seeking', async () => {
    const walked = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    const jumped = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    const view = createTestViewOptions();
    const times = sampleTimes(walked, 3_500_000, 60);
    const snapshots = new Map<number, string>();
    walked.seekUs(0);
    for (const us of times) {
      walked.advanceTo(us, 1_000_000);
      snapshots.set(us, JSON.stringify(buildStageScene(walked, view, cache)));
    }
    for (const us of [...times].reverse()) {
      walked.seekUs(us);
      expect(JSON.stringify(buildStageScene(walked, view, cache))).toBe(snapshots.get(us));
    }
    for (const us of times.filter((_, index) => index % 7 === 3)) {
      jumped.seekUs(us);
      expect(JSON.stringify(buildStageScene(jumped, createTestViewOptions(), cache))).toBe(
        snapshots.get(us),
      );
    }
    expect(new Set(snapshots.values()).size).toBe(times.length);
  });

  it('does not modify the run', async () => {
    const session = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    session.seekUs(2_100_000);
    const hash = session.hashAt();
    buildStageScene(session, createTestViewOptions(), cache);
    buildStageScene(session, createTestViewOptions({ messages: 'all' }), cache);
    expect(session.hashAt()).toBe(hash);
  });

  it('draws a message normally until the moment it is lost', async () => {
    const session = await createTestSession({ network: { loss: 0.3 } });
    session.seekUs(2_000_000);
    const lost = Array.from({ length: session.trace.sends }, (_, i) =>
      session.trace.sent(i),
    ).filter((sent) => sent.fate === 'lost');
    expect(lost.length).toBeGreaterThan(20);
    const view = createTestViewOptions({ messages: 'all' });
    for (const sent of lost.slice(0, 20)) {
      const half = Math.floor((sent.sentUs + sent.endedUs) / 2);
      session.seekUs(half);
      const flight = session.flights().find((one) => one.sent === sent.index);
      const flying = buildStageScene(session, view, cache);
      const mark = flying.messages.find((one) => one.sent === sent.index);
      expect(flight).toBeDefined();
      expect(mark).toBeDefined();
      expect(flying.breaks.some((one) => one.sent === sent.index)).toBe(false);
      session.seekUs(sent.endedUs);
      const dropped = buildStageScene(session, view, cache);
      expect(dropped.messages.some((one) => one.sent === sent.index)).toBe(false);
      expect(dropped.breaks.find((one) => one.sent === sent.index)).toMatchObject({
        kind: 'loss',
        age: 0,
      });
    }
  });

  it('stops messages at a partition and drops them there when they are due', async () => {
    const session = await createTestSession({
      commands: [{ atMs: 600, do: 'partition', groups: [['n1', 'n2'], ['rest']] }],
    });
    session.seekUs(1_500_000);
    const cut = Array.from({ length: session.trace.sends }, (_, i) => session.trace.sent(i)).filter(
      (sent) => sent.fate === 'cut' && sent.sentUs > 600_000,
    );
    expect(cut.length).toBeGreaterThan(10);
    for (const sent of cut.slice(0, 10)) {
      session.seekUs(sent.endedUs - 1);
      const scene = buildStageScene(session, createTestViewOptions({ messages: 'all' }), cache);
      const mark = scene.messages.find((one) => one.sent === sent.index);
      expect(mark?.held).toBe(true);
      session.seekUs(sent.endedUs);
      const after = buildStageScene(session, createTestViewOptions(), cache);
      const dropped = after.breaks.find((one) => one.sent === sent.index);
      expect(dropped?.kind).toBe('partition');
      expect(Math.hypot(dropped!.x - mark!.x, dropped!.y - mark!.y)).toBeLessThan(90);
    }
  });

  it("drops a message to a crashed node at the node's rim", async () => {
    const session = await createTestSession({
      commands: [{ atMs: 700, do: 'crash', node: 'leader' }],
    });
    session.seekUs(1_200_000);
    const ended = Array.from({ length: session.trace.sends }, (_, i) => session.trace.sent(i)).find(
      (sent) => sent.fate === 'crashed',
    )!;
    session.seekUs(ended.endedUs);
    const scene = buildStageScene(session, createTestViewOptions(), cache);
    const mark = scene.breaks.find((one) => one.sent === ended.index)!;
    const node = scene.nodes.find((one) => one.id === ended.to)!;
    expect(mark.kind).toBe('rim');
    expect(Math.hypot(mark.x - node.x, mark.y - node.y)).toBeLessThan(node.radius * 1.6);
    expect(node).toMatchObject({
      glyph: 'crashed',
      seated: false,
      belief: null,
      ring: null,
    });
  });

  it('draws steady-state heartbeats as ticks', async () => {
    const session = await createTestSession();
    session.seekUs(1_000_000);
    const leader = session.world.leaderships[0]!;
    expect(leader).toBeDefined();
    const heartbeat = Array.from({ length: session.trace.sends }, (_, i) =>
      session.trace.sent(i),
    ).find((sent) => sent.from === leader.node && sent.sentUs > leader.sinceUs + 60_000)!;
    session.seekUs(heartbeat.sentUs + 1000);
    const focus = buildStageScene(session, createTestViewOptions(), cache);
    expect(focus.shownCount).toBe(0);
    expect(focus.messages.map((mark) => mark.form)).toEqual(['tick', 'tick', 'tick', 'tick']);
    const all = buildStageScene(session, createTestViewOptions({ messages: 'all' }), cache);
    expect(all.shownCount).toBe(4);
    expect(all.messages.every((mark) => mark.form === 'pill')).toBe(true);
  });

  it('fills the vote ring and replaces it with the crown on election', async () => {
    const session = await createTestSession();
    const voteCounts: number[] = [];
    while (session.world.leaderships.length === 0) {
      expect(session.stepForward()).toBe(true);
      for (const node of buildStageScene(session, createTestViewOptions(), cache).nodes) {
        if (node.ring?.kind !== 'voters') continue;
        expect(node.ring.segments).toHaveLength(5);
        expect(node.ring.need).toBe(3);
        expect(node.label?.tally).toEqual({
          unit: 'votes',
          have: node.ring.have,
          need: 3,
          total: 5,
        });
        voteCounts.push(node.ring.have);
      }
    }
    expect(voteCounts[0]).toBe(1);
    expect(Math.max(...voteCounts)).toBe(2);
    const seated = buildStageScene(session, createTestViewOptions(), cache).nodes.filter(
      (node) => node.seated,
    );
    expect(seated).toHaveLength(1);
    expect(seated[0]).toMatchObject({ glyph: 'crown', ring: null });
  });

  it('gives the next countdown to expire the shortest arc while there is no leader', async () => {
    const session = await createTestSession();
    session.seekUs(50_000);
    const scene = buildStageScene(session, createTestViewOptions(), cache);
    const rings = scene.nodes.map((node) => node.ring);
    expect(rings.every((ring) => ring?.kind === 'countdown' && ring.racing)).toBe(true);
    const shares = rings.map((ring) => (ring?.kind === 'countdown' ? ring.share : Infinity));
    const first = scene.nodes[shares.indexOf(Math.min(...shares))]!;
    const earliest = session.world.ids
      .map((id) => ({ id, dueUs: session.world.node(id).timers[0]!.dueUs }))
      .sort((a, b) => a.dueUs - b.dueUs)[0]!;
    expect(first.id).toBe(earliest.id);
  });

  it.each([
    [5, 'words', true],
    [9, 'words', true],
    [10, 'compact', false],
    [15, 'compact', false],
    [16, 'dots', false],
    [25, 'dots', false],
  ] as const)('uses the expected detail level for %i nodes', async (nodes, detail, idle) => {
    const session = await createTestSession({ nodes });
    session.seekUs(1_000_000);
    const scene = buildStageScene(session, createTestViewOptions({ selected: 'n2' }), cache);
    expect(scene.detail).toBe(detail);
    expect(scene.links.length > 0).toBe(idle);
    const named = scene.nodes.filter((node) => node.label !== null).map((node) => node.id);
    if (detail !== 'dots') expect(named).toHaveLength(nodes);
    else expect(named).toEqual(expect.arrayContaining(['n2', session.world.leaderships[0]!.node]));
  });

  it("shows Bully's answer window from its presentation", async () => {
    const session = await createTestSession({
      algorithm: 'bully',
      commands: [{ atMs: 3000, do: 'crash', node: 'leader' }],
    });
    session.seekUs(3_110_000);
    const scene = buildStageScene(session, createTestViewOptions(), cache);
    expect(scene.nodes.filter((node) => node.ring?.kind === 'window').length).toBeGreaterThan(1);
    expect(buildStageLegend(scene).legend).toContain('window');
  });
});

it('draws no countdown for the timer that makes the initiator of an exercise start', async () => {
  const session = await createTestSession({
    algorithm: 'bully',
    timing: 'textbook',
    initial: { leader: 'n5', down: ['n5'] },
    commands: [{ atMs: 0, do: 'timeout', node: 'n2' }],
  });
  while (session.world.node('n2').timers.length === 0 && session.stepForward());
  expect(session.world.node('n2').timers).toMatchObject([{ name: 'pingWait' }]);
  const scene = buildStageScene(session, createTestViewOptions(), createStageSceneCache());
  expect(buildStageLegend(scene).legend).not.toContain('countdown');
});
