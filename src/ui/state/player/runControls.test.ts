/**
 * Tests the controls against a real run: stepping, skipping, acting in the past and undo.
 *
 * @module-tag full
 */
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import { loadProperties } from '../../../properties/registry';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import { noticeStore } from '../stores/noticeStore';
import { createFrameLoop } from '../../lib/frameLoop';
import { isAtLastStep } from './notifyNothingAhead';
import { getQuickAction } from './quickNodeActions';
import { createRunStores } from '../stores/createRunStores';
import { createBreakpointChecker } from './stopAtBreakpoints';
import { clearPlaybackLoop, setLoopMarker } from '../stores/timeNavigationStore';
import type { UrlSync } from './urlSync';
import { createRunControls } from './runControls';
import type { ScenarioEdit } from '../../../scenario/editing/editScenario';
import { createPlaybackDriver } from './playbackDriver';
import type { GuideReader } from '../stores/guideTypes';
import { createStore } from 'zustand/vanilla';

const START: Scenario = { v: 2, algorithm: 'raft', nodes: 5, seed: '7' };

let stores = createRunStores();
const guide = createStore(() => ({ audience: 'user' }) as ReturnType<GuideReader['getState']>);

/** Creates the controls without a browser. Call `paint` to run a frame. */
async function setUp(overrides: Partial<Scenario> = {}) {
  const algorithm = (await loadAlgorithm('raft'))!;
  await loadProperties('raft');
  const session = createSession({ ...START, ...overrides }, algorithm);
  let pendingCallback: ((wallMs: number) => void) | null = null;
  let nowMs = 0;
  const frames = createFrameLoop({
    request: (callback) => {
      pendingCallback = callback;
      return 1;
    },
    cancel: () => undefined,
    hidden: () => false,
    onVisibility: () => undefined,
    report: (error) => {
      throw error;
    },
  });
  const urlCalls: string[] = [];
  const record = (what: string) => (): void => void urlCalls.push(what);
  const address: UrlSync = {
    edited: record('edited'),
    settled: record('settled'),
    moving: record('moving'),
    opened: record('opened'),
  };
  const player = createPlaybackDriver({
    session,
    stores,
    guide,
    frames,
    onSettled: () => controls.changed('moved'),
  });
  const edits: ScenarioEdit[] = [];
  const controls = createRunControls({
    session,
    stores,
    guide,
    frames,
    player,
    address,
    edit: async (change) => void edits.push(change),
    drawSeed: () => '99',
  });
  const paint = (ms: number): void => {
    const run = pendingCallback;
    pendingCallback = null;
    nowMs += ms;
    run?.(nowMs);
  };
  return { session, controls, paint, told: urlCalls, edits };
}

beforeEach(() => {
  stores = createRunStores();
  guide.setState(guide.getInitialState(), true);
  noticeStore.setState(noticeStore.getInitialState());
});

it('refuses a command that the guide forbids, and says so', async () => {
  const { session, controls } = await setUp();
  guide.setState({ allowsCommand: (command) => command.do === 'crash' });
  expect(controls.act({ do: 'pause', node: 'n1' })).toBeNull();
  expect(noticeStore.getState().notices.map(({ key }) => key)).toEqual(['task.forbidden']);
  controls.act({ do: 'crash', node: 'n1' });
  controls.amend([{ do: 'pause', node: 'n1', atMs: 0, origin: 'hand' }]);
  expect(session.commands.map(({ command }) => command.do)).toEqual(['crash']);
});

describe('playback', () => {
  it('skips to the first leader before it is simulated, and pauses there', async () => {
    const { session, controls } = await setUp();
    stores.player.setState({ playing: true });
    controls.nextLeader();
    expect(session.world.leaderships).toHaveLength(1);
    expect(stores.player.getState().playing).toBe(false);
  });

  it('shows a notification when no leader will be elected, until the run changes', async () => {
    const { session, controls } = await setUp();
    for (const node of ['n1', 'n2', 'n3']) controls.act({ do: 'crash', node });
    controls.nextLeader();
    expect(session.world.leaderships).toHaveLength(0);
    expect(noticeStore.getState().notices.map(({ key }) => key)).toEqual(['notice.noNextLeader']);
    controls.act({ do: 'restart', node: 'n1' });
    expect(noticeStore.getState().notices).toEqual([]);
  });

  it('leaves the playhead and frontier unchanged when a search finds nothing', async () => {
    const { session, controls } = await setUp();
    controls.nextLeader();
    const { frontier, playhead } = session;
    const hash = session.hashAt();
    for (const press of [controls.nextLeader, controls.skipForward]) {
      noticeStore.setState(noticeStore.getInitialState());
      press();
      expect([session.frontier, session.playhead]).toEqual([frontier, playhead]);
      expect(session.hashAt()).toBe(hash);
      expect(noticeStore.getState().notices).toHaveLength(1);
    }
    expect(session.canUndo).toBe(false);
  });

  it('does not search past the end of the scenario', async () => {
    const END_MS = 1500;
    for (const press of ['skipForward', 'nextLeader', 'storyForward'] as const) {
      noticeStore.setState(noticeStore.getInitialState());
      const { session, controls } = await setUp({ untilMs: END_MS });
      let before = session.playhead;
      while (noticeStore.getState().notices.length === 0 && !isAtLastStep(session)) {
        before = session.playhead;
        controls[press]();
        expect(session.frontier.us).toBeLessThanOrEqual(END_MS * 1000);
      }
      expect(session.playhead).toEqual(before);
      expect(before.us).toBeGreaterThan(0);
    }
  });

  it('skips routine events unless every event is shown', async () => {
    const { session, controls } = await setUp();
    controls.nextLeader();
    const start = session.playhead.event;
    stores.steps.setState({ everyEvent: true });
    controls.storyForward();
    expect(session.playhead.event).toBe(start + 1);
    controls.storyBack();
    expect(session.playhead.event).toBe(start);
    for (let step = 0; step < 60; step++) controls.eventForward();
    stores.steps.setState({ everyEvent: false });
    controls.storyBack();
    expect(session.playhead.event).toBeLessThan(start + 30);
  });

  it('returns to the same state after stepping back and forward', async () => {
    const { session, controls } = await setUp();
    controls.nextLeader();
    const { event, us } = session.playhead;
    const hash = session.hashAt();
    controls.eventBack();
    expect(session.playhead.event).toBe(event - 1);
    controls.eventForward();
    expect([session.playhead, session.hashAt()]).toEqual([{ event, us }, hash]);
  });

  it('seeks on the next frame, and only to the latest target', async () => {
    const { session, controls, paint } = await setUp();
    controls.seekUs(300_000);
    controls.seekUs(100_000);
    expect(session.playhead.us).toBe(0);
    paint(16);
    expect(session.playhead.us).toBe(100_000);
  });

  it('takes one more frame for a far seek, even if the target changes', async () => {
    const { session, controls, paint } = await setUp();
    session.seekUs(300_000_000);
    controls.seekUs(300_000);
    paint(16);
    expect(session.playhead.us).toBe(300_000_000);
    controls.seekUs(100_000);
    paint(16);
    expect(session.playhead.us).toBe(100_000);
  });

  it('seeks to the frontier, and then to the end of the run over several frames', async () => {
    const { session, controls, paint } = await setUp({ untilMs: 600_000 });
    controls.seekUs(200_000);
    paint(16);
    controls.seekUs(100_000);
    paint(16);
    controls.toEnd();
    expect([session.playhead.us, session.frontier.us]).toEqual([200_000, 200_000]);
    controls.toEnd();
    expect(session.playhead.us).toBe(200_000);
    paint(300);
    // Pressing End again must not interrupt the seek.
    controls.toEnd();
    const percents: (number | null)[] = [];
    while (session.playhead.us < 600_000_000) {
      paint(300);
      percents.push(stores.player.getState().computing);
    }
    expect(percents.length).toBeGreaterThan(3);
    expect(percents.at(-1)).toBeNull();
    expect(percents.slice(0, -1)).toEqual([...percents.slice(0, -1)].sort((a, b) => a! - b!));
    expect(percents[0]).not.toBeNull();
  });

  it('keeps each frame of a long seek short while events are slow', async () => {
    const { session, controls, paint } = await setUp({ untilMs: 600_000 });
    // An event takes 0.1 ms, as it does before the browser has compiled the engine.
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => session.trace.length / 10);
    onTestFinished(() => clock.mockRestore());
    controls.toEnd();
    const fromMs = performance.now();
    paint(16);
    expect(performance.now() - fromMs).toBeGreaterThan(0);
    expect(performance.now() - fromMs).toBeLessThan(1000 / 60);
  });

  it('goes to the last event of an exercise, which has no end time', async () => {
    const commands = [{ atMs: 0, do: 'timeout', node: 'n2' }] as const;
    const { session, controls } = await setUp({ timing: 'textbook', commands });
    controls.toEnd();
    controls.toEnd();
    expect(session.leadershipPeriods.map(({ leader }) => leader)).toEqual(['n2']);
    expect(session.stepForward()).toBe(false);
  });

  it('cancels a long seek when another control is used', async () => {
    const { session, controls, paint } = await setUp({ untilMs: 600_000 });
    controls.toEnd();
    paint(300);
    const { us } = session.playhead;
    expect(stores.player.getState().computing).not.toBeNull();
    controls.eventForward();
    paint(300);
    expect(stores.player.getState().computing).toBeNull();
    expect([us, session.playhead.us < 100_000]).toEqual([0, true]);
  });

  it('plays at the selected speed', async () => {
    const { session, controls, paint } = await setUp();
    controls.setPace(1000);
    controls.play();
    for (let frame = 0; frame < 120; frame++) paint(16);
    const before = session.playhead.us;
    for (let frame = 0; frame < 10; frame++) paint(16);
    expect(session.playhead.us - before).toBeCloseTo(160_000, -3);
  });
});

describe('actions', () => {
  it('crashes the leader and updates the URL', async () => {
    const { session, controls, told: urlCalls } = await setUp();
    controls.nextLeader();
    urlCalls.length = 0;
    controls.intervene(getQuickAction('crash'), null);
    expect(session.world.leaderships).toHaveLength(0);
    expect(urlCalls).toEqual(['edited', 'settled']);
  });

  it('drops later actions when acting in the past, reports the count, and restores them on undo', async () => {
    const { session, controls } = await setUp();
    controls.nextLeader();
    const { event } = session.playhead;
    controls.act({ do: 'crash', node: 'leader' });
    controls.nextLeader();
    controls.act({ do: 'crash', node: 'leader' });
    controls.seekEvent(event - 5);
    controls.act({ do: 'pause', node: 'n1' });
    const [notice] = noticeStore.getState().notices;
    expect(notice).toMatchObject({ key: 'notice.forked', values: { count: 2 } });
    controls.undo();
    expect(session.commands.map(({ command }) => command.do)).toEqual(['crash', 'crash']);
    controls.redo();
    expect(session.commands.map(({ command }) => command.do)).toEqual(['pause']);
    expect(session.dropped).toEqual([]);
  });

  it('can reapply the later actions that were dropped', async () => {
    const { session, controls } = await setUp();
    controls.nextLeader();
    controls.act({ do: 'crash', node: 'leader' });
    const [{ command: crash } = { command: null }] = session.commands;
    controls.seekEvent(3);
    controls.act({ do: 'pause', node: 'n1' });
    expect(session.dropped).toEqual([crash]);
    noticeStore.getState().notices.at(-1)?.way?.go();
    expect(session.commands.map(({ command }) => command.do)).toEqual(['pause', 'crash']);
    expect(session.dropped).toEqual([]);
  });

  it('plays on after a fault if the guide says so, but not after a hold', async () => {
    const { controls } = await setUp();
    guide.setState({ afterFault: 'play' });
    controls.act({ do: 'hold' });
    expect(stores.player.getState().playing).toBe(false);
    controls.undo();
    controls.act({ do: 'crash', node: 'n1' });
    expect(stores.player.getState().playing).toBe(true);
  });

  it('keeps the time when actions are amended, as one undo step, even in a lesson scene', async () => {
    const { session, controls, paint } = await setUp();
    session.open({ ...START, untilMs: 5000 }, session.algorithm);
    controls.changed('opened');
    guide.setState({ ownsRun: true });
    expect(controls.canUndo()).toBe(false);
    session.seekUs(1_000_000);
    controls.act({ do: 'crash', node: 'leader' });
    session.seekUs(2_000_000);
    const hash = session.hashAt();
    controls.amend([]);
    paint(16);
    expect([session.commands, session.playhead.us]).toEqual([[], 2_000_000]);
    expect(session.hashAt()).not.toBe(hash);
    controls.undo();
    expect([session.commands.length, session.hashAt()]).toEqual([1, hash]);
    controls.undo();
    expect([session.commands.length, controls.canUndo()]).toEqual([0, false]);
  });

  it('generates a new seed', async () => {
    const { controls, edits } = await setUp();
    controls.newSeed();
    expect(edits).toEqual([{ seed: '99' }]);
  });
});

describe('the loop', () => {
  it('repeats between its markers without changing the run', async () => {
    const { session, controls, paint } = await setUp();
    session.seekUs(500_000);
    const hash = session.hashAt();
    const events = session.trace.length;
    setLoopMarker(stores.time, 'fromUs', 200_000);
    setLoopMarker(stores.time, 'toUs', 300_000);
    controls.setPace(100);
    controls.play();
    const times: number[] = [];
    for (let frame = 0; frame < 400; frame++) {
      paint(16);
      times.push(session.playhead.us);
    }
    const laps = times.filter((us, at) => us < (times[at - 1] ?? 0)).length;
    expect(laps).toBeGreaterThanOrEqual(3);
    expect(Math.min(...times)).toBeGreaterThanOrEqual(200_000);
    expect(Math.max(...times)).toBe(300_000);
    expect(session.trace.length).toBe(events);
    expect(session.hashAt(events)).toBe(hash);
    expect(session.canUndo).toBe(false);
  });

  it('lets playback continue once it is cleared', async () => {
    const { session, controls, paint } = await setUp();
    setLoopMarker(stores.time, 'fromUs', 100_000);
    setLoopMarker(stores.time, 'toUs', 200_000);
    controls.setPace(1000);
    controls.play();
    for (let frame = 0; frame < 60; frame++) paint(16);
    expect(session.playhead.us).toBeLessThanOrEqual(200_000);
    clearPlaybackLoop(stores.time);
    for (let frame = 0; frame < 60; frame++) paint(16);
    expect(session.playhead.us).toBeGreaterThan(300_000);
  });

  it('wraps around when the run ends before the loop does', async () => {
    const { session, controls, paint } = await setUp({ untilMs: 400 });
    setLoopMarker(stores.time, 'fromUs', 300_000);
    setLoopMarker(stores.time, 'toUs', 900_000);
    controls.setPace(1000);
    controls.play();
    let maxUs = 0;
    let laps = 0;
    for (let frame = 0; frame < 200; frame++) {
      const before = session.playhead.us;
      paint(16);
      if (session.playhead.us < before) laps++;
      maxUs = Math.max(maxUs, session.playhead.us);
    }
    expect(maxUs).toBe(400_000);
    expect(laps).toBeGreaterThanOrEqual(2);
    expect(stores.player.getState().playing).toBe(true);
  });

  it('keeps its markers in order', () => {
    setLoopMarker(stores.time, 'toUs', 100);
    setLoopMarker(stores.time, 'fromUs', 200);
    expect(stores.time.getState().loop).toEqual({ fromUs: 200, toUs: null });
    setLoopMarker(stores.time, 'toUs', 300);
    setLoopMarker(stores.time, 'toUs', 250.4);
    expect(stores.time.getState().loop).toEqual({ fromUs: 200, toUs: 250 });
  });
});

describe('a breakpoint', () => {
  for (const pace of ['auto', 100_000] as const) {
    it(`pauses exactly at the matching event at speed ${pace}`, async () => {
      const { session, controls, paint, told: urlCalls } = await setUp();
      const gate = createBreakpointChecker({
        session,
        getBreakpoints: () => [{ when: 'seated' }],
        onHit: () => controls.pause(),
      });
      stores.time.setState({ gate });
      controls.setPace(pace);
      controls.play();
      for (let frame = 0; frame < 2000 && stores.player.getState().playing; frame++) paint(16);
      expect(stores.player.getState()).toMatchObject({ playing: false, behind: false });
      expect(session.playhead.event).toBe(session.leadershipPeriods[0]!.fromEvent + 1);
      // Automatic playback looks ahead to the end of the step.
      const aheadUs = session.trace.timeUs(session.frontier.event - 1) - session.playhead.us;
      expect(aheadUs).toBeLessThanOrEqual(pace === 'auto' ? session.delayUs.max : 0);
      expect(urlCalls.at(-1)).toBe('settled');
    });
  }
});
